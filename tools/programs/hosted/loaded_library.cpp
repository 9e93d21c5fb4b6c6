#include "tools/programs/hosted/loaded_library.hpp"

#include <dlfcn.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>
#include <system_error>
#include <utility>

#include "tools/programs/hosted/crash_guard.hpp"

namespace tools {

// The loader's function behind each use of a thread-local variable.
struct ThreadLocalIndex {
  std::size_t module, offset;
};
void* thread_local_address(ThreadLocalIndex* index) asm("__tls_get_addr");

namespace {

using Bytes = std::span<std::byte>;

// 0 if the library's dynamic section has no such entry.
Elf64_Xword dynamic_value(const link_map& library, Elf64_Sxword tag) {
  for (const Elf64_Dyn* entry = library.l_ld; entry->d_tag != DT_NULL; ++entry)
    if (entry->d_tag == tag) return entry->d_un.d_val;
  return 0;
}

// The loader relocates these entries, unless the section is read-only.
template <class T>
const T* dynamic_table(const link_map& library, Elf64_Sxword tag) {
  const Elf64_Addr address = dynamic_value(library, tag);
  return std::bit_cast<const T*>(address < library.l_addr ? library.l_addr + address : address);
}

Bytes bytes_in(const link_map& library, Elf64_Addr offset, std::size_t size) {
  return {std::bit_cast<std::byte*>(library.l_addr + offset), size};
}

// The addresses of imported functions, which the loader may fill in at their first call.
Bytes lazy_bindings_of(const link_map& library) {
  const std::size_t count = dynamic_value(library, DT_PLTRELSZ) / sizeof(Elf64_Rela);
  if (count == 0) return {};
  const std::span slots{dynamic_table<Elf64_Rela>(library, DT_JMPREL), count};
  const auto [first, last] = std::ranges::minmax(slots, {}, &Elf64_Rela::r_offset);
  return bytes_in(library, first.r_offset, last.r_offset + sizeof(Elf64_Addr) - first.r_offset);
}

std::vector<Bytes> without(const std::vector<Bytes>& parts, Bytes hole) {
  std::vector<Bytes> rest;
  for (const Bytes part : parts) {
    std::byte* const end = part.data() + part.size();
    std::byte* const from = std::clamp(hole.data(), part.data(), end, std::less{});
    std::byte* const to = std::clamp(hole.data() + hole.size(), part.data(), end, std::less{});
    if (from != part.data()) rest.emplace_back(part.data(), from);
    if (to != end) rest.emplace_back(to, end);
  }
  return rest;
}

dl_phdr_info headers_of(const link_map& library) {
  const auto visit = [](dl_phdr_info* one, std::size_t /*size*/, void* result) {
    dl_phdr_info& wanted = *static_cast<dl_phdr_info*>(result);
    if (one->dlpi_name != wanted.dlpi_name) return 0;
    wanted = *one;
    return 1;
  };
  dl_phdr_info headers{};
  headers.dlpi_name = library.l_name;
  dl_iterate_phdr(visit, &headers);
  return headers;
}

// The loader makes these whole pages read-only once it has relocated them.
void protect_relocated(const link_map& library, int protection) {
  const dl_phdr_info headers = headers_of(library);
  const auto page = static_cast<Elf64_Addr>(getpagesize());
  for (const Elf64_Phdr& segment : std::span{headers.dlpi_phdr, headers.dlpi_phnum}) {
    if (segment.p_type != PT_GNU_RELRO) continue;
    const Elf64_Addr begin = segment.p_vaddr / page * page, end = (segment.p_vaddr + segment.p_memsz) / page * page;
    if (mprotect(bytes_in(library, begin, 0).data(), end - begin, protection) != 0)
      throw std::system_error(errno, std::generic_category(), "mprotect");
  }
}

}  // namespace

link_map* library_of(void* handle) {
  link_map* library = nullptr;
  dlinfo(handle, RTLD_DI_LINKMAP, static_cast<void*>(&library));
  return library;
}

link_map* library_at(const void* address) {
  dl_find_object found{};
  return _dl_find_object(const_cast<void*>(address), &found) == 0 ? found.dlfo_link_map : nullptr;
}

bool is_runtime_library(std::string_view path) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"ld-linux", "libc.so", "libm.so", "libmvec.so", "libdl.so", "libpthread.so", "librt.so", "libgcc_s.so",
       "libatomic.so", "libstdc++.so", "libc++.so", "libc++abi.so", "libunwind.so"});
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return is_sanitizer_runtime(path) ||
         std::ranges::any_of(kNames, [&](std::string_view known) { return name.starts_with(known); });
}

std::vector<std::string> search_path_of(link_map& library) {
  Dl_serinfo size{};
  if (dlinfo(&library, RTLD_DI_SERINFOSIZE, &size) != 0) return {};
  std::vector<Dl_serinfo> room((size.dls_size / sizeof(Dl_serinfo)) + 1, size);
  if (dlinfo(&library, RTLD_DI_SERINFO, room.data()) != 0) return {};
  std::vector<std::string> directories;
  for (const Dl_serpath& one : std::span{&room.front().dls_serpath[0], size.dls_cnt})
    directories.emplace_back(one.dls_name);
  return directories;
}

void rebind(const link_map& library, const std::function<const void*(const char* name)>& address_for) {
  const auto* const symbols = dynamic_table<Elf64_Sym>(library, DT_SYMTAB);
  const char* const texts = dynamic_table<char>(library, DT_STRTAB);
  protect_relocated(library, PROT_READ | PROT_WRITE);
  for (const auto& [table, size] : {std::pair{DT_RELA, DT_RELASZ}, std::pair{DT_JMPREL, DT_PLTRELSZ}}) {
    const std::size_t count = dynamic_value(library, size) / sizeof(Elf64_Rela);
    for (const Elf64_Rela& relocation : std::span{dynamic_table<Elf64_Rela>(library, table), count}) {
      const Elf64_Sym& symbol = symbols[ELF64_R_SYM(relocation.r_info)];
      if (symbol.st_name == 0 || ELF64_ST_TYPE(symbol.st_info) == STT_TLS) continue;
      const auto* address = static_cast<const std::byte*>(address_for(texts + symbol.st_name));
      if (address == nullptr) continue;
      address += relocation.r_addend;
      std::memcpy(bytes_in(library, relocation.r_offset, 0).data(), static_cast<void*>(&address), sizeof address);
    }
  }
  protect_relocated(library, PROT_READ);
}

Bytes VariableMemory::of_this_thread() const {
  if (thread_size == 0) return {};
  ThreadLocalIndex start{thread_module, 0};
  return {static_cast<std::byte*>(thread_local_address(&start)), thread_size};
}

VariableMemory variable_memory_of(const link_map& library) {
  const dl_phdr_info headers = headers_of(library);
  VariableMemory memory;
  Bytes read_only;  // once it is relocated
  for (const Elf64_Phdr& segment : std::span{headers.dlpi_phdr, headers.dlpi_phnum}) {
    const Bytes bytes = bytes_in(library, segment.p_vaddr, segment.p_memsz);
    if (segment.p_type == PT_LOAD && (segment.p_flags & PF_W) != 0) {
      memory.initialised.push_back(bytes.first(segment.p_filesz));
      memory.zeroed.push_back(bytes.subspan(segment.p_filesz));
    }
    if (segment.p_type == PT_GNU_RELRO) read_only = bytes;
    if (segment.p_type != PT_TLS) continue;
    memory.thread_template = bytes.first(segment.p_filesz);
    memory.thread_size = segment.p_memsz;
  }
  memory.thread_module = headers.dlpi_tls_modid;
  memory.initialised = without(without(memory.initialised, read_only), lazy_bindings_of(library));
  memory.zeroed = without(memory.zeroed, read_only);
  return memory;
}

}  // namespace tools
