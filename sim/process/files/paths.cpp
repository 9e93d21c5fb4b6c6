#include "sim/process/files/paths.hpp"

#include <fcntl.h>
#include <sys/syscall.h>

#include <charconv>
#include <filesystem>

namespace tools::program {

Named named_at(const Call& call, int path) {
  return {call.roles()[path - 1] == Role::directory ? path - 1 : -1, path};
}

Named first_named(const Call& call) {
  for (int argument = 0; argument < Roles::kArguments; ++argument)
    if (call.roles().is_path(argument)) return named_at(call, argument);
  return kByDescriptor;
}

Named last_named(const Call& call) {
  for (int argument = Roles::kArguments - 1; argument >= 0; --argument)
    if (call.roles().is_path(argument)) return named_at(call, argument);
  return kByDescriptor;
}

int open_flags(const Call& call) {
  return call.which() == SYS_creat ? O_WRONLY | O_CREAT | O_TRUNC : call.number(Role::open_flags);
}

void translate_ids(const Call& call, int argument, const std::string& given) {
  if (!given.starts_with("/proc/")) return;
  std::filesystem::path real;
  for (const std::filesystem::path& part : std::filesystem::path{given}) {
    const std::string& text = part.native();
    pid_t shown = 0;
    const bool is_id = std::from_chars(text.data(), text.data() + text.size(), shown).ptr == text.data() + text.size();
    const Thread* const thread = is_id ? call.machine.threads.find_shown(shown) : nullptr;
    real /= thread != nullptr ? std::to_string(thread->id) : text;
  }
  if (real != given) call.argument(argument) = call.machine.clock.lend(argument, real.native());
}

std::string proc_link(const Call& call, const std::string& name) {
  std::error_code error;  // the kernel will refuse the call
  return std::filesystem::read_symlink("/proc/" + std::to_string(call.thread.id) + "/" + name, error);
}

std::string whole_path(const Call& call, Named named, std::string path) {
  if (!path.starts_with('/')) {
    const int from = named.descriptor < 0 ? AT_FDCWD : call.number(named.descriptor);
    path = proc_link(call, from == AT_FDCWD ? "cwd" : "fd/" + std::to_string(from)) + "/" + path;
  }
  if (path.find("/.") != std::string::npos) path = std::filesystem::path{path}.lexically_normal();
  while (path.size() > 1 && path.back() == '/') path.pop_back();
  return path;
}

std::string resolve(const Call& call, Named named) {
  const std::string path = named.path < 0 ? "" : read_text(call.thread.id, call.argument(named.path));
  translate_ids(call, named.path, path);
  return whole_path(call, named, path);
}

void note_file(const Call& call, const std::string& path) {
  call.machine.file_times->note(path, call.machine.clock.date());
}

Outcome change_file(const Call& call) {
  note_file(call, resolve(call, kByDescriptor));
  return MakeCall{};
}

}  // namespace tools::program
