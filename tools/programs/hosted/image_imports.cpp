#include "tools/programs/hosted/image_imports.hpp"

#include <elf.h>

#include <algorithm>
#include <stdexcept>

#include "tools/programs/hosted/elf_image.hpp"

namespace tools {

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
