#include "sim/kernel/tracee/elf_file.hpp"

#include <fcntl.h>

#include <filesystem>

#include "sim/kernel/tracee/memory_map.hpp"

namespace tools::program {
namespace {

[[maybe_unused]] const unsigned kElfVersion = elf_version(EV_CURRENT);  // libelf opens nothing before this call

}  // namespace

ElfFile::ElfFile(const std::string& path) : file_{open(path.c_str(), O_RDONLY | O_CLOEXEC)} {
  elf_.reset(elf_begin(file_.get(), ELF_C_READ_MMAP, nullptr));
}

ElfFile::ElfFile(std::span<char> image) {
  elf_.reset(elf_memory(image.data(), image.size()));
}

std::vector<ElfFile::Section> ElfFile::sections() const {
  std::vector<Section> all;
  std::size_t names = 0;
  if (elf_getshdrstrndx(elf_.get(), &names) != 0) return all;
  for (Elf_Scn* one = nullptr; (one = elf_nextscn(elf_.get(), one)) != nullptr;) {
    GElf_Shdr header{};
    gelf_getshdr(one, &header);
    const char* const name = elf_strptr(elf_.get(), names, header.sh_name);
    all.push_back({name != nullptr ? name : "", header, elf_getdata(one, nullptr)});
  }
  return all;
}

Address ElfFile::symbol(std::string_view prefix, Address base) const {
  GElf_Ehdr head{};
  gelf_getehdr(elf_.get(), &head);
  for (const Section& table : sections()) {
    if (table.header.sh_type != SHT_DYNSYM) continue;
    GElf_Sym one{};
    for (int index = 0; gelf_getsym(table.contents, index, &one) != nullptr; ++index) {
      const char* const name = elf_strptr(elf_.get(), table.header.sh_link, one.st_name);
      if (one.st_shndx != SHN_UNDEF && name != nullptr && std::string_view{name}.starts_with(prefix))
        return one.st_value + (head.e_type == ET_DYN ? base : 0);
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
