#include "sim/process/system/path_layer.hpp"

#include <fcntl.h>
#include <sys/syscall.h>

#include <cerrno>

namespace tools::program {
namespace {

std::optional<Outcome> translate(const Call& call, Named named, bool changes) {
  const std::string given = read_text(call.thread.id, call.argument(named.path));
  if (given.empty()) return std::nullopt;
  const std::string path = whole_path(call, named, given);
  const std::variant<std::string, Answer> place = call.layers().view->locate(call, path, changes);
  if (const auto* failed = std::get_if<Answer>(&place)) return *failed;
  if (const auto& real = std::get<std::string>(place); real != path || given.starts_with(kNodeDirectory))
    call.argument(named.path) = call.machine.clock.lend(named.path, real);
  return std::nullopt;
}

}  // namespace

std::optional<Outcome> translate_paths(const Call& call) {
  const int flags = open_flags(call);
  if ((flags & O_TMPFILE) == O_TMPFILE) return std::nullopt;  // the disk refuses that
  for (int argument = 0; argument < Roles::kArguments; ++argument) {
    if (!call.roles().is_path(argument)) continue;
    const bool changes = call.roles()[argument] >= Role::changed_path || (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) != 0;
    if (auto failed = translate(call, named_at(call, argument), changes)) return failed;
  }
  const bool links = call.which() == SYS_symlink || call.which() == SYS_symlinkat;
  return links && read_value<char>(call.thread.id, call.argument(0)) == '/' ? translate(call, kByPath, false)
                                                                            : std::nullopt;
}

std::optional<Outcome> read_shown_link(const Call& call) {
  const Named named = first_named(call);
  constexpr std::string_view kOwn = "/proc/self/";
  resolve(call, named);  // for the ids of processes
  const std::string path = resolve(call, named);
  std::error_code no_link;
  const std::string real = path.starts_with(kOwn) ? proc_link(call, path.substr(kOwn.size()))
                                                  : std::filesystem::read_symlink(path, no_link).native();
  if (call.layers().view->shown(real) == real) return std::nullopt;
  const std::string text = call.layers().view->shown(real).substr(0, call.argument(named.path + 2));
  return Answer{write_memory(call.thread.id, call.argument(named.path + 1), text.data(), text.size()) ? std::ssize(text)
                                                                                                      : -EFAULT};
}

std::optional<Outcome> working_directory(const Call& call) {
  const std::string path = call.layers().view->shown(proc_link(call, "cwd")) + '\0';
  if (path.size() > call.argument(1)) return Answer{-ERANGE};
  return Answer{write_memory(call.thread.id, call.argument(0), path.data(), path.size()) ? std::ssize(path) : -EFAULT};
}

}  // namespace tools::program
