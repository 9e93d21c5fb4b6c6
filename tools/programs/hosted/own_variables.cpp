#include "tools/programs/hosted/own_variables.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

namespace tools {
namespace {

[[gnu::tls_model("initial-exec")]] thread_local OwnVariables* variables_in_use = nullptr;

// A function may add further ones.
void call_in_reverse(std::vector<std::function<void()>>& functions) {
  while (!functions.empty()) {
    const std::function<void()> last = std::move(functions.back());
    functions.pop_back();
    last();
  }
}

}  // namespace

OwnVariables::InUse::InUse(OwnVariables& variables) : variables_{variables} {
  variables_in_use = &variables;
  if (variables.streams_) variables.streams_->exchange(variables.copy_.streams());
  for (Library& library : variables.libraries_) library.copy.variables.resume(library.values);
}

OwnVariables::InUse::~InUse() {
  StandardStreams& streams = variables_.copy_.streams();
  if (!variables_.streams_ && streams.is_changed()) variables_.streams_ = std::make_unique<StandardStreams>();
  if (variables_.streams_) variables_.streams_->exchange(streams);
  variables_in_use = nullptr;
}

OwnVariables* OwnVariables::present() {
  return variables_in_use;
}

OwnVariables::~OwnVariables() {
  for (const pthread_key_t key : runtime_.keys) pthread_key_delete(key);
  for (const Library& library : libraries_) library.copy.variables.leave(library.values);
  pool_.give_back(copy_);
}

bool OwnVariables::has_constructed(const LibraryCopy& library) const {
  return std::ranges::any_of(libraries_,
                             [&](const Library& own) { return &own.copy == &library && own.is_constructed; });
}

OwnVariables::Library& OwnVariables::begun(LibraryCopy& copy) {
  for (Library& library : libraries_)
    if (&library.copy == &copy) return library;
  libraries_.push_back({copy});
  copy.variables.begin(libraries_.back().values);
  return libraries_.back();
}

// A constructor may use the variables of a library that comes later, and may open further libraries.
void OwnVariables::construct(const ObjectCopy::Libraries& libraries) {
  static std::array<char*, 2> arguments{program_invocation_name, nullptr};
  for (LibraryCopy* const copy : libraries) begun(*copy);
  for (LibraryCopy* const copy : libraries) {
    if (std::exchange(begun(*copy).is_constructed, true)) continue;
    for (const LibraryCopy::Constructor constructor : copy->constructors) constructor(1, arguments.data(), environ);
  }
}

void OwnVariables::destroy() {
  call_in_reverse(runtime_.at_thread_exit);
  call_in_reverse(runtime_.at_exit);
  for (auto library = libraries_.rbegin(); library != libraries_.rend(); ++library)
    for (const LibraryCopy::Destructor destructor : library->copy.destructors) destructor();
  call_in_reverse(runtime_.at_exit);
}

}  // namespace tools
