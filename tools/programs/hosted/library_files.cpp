#include "tools/programs/hosted/library_files.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "core/base/bad_input.hpp"
#include "core/base/text_input.hpp"
#include "sim/base/text/words.hpp"
#include "sim/programs/computer/computers.hpp"
#include "tools/programs/hosted/elf_image.hpp"
#include "tools/programs/hosted/loaded_library.hpp"

namespace tools {
namespace {

void add_with_needs(const LibraryFile& library, std::set<const LibraryFile*>& seen,
                    std::vector<const LibraryFile*>& order) {
  if (!seen.insert(&library).second) return;
  for (const auto& [name, needed] : library.needs) add_with_needs(*needed, seen, order);
  order.push_back(&library);
}

// The command prints lines like "\tNAME => FILE (ADDRESS)" or "\tNAME (KIND) => FILE". The first of each name counts.
std::map<std::string, std::string> libraries_listed_by(const std::vector<std::string>& command) {
  std::map<std::string, std::string> libraries;
  std::istringstream lines{run_command(command, std::filesystem::current_path(), [] {}).output};
  for (std::string line; std::getline(lines, line);) {
    const std::size_t arrow = line.find(" => ");
    if (arrow == std::string::npos || line.ends_with("=> not found")) continue;
    const std::string name = line.substr(0, std::min(arrow, line.find(" (")));
    const std::string file = line.substr(arrow + std::strlen(" => "));
    libraries.try_emplace(name.substr(name.find('\t') + 1), file.substr(0, file.rfind(" (0x")));
  }
  return libraries;
}

std::string in_cache_of_loader(const std::string& name) {
  constexpr const char* kTool = "/sbin/ldconfig";
  if (access(kTool, X_OK) != 0) return "";
  static const std::map<std::string, std::string> kCache = libraries_listed_by({kTool, "-p"});
  return kCache.contains(name) ? kCache.at(name) : "";
}

std::vector<std::string> names_needed_by(const LibraryFile& file) try {
  const ElfImage elf{file.image};
  std::vector<std::string> names;
  for (const Elf64_Dyn& entry : elf.dynamic_entries())
    if (entry.d_tag == DT_NEEDED) names.push_back(elf.text_at(entry.d_un.d_val));
  return names;
} catch (const std::out_of_range&) {
  return {};  // its copy fails
}

}  // namespace

std::string LibraryFile::expanded(const std::string& text) const {
  const std::string origin = std::filesystem::absolute(path).parent_path();
  return sim::replaced(sim::replaced(text, "${ORIGIN}", origin), "$ORIGIN", origin);
}

std::vector<const LibraryFile*> with_needs(const LibraryFile& library) {
  std::set<const LibraryFile*> seen;
  std::vector<const LibraryFile*> order;
  add_with_needs(library, seen, order);
  return order;
}

std::map<std::string, std::string> libraries_of(const std::string& path) {
  return libraries_listed_by({"ldd", path});
}

const LibraryFile& LibraryFiles::add(const std::string& path) {
  std::error_code error;
  const std::string canonical = std::filesystem::canonical(path, error);
  if (error) throw BadInput(path + " cannot be loaded: " + error.message());
  if (problems_.contains(canonical)) throw BadInput(problems_.at(canonical));
  if (files_.contains(canonical)) return files_.at(canonical);
  LibraryFile& file = files_.emplace(canonical, LibraryFile{path, core::read_all(std::ifstream{path})}).first->second;
  file.writes_coverage =
      file.image.find("GCOV_PREFIX") != std::string::npos || file.image.find("LLVM_PROFILE_FILE") != std::string::npos;
  try {
    read_needs(file);
  } catch (const BadInput& problem) {
    problems_[canonical] = problem.what();
    throw;
  }
  return file;
}

void LibraryFiles::read_needs(LibraryFile& file) {
  for (const std::string& name : names_needed_by(file)) {
    if (is_runtime_library(name)) {
      file.runtime_needs.push_back(name);
      continue;
    }
    const bool is_path = name.find('/') != std::string::npos;
    if (!is_path && !paths_.contains(name)) paths_.merge(libraries_of(file.path));
    if (!is_path && !paths_.contains(name))
      throw BadInput(file.path + " needs " + name +
                     ", which is not found; link with -Wl,-rpath,DIRECTORY, or set LD_LIBRARY_PATH");
    file.needs.emplace_back(name, &add(is_path ? file.expanded(name) : paths_.at(name)));
  }
}

std::string LibraryFiles::find(const std::string& name, const std::vector<std::string>& directories) {
  if (paths_.contains(name)) return paths_.at(name);
  for (const std::string& directory : directories)
    if (const std::string path = std::filesystem::path{directory} / name; access(path.c_str(), F_OK) == 0) return path;
  return in_cache_of_loader(name);
}

}  // namespace tools
