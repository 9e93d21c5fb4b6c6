// The sections and exported symbols of an executable or library.
#pragma once

#include <gelf.h>

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/kernel/tracee/descriptor.hpp"
#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {

// Any other file has no sections.
class ElfFile {
 public:
  struct Section {
    std::string_view name;
    GElf_Shdr header;
    Elf_Data* contents;  // null: they are damaged
  };

  explicit ElfFile(const std::string& path);
  explicit ElfFile(std::span<char> image);  // REQUIRES: it outlives this

  [[nodiscard]] std::vector<Section> sections() const;
  // Of the first whose name begins so, if the file is mapped at `base`; 0: it defines none.
  [[nodiscard]] Address symbol(std::string_view prefix, Address base) const;

 private:
  Descriptor file_;
  std::unique_ptr<Elf, decltype(&elf_end)> elf_{nullptr, elf_end};
};

// The same in all files of a process.
Address find_symbol(pid_t process, std::string_view prefix);

}  // namespace tools::program
