#include "sim/programs/debug/visible_call.hpp"

#include <sys/socket.h>
#include <sys/syscall.h>

#include "sim/kernel/sockets/socket_layer.hpp"
#include "sim/kernel/state/signal_sending.hpp"
#include "sim/programs/computer/end_report.hpp"

namespace tools::program {
namespace {

VisibleCall made_by(const Call& call, VisibleCall::Kind kind, int number) {
  return {kind, call.process().shown_id, call.thread.shown_id, call.thread.began, call.program().on_terminal, number};
}

// It is the program, or what a start script has run has failed.
bool ends_program(const Call& call) {
  const Process* const first = call.program().first;
  return first == &call.process() || (first == call.process().parent && call.number(0) != 0 && is_shell(*first));
}

// Of sendmmsg(), the first.
std::optional<msghdr> message_header(const Call& call) {
  if (call.which() != SYS_sendmsg && call.which() != SYS_sendmmsg) return std::nullopt;
  return read_value<msghdr>(call.thread.id, call.argument(1));
}

std::string first_bytes(const Call& call, std::size_t most) {
  const std::optional<msghdr> header = message_header(call);
  const std::vector<MemoryPart> parts =
      header ? read_parts(call.thread.id, reinterpret_cast<Address>(header->msg_iov), header->msg_iovlen)
             : memory_of(call);
  std::string bytes;
  for (const MemoryPart& part : parts) {
    std::string piece(std::min(part.size, most - bytes.size()), '\0');
    if (read_memory(call.thread.id, part.at, piece.data(), piece.size())) bytes += piece;
  }
  return bytes;
}

Bell* socket_of(const Call& call) {
  struct stat about {};
  if (call.layers().sockets == nullptr || fstat(copy_file(call.process(), call.number(0)).get(), &about) != 0)
    return nullptr;
  return call.layers().sockets->bells().find(about);
}

VisibleCall sending(const SocketCall& on) {
  constexpr std::size_t kMostBytes = 256;  // more than the record of a packet has
  MemoryPart address{};
  if (on.call.which() == SYS_sendto) address = {on.call.argument(4), on.call.argument(5)};
  if (const auto header = message_header(on.call))
    address = {reinterpret_cast<Address>(header->msg_name), header->msg_namelen};
  sim::sockets::Endpoint to = on.socket.peer;
  if (address.at != 0 && !on.is_stream()) on.read_address(address.at, address.size, to);
  VisibleCall seen = made_by(on.call, VisibleCall::Kind::send, on.call.number(0));
  seen.bytes = first_bytes(on.call, kMostBytes);
  seen.receiver = sim::sockets::text_of(to);
  seen.is_local = sim::sockets::is_loopback(to.ip) || to.ip == on.stack.address();
  return seen;
}

}  // namespace

std::optional<VisibleCall> visible_call(const Call& call) {
  constexpr std::size_t kMostBytes = 1 << 20;
  constexpr std::array<long, 6> kWrites{SYS_write, SYS_writev, SYS_pwrite64, SYS_sendto, SYS_sendmsg, SYS_sendmmsg};
  if (call.which() == SYS_exit_group && ends_program(call))
    return made_by(call, VisibleCall::Kind::exit, call.number(0));
  if (std::ranges::count(kWrites, call.which()) == 0) return std::nullopt;
  if (Bell* const bell = socket_of(call)) return sending({call, call.layers().sockets->stack(), *bell});
  VisibleCall seen = made_by(call, VisibleCall::Kind::write, call.number(0));
  seen.bytes = first_bytes(call, kMostBytes);
  const bool is_data_file = seen.number > STDERR_FILENO && seen.bytes.find('\0') != std::string::npos;
  if (is_data_file) return std::nullopt;
  return seen;
}

std::optional<VisibleCall> visible_signal(const Call& call, int signal) {
  if (is_crash_signal(signal)) return made_by(call, VisibleCall::Kind::crash, signal);
  if (call.program().first != &call.process()) return std::nullopt;
  return made_by(call, VisibleCall::Kind::kill, signal);
}

}  // namespace tools::program
