#include "sim/process/kernel/signals.hpp"

#include <csignal>
#include <fstream>
#include <string>

namespace tools::program {
namespace {

constexpr std::uint64_t signal_bit(int signal) {
  return std::uint64_t{1} << (signal - 1);
}

constexpr std::uint64_t kIgnoredByDefault =
    signal_bit(SIGCHLD) | signal_bit(SIGCONT) | signal_bit(SIGURG) | signal_bit(SIGWINCH);

}  // namespace

SignalState read_signals(pid_t thread) {
  SignalState state;
  std::ifstream file("/proc/" + std::to_string(thread) + "/status");
  for (std::string line; std::getline(file, line);) {
    const auto value = [&] { return std::stoull(line.substr(line.find(':') + 1), nullptr, 16); };
    if (line.starts_with("SigPnd:") || line.starts_with("ShdPnd:")) state.pending |= value();
    if (line.starts_with("SigBlk:")) state.blocked = value();
    if (line.starts_with("SigIgn:")) state.ignored = value();
    if (line.starts_with("SigCgt:")) state.ignored |= kIgnoredByDefault & ~value();
  }
  return state;
}

pid_t preferred_thread(const Process& process, int signal) {
  if (signal <= 0 || signal > 64 || process.leader_left) return 0;
  return (read_signals(process.id).blocked & signal_bit(signal)) == 0 ? process.id : 0;
}

}  // namespace tools::program
