#include "tools/programs/hosted/own_symbols.hpp"

#include <dlfcn.h>
#include <elf.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <stdexcept>

#include "tools/programs/hosted/elf_image.hpp"

namespace tools {
namespace {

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

bool uses_libcxx(const std::string& image) try {
  const ElfImage elf{image};
  return std::ranges::any_of(elf.relocated_symbols(), [&](std::size_t offset) {
    return elf.name_of(elf.read<Elf64_Sym>(offset)).find("St3__1") != std::string::npos;  // std::__1
  });
} catch (const std::out_of_range&) {
  return false;
}

bool has_library_path(const std::string& image) try {
  const ElfImage elf{image};
  return elf.has(DT_RPATH) || elf.has(DT_RUNPATH);
} catch (const std::out_of_range&) {
  return false;
}

}  // namespace tools
