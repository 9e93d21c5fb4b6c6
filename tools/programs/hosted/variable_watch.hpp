// Notices which global, static and thread-local variables of one shared object or library have changed.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "tools/programs/hosted/elf_variables.hpp"
#include "tools/programs/hosted/first_bytes.hpp"
#include "tools/programs/hosted/loaded_library.hpp"

namespace tools {

class VariableWatch {
 public:
  // The present values count as the first ones.
  explicit VariableWatch(const link_map& library);

  // Where its symbols are, if it was loaded from a copy.
  void set_file(std::string file) { file_ = std::move(file); }
  // The bytes that compare() reads.
  [[nodiscard]] std::size_t size() const;

  // Of thread-local variables, it sees those of the calling thread. REQUIRES: the library is still loaded.
  void compare();
  // The first few that any compare() has found, as in "`count` in libmine.so".
  [[nodiscard]] std::set<std::string> changed() const;

 private:
  struct Region {
    std::span<const std::byte> memory;
    FirstBytes first;
  };

  void compare(std::span<const std::byte> memory, const FirstBytes& first, bool is_thread_local);
  // Returns how many bytes from `offset` on belong to the same variable, or to none that is known.
  std::size_t note_change(std::size_t offset, bool is_thread_local);

  std::string file_;
  std::uintptr_t base_;
  VariableMemory memory_;
  std::vector<Region> regions_;
  FirstBytes of_new_thread_;
  FirstBytes of_first_thread_;  // in which the library's constructors have run
  std::thread::id first_thread_ = std::this_thread::get_id();
  std::optional<std::vector<ElfVariable>> variables_;  // read at the first change
  std::set<std::string> names_;                        // "": one without a name
};

}  // namespace tools
