#include "sim/kernel/scheduler/call_log.hpp"

#include <fcntl.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

#include <cstring>
#include <iomanip>
#include <sstream>

#include "sim/kernel/scheduler/waits.hpp"
#include "sim/kernel/table/call_table.hpp"

namespace tools::program {
namespace {

std::string in_quotes(std::string_view bytes) {
  std::ostringstream text;
  for (const char one : bytes) {
    if (one == '"' || one == '\\' || one == '\n')
      text << '\\' << (one == '\n' ? 'n' : one);
    else if (one >= ' ' && one <= '~')
      text << one;
    else
      text << "\\x" << std::hex << std::setw(2) << std::setfill('0') << (one & 0xff);
  }
  return '"' + text.str() + '"';
}

std::string signal_name(int signal) {
  const char* const name = sigabbrev_np(signal);
  return name != nullptr && signal != 0 ? "SIG" + std::string{name} : std::to_string(signal);
}

// `next`: the argument after it.
std::string argument_text(pid_t thread, Role role, std::uint64_t value, std::uint64_t next) {
  constexpr std::uint64_t kMostBytes = 48;
  const auto number = static_cast<int>(value);
  if (value != 0 && (role >= Role::path || role == Role::text)) return in_quotes(read_text(thread, value));
  switch (role) {
    case Role::bytes: {
      std::string bytes(std::min(next, kMostBytes), '\0');
      if (!read_memory(thread, value, bytes.data(), bytes.size())) return hex_text(value);
      return in_quotes(bytes) + (next > kMostBytes ? "..." : "");
    }
    case Role::signal:
      return signal_name(number);
    case Role::size:
      return std::to_string(static_cast<long>(value));
    case Role::directory:
      return number == AT_FDCWD ? "AT_FDCWD" : std::to_string(number);
    case Role::pointer:
    case Role::status:
      return hex_text(value);
    case Role::flags:
    case Role::open_flags:
    case Role::at_flags:
      return hex_text(static_cast<unsigned>(value));
    default:
      return std::to_string(number);
  }
}

std::string call_text(pid_t thread, const CallRow& row, const std::uint64_t* arguments) {
  std::string text;
  for (int i = 0; i < Roles::kArguments && row.roles[i] != Role::none; ++i)
    text +=
        (i > 0 ? ", " : "") + argument_text(thread, row.roles[i], arguments[i], arguments[(i + 1) % Roles::kArguments]);
  return std::string{row.name} + "(" + text + ")";
}

std::string result_text(long result) {
  if (result >= 0 || result < -4095)
    return result > UINT32_MAX ? hex_text(static_cast<Address>(result)) : std::to_string(result);
  const char* const name = strerrorname_np(static_cast<int>(-result));
  return name != nullptr ? name : "interrupted";
}

}  // namespace

void CallLog::print(const Call& call, const std::string& text) {
  const std::int64_t us = call.machine.clock.now().ns / 1'000;
  std::ostringstream line;
  line << us / 1'000'000 << '.' << std::setw(6) << std::setfill('0') << us % 1'000'000 << ' ' << call.thread.name()
       << ' ' << text;
  print_(line.str());
}

void CallLog::on_resume(const Call& call) {
  __ptrace_syscall_info stop{};
  ptrace(PTRACE_GET_SYSCALL_INFO, call.thread.id, sizeof stop, &stop);
  if (stop.op == PTRACE_SYSCALL_INFO_ENTRY) {
    const CallRow& row = row_of(stop.entry.nr);
    begun_[&call.thread] = {std::string{row.name}, call_text(call.thread.id, row, stop.entry.args)};
    return;
  }
  const auto begun = begun_.find(&call.thread);
  if (stop.op == PTRACE_SYSCALL_INFO_SECCOMP || begun == begun_.end()) return;
  const Registers registers = read_registers(call.thread.id);
  const bool comes_again = registers.rip + kCallInstruction == call.thread.stopped.rip;  // see watch_lookups()
  const auto& [name, text, waits] = begun->second;
  if (!comes_again)
    print(call, (waits ? name + "(...)" : text) + " = " + result_text(static_cast<long>(registers.rax)));
  begun_.erase(begun);
}

void CallLog::on_wait(const Call& call) {
  const auto begun = begun_.find(&call.thread);
  if (begun == begun_.end() || call.thread.awaits<TurnWait>() != nullptr || std::exchange(begun->second.waits, true))
    return;
  print(call, begun->second.text + " " + wait_text(call));
}

void CallLog::on_signal(const Call& call, int signal) {
  print(call, "gets " + signal_name(signal));
}

void CallLog::on_end(const Call& call, int status) {
  begun_.erase(&call.thread);
  print(call, WIFSIGNALED(status) ? "is killed by " + signal_name(WTERMSIG(status))
                                  : "exits with " + std::to_string(WEXITSTATUS(status)));
}

}  // namespace tools::program
