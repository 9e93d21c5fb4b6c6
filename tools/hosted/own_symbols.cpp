#include "tools/hosted/own_symbols.hpp"

#include <dlfcn.h>
#include <elf.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <map>
#include <stdexcept>
#include <vector>

namespace tools {
namespace {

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

// The process needs one allocator and one copy of each C++ library, also if an object brings parts of them. Mangled and
// reserved names begin with an underscore.
bool is_of_runtime(const std::string& name) {
  constexpr std::array<std::string_view, 8> kAllocator{
      "malloc", "calloc", "realloc", "free", "aligned_alloc", "memalign", "posix_memalign", "malloc_usable_size"};
  return name.starts_with('_') || std::ranges::count(kAllocator, name) > 0;
}

}  // namespace

bool bind_to_own_symbols(std::string& image, std::set<std::string>& unique) try {
  const ElfImage elf{image};
  bool changed = false;
  for (const std::size_t offset : elf.relocated_symbols()) {
    auto symbol = elf.read<Elf64_Sym>(offset);
    if (symbol.st_shndx == SHN_UNDEF) continue;
    const std::string name = elf.name_of(symbol);
    const bool is_unique = ELF64_ST_BIND(symbol.st_info) == STB_GNU_UNIQUE;
    const bool is_in_earlier_node = is_unique && !unique.insert(name).second;
    const bool is_in_process = dlsym(RTLD_DEFAULT, name.c_str()) != nullptr;
    if (is_in_process ? is_of_runtime(name) : !is_in_earlier_node) continue;
    symbol.st_info = static_cast<unsigned char>(ELF64_ST_INFO(STB_LOCAL, ELF64_ST_TYPE(symbol.st_info)));
    std::memcpy(&image[offset], &symbol, sizeof symbol);
    changed = true;
  }
  return changed;
} catch (const std::out_of_range&) {
  return false;  // the loader says what is wrong
}

std::set<std::string> imports_of(const std::string& image) try {
  const ElfImage elf{image};
  std::set<std::string> names;
  for (const std::size_t offset : elf.relocated_symbols())
    if (const auto symbol = elf.read<Elf64_Sym>(offset); symbol.st_shndx == SHN_UNDEF)
      names.insert(elf.name_of(symbol));
  return names;
} catch (const std::out_of_range&) {
  return {};
}

bool has_library_path(const std::string& image) try {
  const ElfImage elf{image};
  return elf.has(DT_RPATH) || elf.has(DT_RUNPATH);
} catch (const std::out_of_range&) {
  return false;
}

}  // namespace tools
