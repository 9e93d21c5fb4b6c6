// The bytes of a shared object's file.
#pragma once

#include <elf.h>

#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace tools {

// Reads only what the loader reads, so that stripping changes nothing. Throws std::out_of_range if that is damaged.
class ElfImage {
 public:
  explicit ElfImage(const std::string& bytes) : bytes_{bytes} {
    if (!bytes.starts_with(ELFMAG)) throw std::out_of_range{"ELF"};
    const auto header = read<Elf64_Ehdr>(0);
    for (std::size_t i = 0; i < header.e_phnum; ++i) {
      const auto segment = read<Elf64_Phdr>(header.e_phoff + i * sizeof(Elf64_Phdr));
      if (segment.p_type == PT_LOAD) segments_.push_back(segment);
      for (std::size_t at = 0; segment.p_type == PT_DYNAMIC && at < segment.p_filesz; at += sizeof(Elf64_Dyn)) {
        const auto entry = read<Elf64_Dyn>(segment.p_offset + at);
        dynamic_[entry.d_tag] = entry.d_un.d_val;
      }
    }
  }

  template <class T>
  [[nodiscard]] T read(std::size_t offset) const {
    T value{};
    if (bytes_.copy(reinterpret_cast<char*>(&value), sizeof value, offset) < sizeof value)
      throw std::out_of_range{"ELF"};
    return value;
  }

  [[nodiscard]] bool has(Elf64_Sxword tag) const { return dynamic_.contains(tag); }

  // The offsets of the symbols that the loader looks up.
  [[nodiscard]] std::set<std::size_t> relocated_symbols() const {
    std::set<std::size_t> symbols;
    for (const auto& [tag, size] : {std::pair{DT_RELA, DT_RELASZ}, std::pair{DT_JMPREL, DT_PLTRELSZ}}) {
      for (std::size_t at = 0; has(tag) && at < dynamic_.at(size); at += sizeof(Elf64_Rela)) {
        const std::size_t index = ELF64_R_SYM(read<Elf64_Rela>(offset_of(tag) + at).r_info);
        symbols.insert(offset_of(DT_SYMTAB) + index * sizeof(Elf64_Sym));
      }
    }
    return symbols;
  }

  [[nodiscard]] std::string name_of(const Elf64_Sym& symbol) const {
    return &bytes_.at(offset_of(DT_STRTAB) + symbol.st_name);
  }

 private:
  [[nodiscard]] std::size_t offset_of(Elf64_Sxword table) const {
    const Elf64_Addr address = dynamic_.at(table);
    for (const Elf64_Phdr& segment : segments_)
      if (address - segment.p_vaddr < segment.p_filesz) return address - segment.p_vaddr + segment.p_offset;
    throw std::out_of_range{"ELF"};
  }

  const std::string& bytes_;
  std::vector<Elf64_Phdr> segments_;
  std::map<Elf64_Sxword, Elf64_Xword> dynamic_;
};

}  // namespace tools
