// The sections and exported symbols of an executable or library.
#pragma once

#include <elf.h>

#include <fstream>

#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {

class ElfFile {
 public:
  explicit ElfFile(const std::string& path);  // any other file has no sections

  std::string section_names();
  // Of the first whose name begins so, if the file is mapped at `base`; 0: it defines none.
  Address symbol(std::string_view prefix, Address base);

 private:
  std::string bytes(std::uint64_t offset, std::uint64_t size);
  Elf64_Shdr section(std::size_t index);
  std::string contents(const Elf64_Shdr& part) { return bytes(part.sh_offset, part.sh_size); }

  std::ifstream file_;
  Elf64_Ehdr head_;
};

// The same in all files of a process.
Address find_symbol(pid_t process, std::string_view prefix);

}  // namespace tools::program
