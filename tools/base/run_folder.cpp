#include "tools/base/run_folder.hpp"

#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "tools/base/exit_code.hpp"

namespace tools {

namespace fs = std::filesystem;

RunFolder::RunFolder(const std::string& kind, const std::string& keep) : path_{keep}, kept_{!keep.empty()} {
  if (keep == "-") throw BadInput("--keep: the data are several files; name a folder");
  if (kept_) {
    std::error_code error;
    if (!fs::create_directories(path_, error) && !error && !fs::is_empty(path_, error))
      throw BadInput("--keep: " + keep + " is not empty; name a new folder");
    if (error) throw BadInput("--keep: the folder " + keep + " cannot be used: " + error.message());
    return;
  }
  std::error_code error;
  const fs::path parent = fs::temp_directory_path(error);
  if (error) throw BadInput("bellwether: TMPDIR is no folder; name one, or unset it");
  std::string pattern = (parent / ("bellwether-" + kind + "-XXXXXX")).string();
  if (mkdtemp(pattern.data()) == nullptr)
    throw BadInput("bellwether: " + parent.string() + ": no folder can be made there: " + std::strerror(errno));
  path_ = pattern;
}

RunFolder::~RunFolder() {
  std::error_code ignored;
  if (!kept_) fs::remove_all(path_, ignored);
}

}  // namespace tools
