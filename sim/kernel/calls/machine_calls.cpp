// Randomness, and what a program learns of the machine.
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <string>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/files/stream_file.hpp"

namespace tools::program {

Outcome draw_random_bytes(const Call& call) {
  std::string bytes(std::min<std::size_t>(call.argument(1), 1 << 20), '\0');
  for (char& one : bytes) one = static_cast<char>(call.program().random.next());
  if (!write_memory(call.thread.id, call.argument(0), bytes.data(), bytes.size())) return Answer{-EFAULT};
  return Answer{static_cast<long>(bytes.size())};
}

// One processor, on any machine: only one thread runs at a time.
Outcome usable_processors(const Call& call) {
  if (call.number(0) < 0) return Answer{-ESRCH};
  if (call.argument(1) < sizeof(std::uint64_t)) return Answer{-EINVAL};
  write_value(call.thread.id, call.argument(2), std::uint64_t{1});
  return Answer{sizeof(std::uint64_t)};
}

Outcome own_processor(const Call& call) {
  for (const Address to : {call.argument(0), call.argument(1)})
    if (to != 0 && !write_value(call.thread.id, to, 0U)) return Answer{-EFAULT};
  return Answer{};
}

Outcome connect_socket(const Call& call) {
  const auto family = read_value<sa_family_t>(call.thread.id, call.argument(1));
  if (family == AF_UNIX) return RealSocket::connect(call);
  if (family == AF_INET || family == AF_INET6)
    call.warn_gravely(
        "connects to the network, which is not simulated: answers come in real time, so this run "
        "is not repeatable");
  return MakeCall{};
}

// Code is loaded. Only the standard library of C++ is known to hold instructions that have to be replaced.
Outcome load_code(const Call& call) {
  const pid_t thread = call.thread.id;
  std::error_code error;
  const std::string link = "/proc/" + std::to_string(thread) + "/fd/" + std::to_string(call.number(4));
  const std::string file = std::filesystem::read_symlink(link, error).filename();
  if (!file.starts_with("libstdc++")) return MakeCall{};
  const std::size_t size = call.argument(1);
  if (!run_to_call_end(thread)) return CallMade{};
  const auto begin = static_cast<std::int64_t>(read_registers(thread).rax);
  const auto at = static_cast<Address>(begin);
  if (begin > 0) call.process().patches.replace(thread, {at, at + size, call.argument(5), "", "", "", link});
  return CallMade{};
}

}  // namespace tools::program
