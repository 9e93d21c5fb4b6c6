// The variables of an ELF file, by its symbol table.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace tools {

struct ElfVariable {
  bool is_thread_local = false;
  std::size_t offset = 0;  // from the address at which the file is loaded, or within a thread's block
  std::size_t size = 0;
  std::string symbol;

  // As its source has it, also for the flag that says whether it is initialised. Empty if the source has no such name.
  [[nodiscard]] std::string name() const;
};

// Of a stripped file, only the exported ones. Empty if it is no such file.
std::vector<ElfVariable> variables_of(const std::string& image);

}  // namespace tools
