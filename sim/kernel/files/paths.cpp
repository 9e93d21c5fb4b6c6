#include "sim/kernel/files/paths.hpp"

#include <fcntl.h>
#include <sys/syscall.h>

#include <charconv>
#include <climits>
#include <filesystem>

namespace tools::program {
namespace {

// "" if it is no link: the kernel will refuse the call.
std::string link_text(const std::string& path) {
  std::array<char, PATH_MAX> text;
  return {text.data(),
          static_cast<std::size_t>(std::max<ssize_t>(readlink(path.c_str(), text.data(), text.size()), 0))};
}

}  // namespace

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

std::string with_real_ids(const Call& call, const std::string& path) {
  std::filesystem::path real;
  for (const std::filesystem::path& part : std::filesystem::path{path}) {
    const std::string& text = part.native();
    pid_t shown = 0;
    const bool is_id = std::from_chars(text.data(), text.data() + text.size(), shown).ptr == text.data() + text.size();
    const Thread* const thread = is_id ? call.machine.threads.find_shown(shown) : nullptr;
    real /= thread != nullptr ? std::to_string(thread->id) : text;
  }
  return real;
}

void translate_ids(const Call& call, int argument, const std::string& given) {
  if (!given.starts_with("/proc/")) return;
  if (const std::string real = with_real_ids(call, given); real != given) call.lend(argument, real);
}

std::string proc_link(const Call& call, const std::string& name) {
  return link_text("/proc/" + std::to_string(call.thread.id) + "/" + name);
}

std::string start_of(const Call& call, Named named) {
  const int from = named.descriptor < 0 ? AT_FDCWD : call.number(named.descriptor);
  return proc_link(call, from == AT_FDCWD ? "cwd" : "fd/" + std::to_string(from));
}

std::string real_path(const OpenFile& open) {
  return link_text(path_in_host(open.file));
}

std::string resolve(const Call& call, Named named) {
  if (named.path < 0) return start_of(call, named);
  if (const std::string& known = call.thread.paths[static_cast<std::size_t>(named.path)]; !known.empty()) return known;
  std::string path = read_text(call.thread.id, call.argument(named.path));
  translate_ids(call, named.path, path);
  if (!path.starts_with('/')) path = start_of(call, named) + "/" + path;
  if (path.find("/.") != std::string::npos) path = std::filesystem::path{path}.lexically_normal();
  while (path.size() > 1 && path.back() == '/') path.pop_back();
  return path;
}

void note_file(const Call& call, const std::string& path) {
  call.machine.file_times->note(path, call.machine.clock.date());
}

Outcome change_file(const Call& call) {
  note_file(call, resolve(call, kByDescriptor));
  return MakeCall{};
}

}  // namespace tools::program
