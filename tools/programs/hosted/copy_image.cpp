#include "tools/programs/hosted/copy_image.hpp"

#include <dlfcn.h>
#include <unistd.h>

#include <algorithm>
#include <array>

#include "core/base/bad_input.hpp"
#include "tools/programs/hosted/elf_image.hpp"

namespace tools {
namespace {

// With its SONAME, the loader would give the copy to anybody who asks for the library.
constexpr std::array<Elf64_Sxword, 7> kDroppedTags{DT_SONAME, DT_INIT,       DT_INIT_ARRAY,  DT_INIT_ARRAYSZ,
                                                   DT_FINI,   DT_FINI_ARRAY, DT_FINI_ARRAYSZ};

// The appendix is a further segment, with a longer table of segments and with the new texts. Its address is its offset
// in the file, as code expects that finds this table by the ELF header in memory.
class CopyEditor {
 public:
  explicit CopyEditor(const LibraryFile& original) : original_{original}, elf_{original.image}, copy_{original.image} {
    std::size_t end = original.image.size();
    for (const Elf64_Phdr& segment : elf_.segments()) {
      if (segment.p_type != PT_LOAD) continue;
      if (segment.p_offset + segment.p_filesz > original.image.size()) throw std::out_of_range{"ELF"};
      end = std::max(end, segment.p_vaddr + segment.p_memsz);
    }
    copy_.appendix_at = (end + page_ - 1) / page_ * page_;
    copy_.appendix.resize((elf_.segments().size() + 1) * sizeof(Elf64_Phdr));
  }

  CopyImage edit(const std::map<const LibraryFile*, std::string>& copies) && {
    for (const auto& [name, needed] : original_.needs) new_names_[name] = add_text(copies.at(needed));
    edit_dynamic_entries();
    edit_needed_versions();
    edit_symbols();
    add_segment();
    return std::move(copy_);
  }

 private:
  template <class T>
  static void put(std::string& bytes, std::size_t offset, const T& value) {
    bytes.replace(offset, sizeof value, reinterpret_cast<const char*>(&value), sizeof value);
  }

  // Returns its index, which counts from the string table like any other.
  Elf64_Word add_text(const std::string& text) {
    const std::size_t address = copy_.appendix_at + copy_.appendix.size();
    copy_.appendix.append(text).push_back('\0');
    return static_cast<Elf64_Word>(address - elf_.value_of(DT_STRTAB));
  }

  [[nodiscard]] Elf64_Word renamed(Elf64_Xword library) const {
    const auto found = new_names_.find(elf_.text_at(library));
    return found == new_names_.end() ? static_cast<Elf64_Word>(library) : found->second;
  }

  void edit_dynamic_entries() {
    const auto segment = std::ranges::find(elf_.segments(), Elf64_Word{PT_DYNAMIC}, &Elf64_Phdr::p_type);
    if (segment == elf_.segments().end()) throw std::out_of_range{"ELF"};
    std::size_t at = segment->p_offset;
    for (Elf64_Dyn entry : elf_.dynamic_entries()) {
      if (std::ranges::count(kDroppedTags, entry.d_tag) > 0) continue;
      Elf64_Xword& value = entry.d_un.d_val;
      if (entry.d_tag == DT_NEEDED) value = renamed(value);
      if (entry.d_tag == DT_RPATH || entry.d_tag == DT_RUNPATH)
        value = add_text(original_.expanded(elf_.text_at(value)));
      put(copy_.bytes, at, entry);
      at += sizeof entry;
    }
    put(copy_.bytes, at, Elf64_Dyn{});
  }

  void edit_needed_versions() {
    if (!elf_.has(DT_VERNEED)) return;
    std::size_t at = elf_.offset_of(DT_VERNEED);
    for (std::size_t i = 0; i < elf_.value_of(DT_VERNEEDNUM); ++i) {
      auto versions = elf_.read<Elf64_Verneed>(at);
      versions.vn_file = renamed(versions.vn_file);
      put(copy_.bytes, at, versions);
      at += versions.vn_next;
    }
  }

  // g++ marks inline and template variables as "GNU unique", which the loader shares among all objects. And rebind()
  // cannot help a thread-local variable whose name the process has too.
  void edit_symbols() {
    const std::size_t table = elf_.offset_of(DT_SYMTAB), count = elf_.symbol_count();
    for (std::size_t at = table; at < table + count * sizeof(Elf64_Sym); at += sizeof(Elf64_Sym)) {
      auto symbol = elf_.read<Elf64_Sym>(at);
      if (symbol.st_shndx == SHN_UNDEF) continue;
      const int type = ELF64_ST_TYPE(symbol.st_info);
      int binding = ELF64_ST_BIND(symbol.st_info);
      if (binding == STB_GNU_UNIQUE) binding = STB_WEAK;
      if (type == STT_TLS && is_taken(elf_.name_of(symbol))) binding = STB_LOCAL;
      symbol.st_info = static_cast<unsigned char>(ELF64_ST_INFO(binding, type));
      put(copy_.bytes, at, symbol);
    }
  }

  static bool is_taken(const std::string& name) {
    return !name.starts_with('_') && dlsym(RTLD_DEFAULT, name.c_str()) != nullptr;
  }

  void add_segment() {
    const std::size_t at = copy_.appendix_at, size = copy_.appendix.size();
    std::vector<Elf64_Phdr> segments = elf_.segments();
    segments.push_back({PT_LOAD, PF_R, at, at, at, size, size, page_});
    const std::size_t table_size = segments.size() * sizeof(Elf64_Phdr);
    for (std::size_t i = 0; i < segments.size(); ++i) {
      if (segments[i].p_type == PT_PHDR) segments[i] = {PT_PHDR, PF_R, at, at, at, table_size, table_size, 1};
      put(copy_.appendix, i * sizeof(Elf64_Phdr), segments[i]);
    }
    auto header = elf_.read<Elf64_Ehdr>(0);
    header.e_phoff = at;
    ++header.e_phnum;
    put(copy_.bytes, 0, header);
  }

  const LibraryFile& original_;
  const ElfImage elf_;
  const std::size_t page_ = static_cast<std::size_t>(getpagesize());
  CopyImage copy_;
  std::map<std::string, Elf64_Word> new_names_;  // of the libraries that it links
};

}  // namespace

CopyImage image_of_copy(const LibraryFile& original, const std::map<const LibraryFile*, std::string>& copies) try {
  return CopyEditor{original}.edit(copies);
} catch (const std::out_of_range&) {
  throw BadInput(original.path + " is no shared object, or is damaged; build it with c++ -std=c++20 -shared -fPIC");
}

}  // namespace tools
