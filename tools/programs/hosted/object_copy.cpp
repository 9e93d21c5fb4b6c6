#include "tools/programs/hosted/object_copy.hpp"

#include <dlfcn.h>
#include <unistd.h>

#include <algorithm>
#include <bit>

#include "core/base/bad_input.hpp"
#include "tools/programs/hosted/copy_bindings.hpp"
#include "tools/programs/hosted/copy_names.hpp"
#include "tools/programs/hosted/elf_image.hpp"
#include "tools/programs/hosted/loader_lock.hpp"
#include "tools/programs/hosted/sanitizer.hpp"

namespace tools {
namespace {

std::string advice_on_load(const std::string& error) {
  const auto names = [&](const char* part) { return error.find(part) != std::string::npos; };
  if (names("__tsan_") || names("__msan_") || names("tsan.so") || names("libclang_rt.tsan"))
    return "a shared object cannot have this sanitizer; build it as a program, without -shared";
  if (names("__ubsan_") || names("libclang_rt."))
    return "link with -fsanitize=undefined, and with clang also with " + std::string{kClangFlags};
  if (names("static TLS"))
    return "each thread needs a copy of it, so give -j 1, or build it without -ftls-model=initial-exec, or build the "
           "node as a program, without -shared";
  return "build it with c++ -std=c++20 -shared -fPIC";
}

// The function of the dynamic entry `single`, and then those of the array.
template <class Function>
std::vector<Function> functions_of(const ElfImage& elf, Elf64_Addr base, Elf64_Sxword single, Elf64_Sxword array,
                                   Elf64_Sxword size) {
  std::vector<Function> functions;
  if (elf.has(single)) functions.push_back(std::bit_cast<Function>(base + elf.value_of(single)));
  const std::span listed{std::bit_cast<const Function*>(base + elf.value_of(array)),
                         elf.value_of(size) / sizeof(Function)};
  functions.insert(functions.end(), listed.begin(), listed.end());
  return functions;
}

LibraryCopy describe_copy(const LibraryFile& file, void* handle) {
  const link_map& library = *library_of(handle);
  const ElfImage elf{file.image};
  LibraryCopy copy{file, handle, LibraryVariables{library},
                   functions_of<LibraryCopy::Constructor>(elf, library.l_addr, DT_INIT, DT_INIT_ARRAY, DT_INIT_ARRAYSZ),
                   functions_of<LibraryCopy::Destructor>(elf, library.l_addr, DT_FINI, DT_FINI_ARRAY, DT_FINI_ARRAYSZ)};
  std::ranges::reverse(copy.destructors);
  return copy;
}

template <class Entry>
const Entry* entry_called(const char* name, void* object) {
  void* const function = dlsym(object, name);
  return function == nullptr ? nullptr : reinterpret_cast<const Entry* (*)()>(function)();
}

}  // namespace

ObjectCopy::ObjectCopy(LibraryFiles& files, const LibraryFile& object)
    : files_{files},
      linked_{load(object, RTLD_NOW)},
      node_{entry_called<bellwether::abi::Entry>("bellwether_node_1", linked_.back()->handle)},
      monitor_{entry_called<bellwether::abi::MonitorEntry>("bellwether_monitor_1", linked_.back()->handle)} {
  if (node_ == nullptr)
    throw BadInput(object.path + " has no node; end its source with BELLWETHER_NODE(YourClass, ...)");
}

std::size_t ObjectCopy::size_of_variables() const {
  std::size_t size = 0;
  for (const auto& [file, library] : libraries_) size += library.variables.size();
  return size;
}

bool ObjectCopy::writes_coverage() const {
  return std::ranges::any_of(libraries_, [](const auto& library) { return library.first->writes_coverage; });
}

ObjectCopy::Libraries ObjectCopy::open(const std::string& name, int flags, const void* caller) {
  if (name.empty() || is_runtime_library(name)) return {};
  const LoaderLock lock;
  const LibraryCopy* const known = library_with(caller);
  const LibraryCopy& from = known != nullptr ? *known : *linked_.back();
  const bool is_path = name.find('/') != std::string::npos;
  const std::string path =
      is_path ? from.file.expanded(name) : files_.find(name, search_path_of(*library_of(from.handle)));
  if (access(path.c_str(), F_OK) != 0) return {};
  return load(files_.add(path), (flags & RTLD_NOW) != 0 ? RTLD_NOW : RTLD_LAZY);
}

const LibraryCopy* ObjectCopy::library_with(const void* address) const {
  const link_map* const wanted = library_at(address);
  for (const auto& [file, library] : libraries_)
    if (library_of(library.handle) == wanted) return &library;
  return nullptr;
}

// One dlopen() loads all that are missing, so that they see each other's symbols as the originals would.
ObjectCopy::Libraries ObjectCopy::load(const LibraryFile& root, int binding) {
  const LoaderLock lock;
  const std::vector<const LibraryFile*> all = with_needs(root);
  std::vector<const LibraryFile*> missing;
  std::map<const LibraryFile*, std::string> names;
  for (const LibraryFile* file : all) {
    const bool is_loaded = libraries_.contains(file);
    names[file] = is_loaded ? library_of(libraries_.at(file).handle)->l_name : name_for_next_copy(*file);
    if (!is_loaded) missing.push_back(file);
  }
  for (const LibraryFile* file : missing) write_next_copy(*file, image_of_copy(*file, names));
  void* const scope = dlopen(names.at(&root).c_str(), binding);
  if (scope == nullptr) {
    const std::string error = with_original_paths(dlerror());
    throw BadInput(error + "; " + advice_on_load(error));
  }
  for (const LibraryFile* file : missing) {
    void* const handle = dlopen(names.at(file).c_str(), binding | RTLD_NOLOAD);
    note_loaded_copy(names.at(file), std::bit_cast<const std::byte*>(library_of(handle)->l_addr));
    bind_copy(*library_of(handle), scope, streams_);
    for (const std::string& name : file->runtime_needs) bind_runtime_library(name);
    libraries_.emplace(file, describe_copy(*file, handle));
  }
  if (!missing.empty() && has_sanitizer_runtime()) catch_sanitizer_reports();
  Libraries copies;
  for (const LibraryFile* file : all) copies.push_back(&libraries_.at(file));
  return copies;
}

}  // namespace tools
