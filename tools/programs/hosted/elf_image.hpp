// The bytes of a shared object's file.
#pragma once

#include <elf.h>

#include <algorithm>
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
      segments_.push_back(segment);
      for (std::size_t at = 0; segment.p_type == PT_DYNAMIC && at < segment.p_filesz; at += sizeof(Elf64_Dyn)) {
        const auto entry = read<Elf64_Dyn>(segment.p_offset + at);
        if (entry.d_tag == DT_NULL) break;
        dynamic_.push_back(entry);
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

  [[nodiscard]] const std::vector<Elf64_Phdr>& segments() const { return segments_; }
  [[nodiscard]] const std::vector<Elf64_Dyn>& dynamic_entries() const { return dynamic_; }

  [[nodiscard]] bool has(Elf64_Sxword tag) const { return std::ranges::count(dynamic_, tag, &Elf64_Dyn::d_tag) > 0; }

  // 0 if there is no such dynamic entry.
  [[nodiscard]] Elf64_Xword value_of(Elf64_Sxword tag) const {
    const auto entry = std::ranges::find(dynamic_, tag, &Elf64_Dyn::d_tag);
    return entry == dynamic_.end() ? 0 : entry->d_un.d_val;
  }

  // Where the table of a dynamic entry is in the file.
  [[nodiscard]] std::size_t offset_of(Elf64_Sxword table) const {
    const Elf64_Addr address = value_of(table);
    for (const Elf64_Phdr& segment : segments_)
      if (has(table) && segment.p_type == PT_LOAD && address - segment.p_vaddr < segment.p_filesz)
        return address - segment.p_vaddr + segment.p_offset;
    throw std::out_of_range{"ELF"};
  }

  // Only the hash table tells it. In GNU's, the last symbol ends the chain that begins last.
  [[nodiscard]] std::size_t symbol_count() const {
    const auto word = [&](std::size_t table, std::size_t index) {
      return read<Elf64_Word>(table + index * sizeof(Elf64_Word));
    };
    if (has(DT_HASH)) return word(offset_of(DT_HASH), 1);
    const std::size_t table = offset_of(DT_GNU_HASH);
    const std::size_t bucket_count = word(table, 0), first_hashed = word(table, 1), filter_size = word(table, 2);
    const std::size_t buckets = table + 4 * sizeof(Elf64_Word) + filter_size * sizeof(Elf64_Xword);
    std::size_t last = 0;
    for (std::size_t i = 0; i < bucket_count; ++i) last = std::max<std::size_t>(last, word(buckets, i));
    if (last < first_hashed) return first_hashed;
    while ((word(buckets, bucket_count + last - first_hashed) & 1) == 0) ++last;
    return last + 1;
  }

  // The offsets of the symbols that the loader looks up.
  [[nodiscard]] std::set<std::size_t> relocated_symbols() const {
    std::set<std::size_t> symbols;
    for (const auto& [tag, size] : {std::pair{DT_RELA, DT_RELASZ}, std::pair{DT_JMPREL, DT_PLTRELSZ}}) {
      for (std::size_t at = 0; at < value_of(size); at += sizeof(Elf64_Rela)) {
        const std::size_t index = ELF64_R_SYM(read<Elf64_Rela>(offset_of(tag) + at).r_info);
        symbols.insert(offset_of(DT_SYMTAB) + index * sizeof(Elf64_Sym));
      }
    }
    return symbols;
  }

  [[nodiscard]] std::string text_at(std::size_t index) const { return &bytes_.at(offset_of(DT_STRTAB) + index); }
  [[nodiscard]] std::string name_of(const Elf64_Sym& symbol) const { return text_at(symbol.st_name); }

 private:
  const std::string& bytes_;
  std::vector<Elf64_Phdr> segments_;
  std::vector<Elf64_Dyn> dynamic_;
};

}  // namespace tools
