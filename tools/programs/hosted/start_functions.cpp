// A thread that a node has started has no present start. What it registers is dropped.
#include "tools/programs/hosted/start_functions.hpp"

#include <dlfcn.h>
#include <pthread.h>

#include <cstring>
#include <map>
#include <set>
#include <utility>

#include "core/base/bad_input.hpp"
#include "tools/programs/hosted/crash_guard.hpp"
#include "tools/programs/hosted/loader_lock.hpp"
#include "tools/programs/hosted/node_environment.hpp"
#include "tools/programs/hosted/own_variables.hpp"

namespace tools {
namespace {

// --- The end of a start

int add_at_exit(void (*function)(void*), void* argument, void* /*library*/) {
  if (OwnVariables* const own = OwnVariables::present())
    own->runtime().at_exit.emplace_back([=] { function(argument); });
  return 0;
}

int add_on_exit(void (*function)(int, void*), void* argument) {
  if (OwnVariables* const own = OwnVariables::present())
    own->runtime().at_exit.emplace_back([=] { function(0, argument); });
  return 0;
}

int add_at_thread_exit(void (*function)(void*), void* argument, void* /*library*/) {
  if (OwnVariables* const own = OwnVariables::present())
    own->runtime().at_thread_exit.emplace_back([=] { function(argument); });
  return 0;
}

int do_nothing() {
  return 0;
}

// --- State of the C library

int create_key(pthread_key_t* key, void (*destructor)(void*)) {
  const int error = pthread_key_create(key, destructor);
  if (OwnVariables* const own = OwnVariables::present(); own != nullptr && error == 0) own->runtime().keys.insert(*key);
  return error;
}

int delete_key(pthread_key_t key) {
  if (OwnVariables* const own = OwnVariables::present()) own->runtime().keys.erase(key);
  return pthread_key_delete(key);
}

char* next_token(char* text, const char* delimiters) {
  OwnVariables* const own = OwnVariables::present();
  return own == nullptr ? std::strtok(text, delimiters) : strtok_r(text, delimiters, &own->runtime().rest_of_tokens);
}

// --- Libraries. One that is opened stays open until the start ends.

// Only the first start finds and copies the library, and that must not show in its run.
ObjectCopy::Libraries copies_to_open(OwnVariables& own, const char* name, int flags, const void* caller) {
  const OutsideCall outside;
  NodeEnvironment unused{0};
  const InEnvironment inside{unused};
  try {
    ObjectCopy::Libraries libraries = own.copy().open(name, flags, caller);
    dlerror();  // of a symbol that was looked for
    return libraries;
  } catch (const BadInput& error) {
    own.runtime().load_error = error.what();
    own.runtime().has_load_error = true;
    return {};
  }
}

void* open_library(const char* name, int flags) {
  OwnVariables* const own = OwnVariables::present();
  if (own == nullptr || name == nullptr) return dlopen(name, flags);
  own->runtime().has_load_error = false;
  const ObjectCopy::Libraries libraries = copies_to_open(*own, name, flags, __builtin_return_address(0));
  if (own->runtime().has_load_error) return nullptr;
  if (libraries.empty()) return dlopen(name, flags);
  if ((flags & RTLD_NOLOAD) != 0 && !own->has_constructed(*libraries.back())) return nullptr;
  own->construct(libraries);
  return libraries.back()->handle;
}

const char* last_load_error() {
  const char* const of_loader = dlerror();
  OwnVariables* const own = OwnVariables::present();
  const bool is_own = own != nullptr && std::exchange(own->runtime().has_load_error, false);
  return is_own ? own->runtime().load_error.c_str() : of_loader;
}

// A library may look for files beside its own.
int describe_address(const void* address, Dl_info* info) {
  const int found = dladdr(address, info);
  const OwnVariables* const own = OwnVariables::present();
  const LibraryCopy* const library = own == nullptr ? nullptr : own->copy().library_with(address);
  if (library != nullptr) info->dli_fname = library->file.path.c_str();
  return found;
}

// --- AddressSanitizer. The gaps between a copy's variables stay forbidden for all its starts.

bool is_first_registration(const void* variables) {
  static std::set<const void*> registered;
  const LoaderLock lock;
  return registered.insert(variables).second;
}

void register_variables(void* variables, std::size_t count) {
  if (!is_first_registration(variables)) return;
  reinterpret_cast<decltype(&register_variables)>(dlsym(RTLD_DEFAULT, "__asan_register_globals"))(variables, count);
}

void register_section(void* flag, void* begin, void* end) {
  if (!is_first_registration(begin)) return;
  reinterpret_cast<decltype(&register_section)>(dlsym(RTLD_DEFAULT, "__asan_register_elf_globals"))(flag, begin, end);
}

const void* address_of_function(auto* function) {
  return reinterpret_cast<const void*>(function);
}

}  // namespace

const void* start_function(std::string_view name) {
  static const std::map<std::string_view, const void*> kFunctions{
      {"__cxa_atexit", address_of_function(add_at_exit)},
      {"on_exit", address_of_function(add_on_exit)},
      {"__cxa_thread_atexit", address_of_function(add_at_thread_exit)},
      {"__cxa_thread_atexit_impl", address_of_function(add_at_thread_exit)},
      {"__cxa_finalize", address_of_function(do_nothing)},
      {"__cxa_at_quick_exit", address_of_function(do_nothing)},
      {"__register_atfork", address_of_function(do_nothing)},
      {"pthread_key_create", address_of_function(create_key)},
      {"pthread_key_delete", address_of_function(delete_key)},
      {"strtok", address_of_function(next_token)},
      {"dlopen", address_of_function(open_library)},
      {"dlclose", address_of_function(do_nothing)},
      {"dlerror", address_of_function(last_load_error)},
      {"dladdr", address_of_function(describe_address)},
      {"__asan_register_globals", address_of_function(register_variables)},
      {"__asan_register_elf_globals", address_of_function(register_section)},
      {"__asan_unregister_globals", address_of_function(do_nothing)},
      {"__asan_unregister_elf_globals", address_of_function(do_nothing)},
  };
  const auto found = kFunctions.find(name);
  return found == kFunctions.end() ? nullptr : found->second;
}

}  // namespace tools
