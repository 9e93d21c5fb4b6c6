#include "sim/kernel/sockets/unix_names.hpp"

#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/un.h>

#include <cerrno>

#include "core/base/digest.hpp"
#include "sim/kernel/sockets/control_messages.hpp"
#include "sim/kernel/system/socket_paths.hpp"

namespace tools::program {
namespace {

bool has_credentials(const ControlMessage& message) {
  return message.level == SOL_SOCKET && message.type == SCM_CREDENTIALS && message.data.size() == sizeof(ucred);
}

ucred shown_credentials(const Call& call, ucred real) {
  return real.pid == 0 ? real : ucred{call.machine.threads.shown_id_of(real.pid), kUserId, kUserId};
}

void show_credentials(const Call& call, const msghdr& header) {
  for (const ControlMessage& one : read_control(control_bytes(call.thread.id, header)))
    if (has_credentials(one))
      write_value(call.thread.id, reinterpret_cast<Address>(header.msg_control) + one.offset,
                  shown_credentials(call, value_in<ucred>(one.data)));
}

}  // namespace

std::string UnixNames::real_abstract(const std::string& name) const {
  core::Hasher hasher;
  hasher.word(view_.unique());
  hasher.text(name);
  return '\0' + hasher.digest().hex();
}

std::optional<Outcome> UnixNames::translate(const Call& call, int argument, RegisterValue& at, RegisterValue& size) {
  const auto given_size = static_cast<socklen_t>(size);
  if (at == 0 || given_size < sizeof(sa_family_t) || given_size > sizeof(sockaddr_un)) return std::nullopt;
  std::string name(given_size - sizeof(sa_family_t), '\0'), real;
  const bool binds = call.which() == SYS_bind;
  if (read_value<sa_family_t>(call.thread.id, at) != AF_UNIX || (name.empty() && !binds) ||
      !read_memory(call.thread.id, at + sizeof(sa_family_t), name.data(), name.size()))
    return std::nullopt;
  if (name.empty()) name = '\0' + hex_text(0x10000 + bound_.size()).substr(2);  // the kernel would draw one
  if (name[0] == '\0') {
    real = real_abstract(name);
  } else {
    name.resize(std::min(name.find('\0'), name.size()));
    const FoundPath found = find_socket(call, name);
    if (found.failed != 0) return Answer{found.failed};
    if (!view_.is_own(found.entry.real)) return Answer{-ENOENT};
    if (found.for_kernel.empty()) return std::nullopt;
    real = found.for_kernel + '\0';
    name += '\0';
  }
  if (binds) bound_[real] = name;
  at = call.machine.clock.lend(argument, bytes_of<sa_family_t>(AF_UNIX) + real);
  size = sizeof(sa_family_t) + real.size();
  return std::nullopt;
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

std::optional<Outcome> UnixNames::translate_header(const Call& call) {
  const auto given =
      read_value<std::array<RegisterValue, sizeof(msghdr) / sizeof(RegisterValue)>>(call.thread.id, call.argument(1));
  auto header = given;
  [[maybe_unused]] auto& [name, name_size, parts, count, control, control_size, flags] = header;
  if (auto failed = translate(call, 2, name, name_size)) return failed;
  std::string bytes = control_bytes(call.thread.id, value_in<msghdr>(bytes_of(header)));
  for (const ControlMessage& one : read_control(bytes)) {
    if (!has_credentials(one)) continue;
    if (one.data != bytes_of(ucred{call.process().shown_id, kUserId, kUserId})) return Answer{-EPERM};
    bytes.replace(one.offset, sizeof(ucred), bytes_of(ucred{call.process().id, getuid(), getgid()}));
    control = call.machine.clock.lend(3, bytes);
  }
  if (header != given) call.lend(1, bytes_of(header));
  return std::nullopt;
}

std::string UnixNames::shown_address(const std::string& real) const {
  const auto found = bound_.find(real.substr(std::min(real.size(), sizeof(sa_family_t))));
  return found == bound_.end() ? real : bytes_of<sa_family_t>(AF_UNIX) + found->second;
}

std::optional<Outcome> UnixNames::tell_name(const Call& call) {
  sockaddr_storage address{};
  socklen_t size = sizeof address;
  if (syscall(call.which(), file_of(call).file.get(), &address, &size) != 0) return Answer{-errno};
  Buffer{call.argument(1), call.argument(2)}.fill(call.thread.id, shown_address(bytes_of(address).substr(0, size)));
  return Answer{};
}

void UnixNames::show_sender(pid_t thread, Buffer sender, socklen_t room) const {
  constexpr std::size_t kFamily = sizeof(sa_family_t);
  if (sender.at == 0 || room <= kFamily) return;
  const std::size_t size = read_value<socklen_t>(thread, sender.size_at);
  if (size <= kFamily || size > sizeof(sockaddr_storage)) return;
  std::string real(std::min<std::size_t>(size, room) - kFamily, '\0');  // it may be cut off
  read_memory(thread, sender.at + kFamily, real.data(), real.size());
  for (auto one = bound_.lower_bound(real); one != bound_.end() && one->first.starts_with(real); ++one) {
    if (kFamily + one->first.size() != size) continue;
    write_memory(thread, sender.at + kFamily, std::string(real.size(), '\0').data(), real.size());
    write_value(thread, sender.size_at, room);
    return sender.fill(thread, bytes_of<sa_family_t>(AF_UNIX) + one->second);
  }
}

// accept(), recvfrom(), recvmsg() and recvmmsg().
std::optional<Outcome> UnixNames::tell_sender(const Call& call) {
  const pid_t id = call.thread.id;
  const bool many = call.which() == SYS_recvmmsg;
  if (!many && call.which() != SYS_recvmsg) {
    const int argument = call.which() == SYS_recvfrom ? 4 : 1;
    const Buffer sender{call.argument(argument), call.argument(argument + 1)};
    if (sender.at != 0 && !bound_.empty())
      after_call(call, [this, id, sender, room = read_value<socklen_t>(id, sender.size_at)](long result) {
        if (result >= 0) show_sender(id, sender, room);
      });
    return std::nullopt;
  }
  std::vector<mmsghdr> given(many ? std::min<unsigned>(static_cast<unsigned>(call.number(2)), UIO_MAXIOV) : 1);
  read_memory(id, call.argument(1), given.data(), many ? given.size() * sizeof(mmsghdr) : sizeof(msghdr));
  const auto asks = [](const mmsghdr& one) {
    return one.msg_hdr.msg_name != nullptr || one.msg_hdr.msg_controllen > 0;
  };
  if (std::ranges::none_of(given, asks)) return std::nullopt;
  after_call(call, [this, call, id, many, given](long result) {
    const long count = many || result < 0 ? std::min(result, std::ssize(given)) : 1;
    for (std::size_t i = 0; std::cmp_less(i, count); ++i) {
      const Address at = call.argument(1) + i * sizeof(mmsghdr);
      const auto header = read_value<msghdr>(id, at);
      show_credentials(call, header);
      show_sender(id, {reinterpret_cast<Address>(header.msg_name), at + offsetof(msghdr, msg_namelen)},
                  given[i].msg_hdr.msg_namelen);
    }
  });
  return std::nullopt;
}

std::optional<Outcome> UnixNames::tell_peer(const Call& call) {
  if (call.number(1) != SOL_SOCKET || (call.number(2) != SO_PEERCRED && call.number(2) != SO_PEERGROUPS))
    return std::nullopt;
  ucred real{};
  socklen_t size = sizeof real;
  getsockopt(file_of(call).file.get(), SOL_SOCKET, SO_PEERCRED, &real, &size);
  const std::string value = call.number(2) == SO_PEERCRED ? bytes_of(shown_credentials(call, real)) : bytes_of(kUserId);
  Buffer{call.argument(3), call.argument(4)}.fill(call.thread.id, value, false);
  return Answer{};
}

}  // namespace tools::program
