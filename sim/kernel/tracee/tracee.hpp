// A stopped thread of a traced program: its registers, its memory, and system calls made in its name.
#pragma once

#include <sys/types.h>
#include <sys/user.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

namespace tools::program {

using Address = std::uint64_t;  // in the program's memory
using Registers = user_regs_struct;
using RegisterValue = decltype(Registers::rax);

constexpr Address kCallInstruction = 2;  // bytes
// With these a thread makes the call again at which it had stopped.
inline Registers before_call(Registers stopped) {
  stopped.rax = stopped.orig_rax;
  stopped.rip -= kCallInstruction;
  return stopped;
}

Registers read_registers(pid_t thread);
void write_registers(pid_t thread, const Registers& registers);

// False if the memory is not there.
bool read_memory(pid_t thread, Address from, void* to, std::size_t size);
bool write_memory(pid_t thread, Address to, const void* from, std::size_t size);

template <class T>
T read_value(pid_t thread, Address from) {  // zeros if it is not there
  T value{};
  if (!read_memory(thread, from, &value, sizeof value)) value = T{};
  return value;
}
template <class T>
bool write_value(pid_t thread, Address to, const T& value) {
  return write_memory(thread, to, &value, sizeof value);
}

template <class T>
std::string bytes_of(const T& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

template <class T>
T value_in(std::string_view bytes) {  // with zeros for what is missing
  T value{};
  bytes.copy(reinterpret_cast<char*>(&value), sizeof value);
  return value;
}

std::string hex_text(std::uint64_t value);  // "0x1f"

std::string read_proc(pid_t thread, const std::string& file);  // in /proc/THREAD
std::string name_of_thread(pid_t thread);

// Up to its 0, or as long as a path can be.
std::string read_text(pid_t thread, Address from);

// Puts a text below the stack of a thread with these registers, for use as an argument.
Address push_text(pid_t thread, const Registers& registers, const std::string& text);
// Changes memory that the program itself cannot write.
void patch_code(pid_t thread, Address at, std::span<const unsigned char> bytes);

// A value that the kernel has given to the program at its start, by its AT_ number; 0 if there is none.
std::uint64_t auxiliary_value(pid_t thread, std::uint64_t kind);

// Waits until it stops. False if it has ended instead.
bool wait_for_stop(pid_t thread, int* status = nullptr);
// From a stop at the begin of a system call, or of exec, to the stop at its end.
bool run_to_call_end(pid_t thread);

void set_trace_options(pid_t thread);

// The result, or -errno. Nothing is restored. REQUIRES: the registers point to a `syscall` instruction.
long inject_call(pid_t thread, Registers registers, long number, const std::array<std::uint64_t, 6>& arguments);

// Lets a thread make system calls that are not its own. All is restored at the end.
class InjectedCalls {
 public:
  explicit InjectedCalls(pid_t thread);
  ~InjectedCalls();
  InjectedCalls(const InjectedCalls&) = delete;
  InjectedCalls& operator=(const InjectedCalls&) = delete;

  // The result, or -errno.
  long call(long number, const std::array<std::uint64_t, 6>& arguments);
  // Puts a text below the thread's stack, for use as an argument.

 private:
  pid_t thread_;
  Registers saved_;
  long code_;  // where the thread stands
};

}  // namespace tools::program
