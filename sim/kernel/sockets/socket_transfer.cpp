// Moves bytes between a program's memory and its simulated sockets.
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <cerrno>
#include <csignal>

#include "sim/kernel/sockets/control_messages.hpp"
#include "sim/kernel/sockets/socket_call.hpp"
#include "sim/kernel/state/signal_sending.hpp"

namespace tools::program {
namespace {

using For = SocketCall::For;
using Parts = std::vector<MemoryPart>;

// What a call has transferred before it waited counts more than what happens now.
Answer result_of(const SocketCall& on, long otherwise) {
  const auto done = static_cast<long>(std::exchange(on.call.thread.transferred, 0));
  return {done > 0 ? done : otherwise};
}

// --- Receiving.

Outcome receive_stream(const SocketCall& on, const Parts& parts, int flags) {
  std::size_t& done = on.call.thread.transferred;
  const bool peeks = (flags & MSG_PEEK) != 0, wants_all = (flags & MSG_WAITALL) != 0 && on.may_wait(flags);
  for (const std::size_t room = size_of(parts); done < room && (done == 0 || (wants_all && !peeks));) {
    const long there = sim::sockets::Stack::readable(on.socket);
    if (there == -EAGAIN) return on.wait(For::input, flags, EAGAIN);
    if (there <= 0) return result_of(on, there);
    if (peeks && wants_all && std::cmp_less(there, room) && !on.socket.readiness().peer_hung_up) {
      Wait wait = std::get<Wait>(on.wait(For::input, flags, EAGAIN));
      wait.what = RetryWait{"more input"};
      return wait;
    }
    const std::string_view bytes = on.socket.connection->input().substr(0, room - done);
    if ((flags & MSG_TRUNC) == 0 && !scatter(on.call, parts, bytes)) return result_of(on, -EFAULT);
    done += bytes.size();
    if (!peeks) on.stack.consume(on.socket, bytes.size()), on.on_progress();
  }
  return result_of(on, 0);
}

std::vector<ControlMessage> control_of(const SocketCall& on, const sim::sockets::Packet& packet) {
  const bool local = sim::sockets::is_loopback(packet.to.ip);
  std::vector<ControlMessage> all;
  const auto add = [&](int level, int option, int type, const auto& value) {
    if (value_in<int>(on.option(level, option)) != 0) all.push_back({level, type, bytes_of(value)});
  };
  const std::int64_t date = on.call.machine.clock.date().ns;
  add(SOL_SOCKET, SO_TIMESTAMP, SO_TIMESTAMP, timeval{date / 1'000'000'000, date % 1'000'000'000 / 1'000});
  add(SOL_SOCKET, SO_TIMESTAMPNS, SO_TIMESTAMPNS, timespec{date / 1'000'000'000, date % 1'000'000'000});
  add(IPPROTO_IP, IP_PKTINFO, IP_PKTINFO,
      in_pktinfo{local ? 1 : 2, {htonl(local ? packet.to.ip : on.stack.address())}, {htonl(packet.to.ip)}});
  add(IPPROTO_IP, IP_RECVTTL, IP_TTL, int{packet.fields.hop_limit});
  add(IPPROTO_IP, IP_RECVTOS, IP_TOS, packet.fields.traffic_class);
  add(IPPROTO_IPV6, IPV6_RECVPKTINFO, IPV6_PKTINFO,
      in6_pktinfo{value_in<sockaddr_in6>(on.address_bytes(packet.to)).sin6_addr, local ? 1U : 2U});
  add(IPPROTO_IPV6, IPV6_RECVHOPLIMIT, IPV6_HOPLIMIT, int{packet.fields.hop_limit});
  add(IPPROTO_IPV6, IPV6_RECVTCLASS, IPV6_TCLASS, int{packet.fields.traffic_class});
  return all;
}

// `header`: a msghdr, or 0.
void complete_header(const SocketCall& on, Address header, const std::vector<ControlMessage>& messages, int flags) {
  if (header == 0) return;
  const auto given = read_value<msghdr>(on.thread, header);
  const std::string control = write_control(messages, given.msg_controllen, flags);
  write_memory(on.thread, reinterpret_cast<Address>(given.msg_control), control.data(), control.size());
  write_value(on.thread, header + offsetof(msghdr, msg_controllen), control.size());
  write_value(on.thread, header + offsetof(msghdr, msg_flags), flags);
}

Outcome receive(const SocketCall& on, const Parts& parts, int flags, Buffer sender = {}, Address header = 0) {
  if ((flags & MSG_ERRQUEUE) != 0) return Answer{-EAGAIN};
  if ((flags & MSG_OOB) != 0) return Answer{-EINVAL};
  if (on.is_stream() || (on.socket.shut_read && on.socket.datagrams.empty() && on.socket.error == 0)) {
    sender.fill(on.thread, "");
    complete_header(on, header, {}, 0);
    return on.is_stream() ? receive_stream(on, parts, flags) : Answer{on.may_wait(flags) ? 0 : -EAGAIN};
  }
  if (on.socket.error != 0) return Answer{-std::exchange(on.socket.error, 0)};
  if (on.socket.datagrams.empty()) return on.wait(For::input, flags, EAGAIN);
  const sim::sockets::Packet& packet = on.socket.datagrams.front();
  const std::string_view bytes = std::string_view{packet.bytes}.substr(0, size_of(parts));
  if (!scatter(on.call, parts, bytes)) return Answer{-EFAULT};
  sender.fill(on.thread, on.address_bytes(packet.from));
  complete_header(on, header, control_of(on, packet), bytes.size() < packet.bytes.size() ? MSG_TRUNC : 0);
  const Answer size{(flags & MSG_TRUNC) != 0 ? std::ssize(packet.bytes) : std::ssize(bytes)};
  if ((flags & MSG_PEEK) == 0) sim::sockets::Stack::pop_datagram(on.socket), on.on_progress();
  return size;
}

// --- Sending.

// `read` fills a string with the next bytes, or returns false.
Outcome send_stream(const SocketCall& on, std::size_t size, int flags, const auto& read) {
  std::size_t& done = on.call.thread.transferred;
  do {
    std::string bytes(std::min(size - done, on.socket.connection ? on.socket.connection->room() + 1 : 0), '\0');
    if (!read(bytes)) return result_of(on, -EFAULT);
    const long sent = on.stack.write(on.socket, bytes);
    if (sent == -EAGAIN && (done == 0 || on.may_wait(flags))) return on.wait(For::output, flags, EAGAIN);
    if (sent == -EPIPE && done == 0 && (flags & MSG_NOSIGNAL) == 0)
      send_signal(on.call.machine, on.call.process(), signal_from(on.call.machine, on.call.process(), SIGPIPE),
                  &on.call.thread);
    if (sent < 0) return result_of(on, sent);
    done += static_cast<std::size_t>(sent);
    on.on_progress();
  } while (done < size);
  return result_of(on, 0);
}

sim::sockets::IpFields fields_of(const SocketCall& on, std::string_view control) {
  sim::sockets::IpFields fields;
  const auto set = [&](std::uint8_t& field, int level, int option, int type) {
    if (!on.option(level, option).empty()) field = value_in<std::uint8_t>(on.option(level, option));
    for (const ControlMessage& one : read_control(control))
      if (one.level == level && one.type == type) field = value_in<std::uint8_t>(one.data);
  };
  set(fields.hop_limit, IPPROTO_IP, IP_TTL, IP_TTL);
  set(fields.hop_limit, IPPROTO_IPV6, IPV6_UNICAST_HOPS, IPV6_HOPLIMIT);
  set(fields.traffic_class, IPPROTO_IP, IP_TOS, IP_TOS);
  set(fields.traffic_class, IPPROTO_IPV6, IPV6_TCLASS, IPV6_TCLASS);
  return fields;
}

Outcome send(const SocketCall& on, const Parts& parts, int flags, MemoryPart receiver = {},
             std::string_view control = "") {
  if ((flags & (MSG_OOB | MSG_FASTOPEN)) != 0 || (!on.is_stream() && (flags & MSG_MORE) != 0)) {
    on.call.warn(
        "sends with MSG_OOB, MSG_FASTOPEN or (for UDP) MSG_MORE, which are not simulated; send without them, or try "
        "`bellwether live`");
    return Answer{-EOPNOTSUPP};
  }
  if (on.is_stream())
    return send_stream(on, size_of(parts), flags, [&](std::string& bytes) { return gather(on.call, parts, bytes); });
  std::string bytes(std::min(size_of(parts), sim::sockets::Stack::kMostDatagram + 1), '\0');
  if (!gather(on.call, parts, bytes)) return Answer{-EFAULT};
  if (on.bell.netlink) return answer_netlink(on, bytes), Answer{std::ssize(bytes)};
  sim::sockets::Endpoint to = on.socket.peer;
  if (receiver.at != 0 && static_cast<socklen_t>(receiver.size) != 0) {
    if (const long failed = on.read_address(receiver.at, receiver.size, to); failed != 0) return Answer{failed};
  } else if (to.port == 0) {
    return Answer{-EDESTADDRREQ};
  }
  on.on_progress();
  return Answer{on.stack.send_datagram(on.socket, to, std::move(bytes), fields_of(on, control))};
}

Outcome send_file(const SocketCall& on) {
  const Call& call = on.call;
  const Descriptor file = copy_file(call.process(), call.number(1));
  struct stat about {};
  if (!on.is_stream() || fstat(file.get(), &about) != 0 || !S_ISREG(about.st_mode)) return Answer{-EINVAL};
  const Address offset = call.argument(2);
  const off_t from = offset != 0 ? read_value<off_t>(on.thread, offset) : lseek(file.get(), 0, SEEK_CUR);
  if (from < 0) return Answer{-EINVAL};
  const auto left = static_cast<std::size_t>(std::max<off_t>(about.st_size - from, 0));
  after_call(call, [call, offset, from, number = call.number(1)](long sent) {
    if (sent > 0 && offset != 0) write_value(call.thread.id, offset, from + sent);
    if (sent > 0 && offset == 0) lseek(copy_file(call.process(), number).get(), from + sent, SEEK_SET);
  });
  return send_stream(on, std::min<std::size_t>(call.argument(3), left), 0, [&](std::string& bytes) {
    return pread(file.get(), bytes.data(), bytes.size(), from + static_cast<off_t>(call.thread.transferred)) ==
           std::ssize(bytes);
  });
}

// --- Messages with headers.

Outcome transfer_message(const SocketCall& on, For what, Address at, int flags) {
  const auto header = read_value<msghdr>(on.thread, at);
  const Parts parts = read_parts(on.thread, reinterpret_cast<Address>(header.msg_iov), header.msg_iovlen);
  const auto name = reinterpret_cast<Address>(header.msg_name);
  if (what == For::output) return send(on, parts, flags, {name, header.msg_namelen}, control_bytes(on.thread, header));
  return receive(on, parts, flags, {name, at + offsetof(msghdr, msg_namelen)}, at);
}

// Only the first one may wait.
Outcome transfer_messages(const SocketCall& on, For what) {
  const unsigned count = std::min(static_cast<unsigned>(on.call.number(2)), on.is_stream() ? 1U : 1024U);
  unsigned done = 0;
  for (; done < count && (done == 0 || what == For::output || on.socket.readiness().in); ++done) {
    const Address at = on.call.argument(1) + done * sizeof(mmsghdr);
    Outcome outcome = transfer_message(on, what, at, on.call.number(3));
    const auto* answer = std::get_if<Answer>(&outcome);
    if (answer == nullptr || answer->value < 0) return done > 0 ? Answer{done} : std::move(outcome);
    write_value(on.thread, at + offsetof(mmsghdr, msg_len), static_cast<unsigned>(answer->value));
  }
  return Answer{done};
}

}  // namespace

Outcome transfer(const SocketCall& on) {
  const Call& call = on.call;
  switch (call.which()) {
    case SYS_read:
    case SYS_readv:
      return receive(on, memory_of(call), 0);
    case SYS_recvfrom:
      return receive(on, memory_of(call), call.number(3), {call.argument(4), call.argument(5)});
    case SYS_recvmsg:
      return transfer_message(on, For::input, call.argument(1), call.number(2));
    case SYS_recvmmsg:
      return transfer_messages(on, For::input);
    case SYS_write:
    case SYS_writev:
      return send(on, memory_of(call), 0);
    case SYS_sendto:
      return send(on, memory_of(call), call.number(3), {call.argument(4), call.argument(5)});
    case SYS_sendmsg:
      return transfer_message(on, For::output, call.argument(1), call.number(2));
    case SYS_sendmmsg:
      return transfer_messages(on, For::output);
    case SYS_sendfile:
      return send_file(on);
    default:
      return Answer{-EINVAL};
  }
}

}  // namespace tools::program
