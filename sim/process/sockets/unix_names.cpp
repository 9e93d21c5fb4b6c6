#include "sim/process/sockets/unix_names.hpp"

#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>

#include <cerrno>

#include "core/base/digest.hpp"
#include "sim/process/sockets/socket_call.hpp"

namespace tools::program {

UnixNames::UnixNames(FileView& view, const std::string& unique) : view_{view} {
  core::Hasher hasher;
  hasher.text(unique);
  prefix_ = '\0' + hasher.digest().hex().substr(0, 12);
}

std::optional<Outcome> UnixNames::use_name(const Call& call) {
  return translate(call, 1, call.argument(1), call.argument(2));
}

std::optional<Outcome> UnixNames::send_to(const Call& call) {
  return translate(call, 4, call.argument(4), call.argument(5));
}

std::optional<Outcome> UnixNames::send_many(const Call& call) {
  return refuse(call);
}

std::optional<Outcome> UnixNames::translate(const Call& call, int argument, RegisterValue& at, RegisterValue& size) {
  std::string name(std::clamp<socklen_t>(static_cast<socklen_t>(size), sizeof(sa_family_t), sizeof(sockaddr_un)) -
                       sizeof(sa_family_t),
                   '\0');
  if (name.empty() || !read_memory(call.thread.id, at + sizeof(sa_family_t), name.data(), name.size()))
    return std::nullopt;
  if (name[0] == '\0') {
    name = name.starts_with(prefix_) ? name : (prefix_ + name).substr(0, sizeof(sockaddr_un::sun_path));
  } else {
    const std::string path = whole_path(call, kByPath, name.substr(0, name.find('\0')));
    const std::variant<std::string, Answer> place = view_.locate(call, path, call.which() == SYS_bind);
    if (const auto* failed = std::get_if<Answer>(&place)) return *failed;
    name = std::get<std::string>(place);
    if (!view_.is_in_directory(name) && !view_.is_copy(name)) return Answer{-ENOENT};
    if (name == path) return std::nullopt;
    if (name.size() >= sizeof(sockaddr_un::sun_path)) {
      call.warn("cannot use the socket " + path +
                ", whose real path is too long; use a relative path, or a shorter TMPDIR");
      return Answer{-ENAMETOOLONG};
    }
  }
  at = call.machine.clock.lend(argument, bytes_of<sa_family_t>(AF_UNIX) + name);
  size = sizeof(sa_family_t) + name.size();
  return std::nullopt;
}

std::optional<Outcome> UnixNames::translate_header(const Call& call) {
  // It begins with the address of the name, and its size.
  auto header =
      read_value<std::array<RegisterValue, sizeof(msghdr) / sizeof(RegisterValue)>>(call.thread.id, call.argument(1));
  if (header[0] == 0) return std::nullopt;
  if (auto failed = translate(call, 2, header[0], header[1])) return failed;
  call.argument(1) = call.machine.clock.lend(1, bytes_of(header));
  return std::nullopt;
}

std::optional<Outcome> UnixNames::tell_name(const Call& call) {
  sockaddr_storage address{};
  socklen_t size = sizeof address;
  if (syscall(call.which(), file_of(call).file.get(), &address, &size) != 0) return Answer{-errno};
  const std::string real = bytes_of(address).substr(0, size).substr(sizeof(sa_family_t));
  const std::string shown = real.starts_with(prefix_) ? real.substr(prefix_.size()) : view_.shown(real);
  Buffer{call.argument(1), call.argument(2)}.fill(call.thread.id, bytes_of(address.ss_family) + shown);
  return Answer{};
}

}  // namespace tools::program
