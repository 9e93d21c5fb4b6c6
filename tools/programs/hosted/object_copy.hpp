// A node's shared object, loaded once more, together with copies of the libraries that it links or opens. Only the
// runtime libraries are those of the process.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/programs/hosted/library_files.hpp"
#include "tools/programs/hosted/library_variables.hpp"
#include "tools/programs/hosted/standard_streams.hpp"

namespace bellwether::abi {
struct Entry;
struct MonitorEntry;
}  // namespace bellwether::abi

namespace tools {

struct LibraryCopy {
  using Constructor = void (*)(int count, char** arguments, char** environment);
  using Destructor = void (*)();

  const LibraryFile& file;
  void* handle;  // of dlopen()
  LibraryVariables variables;
  std::vector<Constructor> constructors;  // both in the order of their calls
  std::vector<Destructor> destructors;
};

// It is never unloaded.
class ObjectCopy {
 public:
  using Libraries = std::vector<LibraryCopy*>;  // each after those that it needs

  // Throws BadInput. REQUIRES: the files outlive it.
  ObjectCopy(LibraryFiles& files, const LibraryFile& object);

  [[nodiscard]] const bellwether::abi::Entry& node() const { return *node_; }
  [[nodiscard]] const bellwether::abi::MonitorEntry* monitor() const { return monitor_; }  // or null

  // The object comes last.
  [[nodiscard]] const Libraries& linked() const { return linked_; }
  [[nodiscard]] std::size_t size_of_variables() const;
  [[nodiscard]] bool writes_coverage() const;
  [[nodiscard]] StandardStreams& streams() { return streams_; }  // unchanged, unless a start has the copy in use

  // For dlopen() by the code at `caller`; that library comes last. Empty: it is a runtime library, or there is no such
  // file. Throws BadInput.
  Libraries open(const std::string& name, int flags, const void* caller);
  // Null if the address is in none of its libraries.
  [[nodiscard]] const LibraryCopy* library_with(const void* address) const;

 private:
  Libraries load(const LibraryFile& root, int binding);

  LibraryFiles& files_;
  StandardStreams streams_;
  std::map<const LibraryFile*, LibraryCopy> libraries_;
  Libraries linked_;
  const bellwether::abi::Entry* node_ = nullptr;
  const bellwether::abi::MonitorEntry* monitor_ = nullptr;
};

}  // namespace tools
