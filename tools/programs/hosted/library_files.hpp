// The files of a node's shared object and of its libraries. Each is read once, so a new build changes no running
// command.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace tools {

struct LibraryFile {
  std::string path;
  std::string image;
  std::vector<std::pair<std::string, const LibraryFile*>> needs{};  // what it links, by name; no runtime libraries
  std::vector<std::string> runtime_needs{};
  bool writes_coverage = false;  // it is built with --coverage or -fprofile-instr-generate

  // With $ORIGIN replaced by its directory.
  [[nodiscard]] std::string expanded(const std::string& text) const;
};

// The library and all that it needs. Each comes after its own needs.
std::vector<const LibraryFile*> with_needs(const LibraryFile& library);

// The paths of all that an object needs, by name.
std::map<std::string, std::string> libraries_of(const std::string& path);

// For one object. As in a process, a name stands for one library.
class LibraryFiles {
 public:
  // Reads it with all that it needs. Throws BadInput.
  const LibraryFile& add(const std::string& path);

  // The file that dlopen() takes for a name without a slash; empty: there is none. `directories`: of its caller.
  std::string find(const std::string& name, const std::vector<std::string>& directories);

 private:
  void read_needs(LibraryFile& file);

  std::map<std::string, LibraryFile> files_;     // by canonical path
  std::map<std::string, std::string> problems_;  // of those whose needs are not all there
  std::map<std::string, std::string> paths_;     // by name
};

}  // namespace tools
