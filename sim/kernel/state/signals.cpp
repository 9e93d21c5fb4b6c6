#include "sim/kernel/state/signals.hpp"

#include <sys/ptrace.h>

#include <csignal>
#include <string>

namespace tools::program {
namespace {

constexpr std::uint64_t signal_bit(int signal) {
  return std::uint64_t{1} << (signal - 1);
}

constexpr std::uint64_t kIgnoredByDefault =
    signal_bit(SIGCHLD) | signal_bit(SIGCONT) | signal_bit(SIGURG) | signal_bit(SIGWINCH);

struct Dispositions {
  std::uint64_t ignored, caught;
};

Dispositions read_signals(pid_t thread) {
  const std::string status = read_proc(thread, "status");
  const auto set = [&](std::string_view name) {
    const std::size_t at = status.find(name);
    return at == std::string::npos ? 0 : std::strtoul(status.c_str() + at + name.size(), nullptr, 16);
  };
  const std::uint64_t caught = set("\nSigCgt:");
  return {set("\nSigIgn:") | (kIgnoredByDefault & ~caught), caught};
}

}  // namespace

std::uint64_t pending_signals(pid_t thread) {
  constexpr int kAtOnce = 16;
  std::uint64_t pending = 0;
  std::array<siginfo_t, kAtOnce> queued;
  for (const unsigned queue : {0U, unsigned{PTRACE_PEEKSIGINFO_SHARED}}) {
    long count = kAtOnce;
    for (__ptrace_peeksiginfo_args part{0, queue, kAtOnce}; count == kAtOnce; part.off += kAtOnce) {
      count = ptrace(PTRACE_PEEKSIGINFO, thread, &part, queued.data());
      for (std::size_t i = 0; std::cmp_less(i, count); ++i) pending |= signal_bit(queued[i].si_signo);
    }
  }
  return pending;
}

std::uint64_t blocked_signals(pid_t thread) {
  std::uint64_t blocked = 0;
  ptrace(PTRACE_GETSIGMASK, thread, sizeof blocked, &blocked);
  return blocked;
}

void block_signals(pid_t thread, std::uint64_t blocked) {
  ptrace(PTRACE_SETSIGMASK, thread, sizeof blocked, &blocked);
}

bool has_deliverable_signal(pid_t thread, std::optional<std::uint64_t> blocked) {
  std::uint64_t pending = pending_signals(thread);
  if (pending != 0) pending &= ~(blocked ? *blocked : blocked_signals(thread));
  return pending != 0 && (pending & ~read_signals(thread).ignored) != 0;
}

std::uint64_t caught_signals(pid_t thread) {
  return read_signals(thread).caught;
}

Disposition disposition_of(pid_t thread, int signal) {
  const auto [ignored, caught] = read_signals(thread);
  if ((caught & signal_bit(signal)) != 0) return Disposition::catches;
  if ((ignored & signal_bit(signal)) != 0) return Disposition::ignores;
  return signal == SIGTSTP || signal == SIGTTIN || signal == SIGTTOU ? Disposition::stops : Disposition::ends;
}

pid_t preferred_thread(const Process& process, int signal) {
  if (signal <= 0 || signal > 64 || process.leader_left) return 0;
  return (blocked_signals(process.id) & signal_bit(signal)) == 0 ? process.id : 0;
}

}  // namespace tools::program
