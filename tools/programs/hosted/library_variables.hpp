// The global, static and thread-local variables of one copy of a library. Several starts of one thread may take turns
// with it; the values of those that wait are put aside.
#pragma once

#include <cstddef>
#include <vector>

#include "tools/programs/hosted/loaded_library.hpp"

namespace tools {

class LibraryVariables {
 public:
  using Values = std::vector<std::byte>;  // a start's place for its values, while they are put aside

  // REQUIRES: none of its constructors has run.
  explicit LibraryVariables(const link_map& library);

  [[nodiscard]] std::size_t size() const { return size_; }

  // Gives a new start the values that a new process has before its constructors run. REQUIRES: it calls leave() before
  // `own` moves or ends.
  void begin(Values& own);
  void resume(Values& own) {
    if (present_ != &own) change_to(own);
  }
  void leave(const Values& own) {
    if (present_ == &own) present_ = nullptr;
  }

 private:
  void change_to(Values& own);
  void put_aside();

  VariableMemory memory_;
  std::vector<std::span<std::byte>> parts_;  // all of it; the last is the block of the present thread
  std::size_t size_ = 0;
  Values first_;  // of memory_.initialised
  Values* present_ = nullptr;
};

}  // namespace tools
