// The copies of one shared object, and which start runs in which. Only speed and addresses depend on that.
//
// Starts that share a copy exchange their variables whenever another one runs. That is cheaper than more copies if the
// variables are small, and it lets a group be as large as it likes.
#pragma once

#include <list>
#include <string>
#include <thread>

#include "tools/programs/hosted/object_copy.hpp"

namespace tools {

class CopyPool {
 public:
  // Throws BadInput.
  explicit CopyPool(const std::string& path);
  CopyPool(const CopyPool&) = delete;
  CopyPool& operator=(const CopyPool&) = delete;

  [[nodiscard]] const LibraryFile& object() const { return object_; }

  // No other thread gets the copy until all its starts have given it back. Throws BadInput.
  ObjectCopy& take();
  void give_back(const ObjectCopy& copy);

 private:
  struct Lease {
    Lease(LibraryFiles& files, const LibraryFile& object) : copy{files, object} {}

    ObjectCopy copy;
    std::size_t starts = 0;
    std::thread::id thread;  // of those
  };

  Lease& choose();

  LibraryFiles files_;
  const LibraryFile& object_;
  bool has_static_thread_variables_;  // the loader has room for only a few such copies
  std::list<Lease> leases_;
};

}  // namespace tools
