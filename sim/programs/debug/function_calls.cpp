#include "sim/programs/debug/function_calls.hpp"

#include <linux/futex.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>

#include "sim/kernel/tracee/elf_file.hpp"
#include "sim/programs/computer/end_report.hpp"

namespace tools::program {

FunctionCalls::FunctionCalls(pid_t thread, Address stack)
    : thread_{thread}, saved_{read_registers(thread)}, base_{saved_} {
  base_.orig_rax = ~0ULL;  // skips the system call at which it stands
  base_.rsp = stack;
  push("");  // passes the red zone, and aligns the stack
}

Address FunctionCalls::push(const std::string& text) {
  base_.rsp = push_text(thread_, base_, text);
  return base_.rsp;
}

// The function returns to address 0, which stops the thread.
std::optional<std::uint64_t> FunctionCalls::call(std::string_view name, const std::array<std::uint64_t, 3>& arguments) {
  constexpr int kMostStops = 10'000;
  Registers registers = base_;
  registers.rip = find_symbol(thread_, name);
  registers.rsp -= sizeof(Address);
  std::tie(registers.rdi, registers.rsi, registers.rdx) = std::tuple_cat(arguments);
  if (registers.rip == 0 || !write_value(thread_, registers.rsp, Address{0})) return std::nullopt;
  write_registers(thread_, registers);
  for (int stops = 0, status = 0; stops < kMostStops; ++stops) {
    if (ptrace(PTRACE_CONT, thread_, nullptr, nullptr) != 0 || !wait_for_stop(thread_, &status)) break;
    registers = read_registers(thread_);
    if (registers.rip == 0) return registers.rax;
    const bool goes_on =
        status >> 16 == PTRACE_EVENT_SECCOMP ? on_system_call(registers) : !is_crash_signal(WSTOPSIG(status));
    if (!goes_on) break;
  }
  return std::nullopt;
}

bool FunctionCalls::on_system_call(Registers registers) {
  constexpr std::array<RegisterValue, 7> kHarmless{SYS_mmap,    SYS_munmap, SYS_mremap,       SYS_mprotect,
                                                   SYS_madvise, SYS_brk,    SYS_clock_gettime};
  constexpr std::size_t kMostBytes = 1 << 20;
  if (registers.orig_rax == SYS_futex) return (static_cast<int>(registers.rsi) & FUTEX_CMD_MASK) == FUTEX_WAKE;
  if (std::ranges::count(kHarmless, registers.orig_rax) > 0) return true;
  registers.rax = static_cast<RegisterValue>(-ENOSYS);
  if (registers.orig_rax == SYS_write) {
    std::string text(std::min<std::size_t>(registers.rdx, kMostBytes), '\0');
    read_memory(thread_, registers.rsi, text.data(), text.size());
    written_ += text;
    registers.rax = text.size();
  }
  registers.orig_rax = ~0ULL;
  write_registers(thread_, registers);
  return true;
}

}  // namespace tools::program
