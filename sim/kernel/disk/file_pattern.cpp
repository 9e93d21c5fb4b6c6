#include "sim/kernel/disk/file_pattern.hpp"

#include <fnmatch.h>

#include <string_view>

namespace tools::program {

bool file_matches(std::string pattern, const std::string& file) {
  if (pattern.empty()) return true;
  if (!pattern.ends_with('/')) pattern += '/';
  for (const std::string_view own : {"/node/", "./"})
    if (pattern.starts_with(own)) pattern.erase(0, own.size());
  if (const std::size_t any_depth = pattern.find("**/"); any_depth != std::string::npos)
    pattern.erase(any_depth + 1, 2);
  return fnmatch((pattern + "*").c_str(), (file + "/").c_str(), 0) == 0;
}

}  // namespace tools::program
