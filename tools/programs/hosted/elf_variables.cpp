#include "tools/programs/hosted/elf_variables.hpp"

#include <cxxabi.h>
#include <elf.h>

#include <cstdlib>
#include <memory>
#include <stdexcept>

#include "sim/scenario/placeholders.hpp"
#include "tools/programs/hosted/elf_image.hpp"

namespace tools {

std::string ElfVariable::name() const {
  if (symbol == "__tls_guard") return "";
  std::string plain = symbol.substr(0, symbol.find('.', 1));  // a C compiler numbers the variables of functions
  if (!plain.starts_with("_Z")) return plain;
  const std::unique_ptr<char, void (*)(void*)> text{abi::__cxa_demangle(plain.c_str(), nullptr, nullptr, nullptr),
                                                    std::free};
  if (text == nullptr) return plain;
  return sim::replaced(sim::replaced(text.get(), "guard variable for ", ""), "[abi:cxx11]", "");
}

std::vector<ElfVariable> variables_of(const std::string& image) try {
  const ElfImage elf{image};
  const auto header = elf.read<Elf64_Ehdr>(0);
  const auto section = [&](std::size_t index) {
    return elf.read<Elf64_Shdr>(header.e_shoff + (index * sizeof(Elf64_Shdr)));
  };
  std::vector<ElfVariable> variables;
  for (std::size_t i = 0; i < header.e_shnum; ++i) {
    const Elf64_Shdr table = section(i);
    if (table.sh_type != SHT_SYMTAB && table.sh_type != SHT_DYNSYM) continue;
    const std::size_t names = section(table.sh_link).sh_offset;
    for (std::size_t at = 0; at < table.sh_size; at += sizeof(Elf64_Sym)) {
      const auto symbol = elf.read<Elf64_Sym>(table.sh_offset + at);
      const int type = ELF64_ST_TYPE(symbol.st_info);
      if ((type != STT_OBJECT && type != STT_TLS) || symbol.st_shndx == SHN_UNDEF) continue;
      variables.push_back({type == STT_TLS, symbol.st_value, symbol.st_size, &image.at(names + symbol.st_name)});
    }
  }
  return variables;
} catch (const std::out_of_range&) {
  return {};
}

}  // namespace tools
