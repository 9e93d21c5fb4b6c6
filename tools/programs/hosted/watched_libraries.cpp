#include "tools/programs/hosted/watched_libraries.hpp"

#include <dlfcn.h>

#include <algorithm>
#include <map>
#include <mutex>
#include <utility>
#include <vector>

#include "tools/programs/hosted/hidden_functions.hpp"
#include "tools/programs/hosted/variable_watch.hpp"

namespace tools {
namespace {

constexpr std::size_t kBytesPerCall = 256 << 10;  // of each library, on average; that takes about 10 microseconds

struct WatchedLibrary {
  VariableWatch variables;
  std::set<link_map*> uses{};            // what it links or has opened
  std::set<std::string> of_closed{};     // the changes in libraries that it has closed
  std::size_t calls_per_comparison = 1;  // of changed_variables()
  std::size_t calls = 0;
};

struct Opening {
  link_map* caller;
  link_map* library;
};

std::mutex library_mutex;
thread_local int locks_held = 0;

int open_calls = 0;  // of dlopen() that have not returned

// This and the next are never destroyed, since the destructors of libraries may call dlclose().
std::map<link_map*, WatchedLibrary>& watched() {
  static auto* const libraries = new std::map<link_map*, WatchedLibrary>;
  return *libraries;
}

// Their libraries get their first values once the outermost dlopen() has run all constructors.
std::vector<Opening>& openings() {
  static auto* const pending = new std::vector<Opening>;
  return *pending;
}

void* real_open(const char* name, int flags) {
  return hidden_by<dlopen>("dlopen")(name, flags);
}

int real_close(void* handle) {
  return hidden_by<dlclose>("dlclose")(handle);
}

// Null if no library of that name is loaded.
link_map* loaded_as(const std::string& name) {
  void* const handle = real_open(name.c_str(), RTLD_LAZY | RTLD_NOLOAD);
  if (handle == nullptr) return nullptr;
  link_map* const library = library_of(handle);
  real_close(handle);
  return library;
}

void watch(link_map* library) {
  if (library == nullptr || watched().contains(library)) return;
  if (library == this_program() || is_runtime_library(library->l_name)) return;
  WatchedLibrary& added = watched().emplace(library, WatchedLibrary{VariableWatch{*library}}).first->second;
  added.calls_per_comparison = 1 + (added.variables.size() / kBytesPerCall);
  for (const std::string& name : needs_of(*library))
    added.uses.insert(loaded_as(name.starts_with('$') ? name_as_meant_by(*library, name) : name));
  for (link_map* const used : added.uses) watch(used);
}

void add_changes(link_map* library, std::set<link_map*>& seen, std::set<std::string>& changes) {
  const auto found = watched().find(library);
  if (found == watched().end() || !seen.insert(library).second) return;
  WatchedLibrary& one = found->second;
  if (one.calls % one.calls_per_comparison == 0) one.variables.compare();
  ++one.calls;
  changes.merge(one.variables.changed());
  changes.insert(one.of_closed.begin(), one.of_closed.end());
  for (link_map* const used : one.uses) add_changes(used, seen, changes);
}

void forget_unloaded() {
  std::set<link_map*> loaded;
  for (link_map* one = this_program(); one != nullptr; one = one->l_next) loaded.insert(one);
  std::erase_if(openings(), [&](const Opening& one) { return !loaded.contains(one.library); });
  std::erase_if(watched(), [&](const auto& entry) { return !loaded.contains(entry.first); });
  for (auto& [library, one] : watched())
    std::erase_if(one.uses, [&](link_map* used) { return !loaded.contains(used); });
}

void* open_and_watch(link_map* caller, const char* name, int flags) {
  if (name == nullptr) return real_open(name, flags);
  const LoaderLock lock;
  ++open_calls;
  void* const handle = real_open(caller == nullptr ? name : name_as_meant_by(*caller, name).c_str(), flags);
  --open_calls;
  if (handle == nullptr) return nullptr;
  openings().push_back({caller, library_of(handle)});
  if (open_calls > 0) return handle;
  const std::vector<Opening> complete = std::exchange(openings(), {});
  for (const Opening& opening : complete) watch(opening.library);
  for (const Opening& opening : complete)
    if (watched().contains(opening.caller)) watched().at(opening.caller).uses.insert(opening.library);
  return handle;
}

int compare_and_close(void* handle) {
  const LoaderLock lock;
  link_map* const library = library_of(handle);
  const std::set<std::string> changes = changed_variables(handle);
  for (auto& [user, one] : watched())
    if (one.uses.contains(library)) one.of_closed.insert(changes.begin(), changes.end());
  const int result = real_close(handle);
  forget_unloaded();
  return result;
}

}  // namespace

LoaderLock::LoaderLock() {
  if (locks_held == 0) library_mutex.lock();
  ++locks_held;
}

LoaderLock::~LoaderLock() {
  --locks_held;
  if (locks_held == 0) library_mutex.unlock();
}

void watch_as_node(void* object, const std::string& path) {
  const LoaderLock lock;
  const auto found = watched().find(library_of(object));
  if (found == watched().end()) return;  // it has the name of a runtime library
  found->second.variables.set_file(path);
  found->second.calls_per_comparison = 1;
}

std::set<std::string> changed_variables(void* object) {
  const LoaderLock lock;
  std::set<link_map*> seen;
  std::set<std::string> changes;
  add_changes(library_of(object), seen, changes);
  return changes;
}

}  // namespace tools

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name)
extern "C" [[gnu::used, gnu::noinline]] void* dlopen(const char* name, int flags) noexcept {
  return tools::open_and_watch(tools::library_at(__builtin_return_address(0)), name, flags);
}

extern "C" [[gnu::used]] int dlclose(void* handle) noexcept {
  return tools::compare_and_close(handle);
}
// NOLINTEND(readability-inconsistent-declaration-parameter-name)
