#include "sim/programs/debug/elf_file.hpp"

#include <filesystem>

#include "sim/kernel/tracee/memory_map.hpp"

namespace tools::program {

ElfFile::ElfFile(const std::string& path)
    : file_{path, std::ios::binary}, head_{value_in<Elf64_Ehdr>(bytes(0, sizeof(Elf64_Ehdr)))} {
  if (!bytes_of(head_).starts_with(ELFMAG)) head_ = {};
}

std::string ElfFile::bytes(std::uint64_t offset, std::uint64_t size) {
  constexpr std::uint64_t kMost = 64 << 20;
  std::string text(std::min(size, kMost), '\0');
  file_.seekg(static_cast<std::streamoff>(offset)).read(text.data(), std::ssize(text));
  return text;
}

Elf64_Shdr ElfFile::section(std::size_t index) {
  if (index >= head_.e_shnum) return {};
  return value_in<Elf64_Shdr>(bytes(head_.e_shoff + (index * sizeof(Elf64_Shdr)), sizeof(Elf64_Shdr)));
}

std::string ElfFile::section_names() {
  return contents(section(head_.e_shstrndx));
}

Address ElfFile::symbol(std::string_view prefix, Address base) {
  for (std::size_t index = 0; index < head_.e_shnum; ++index) {
    const Elf64_Shdr table = section(index);
    if (table.sh_type != SHT_DYNSYM) continue;
    const std::string symbols = contents(table), names = contents(section(table.sh_link));
    for (std::size_t at = 0; at < symbols.size(); at += sizeof(Elf64_Sym)) {
      const auto one = value_in<Elf64_Sym>(std::string_view{symbols}.substr(at));
      const bool is_defined = one.st_shndx != SHN_UNDEF && one.st_name < names.size();
      if (is_defined && std::string_view{names}.substr(one.st_name).starts_with(prefix))
        return one.st_value + (head_.e_type == ET_DYN ? base : 0);
    }
  }
  return 0;
}

Address find_symbol(pid_t process, std::string_view prefix) {
  for (const Mapping& one : read_mappings(process)) {
    if (std::error_code error; one.offset != 0 || !std::filesystem::is_regular_file(one.path, error)) continue;
    if (const Address found = ElfFile{one.path}.symbol(prefix, one.begin); found != 0) return found;
  }
  return 0;
}

}  // namespace tools::program
