#include "sim/kernel/tracee/tracee.hpp"

#include <sys/ptrace.h>
#include <sys/uio.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstring>
#include <fstream>
#include <sstream>

#include "core/base/text_input.hpp"

namespace tools::program {
namespace {

constexpr std::size_t kWord = sizeof(long);
constexpr Address kRedZone = 128;  // below the stack pointer, in use by the function that runs

void* as_pointer(Address address) {
  return reinterpret_cast<void*>(address);
}

}  // namespace

Registers read_registers(pid_t thread) {
  Registers registers{};
  ptrace(PTRACE_GETREGS, thread, nullptr, &registers);
  return registers;
}

void write_registers(pid_t thread, const Registers& registers) {
  ptrace(PTRACE_SETREGS, thread, nullptr, &registers);
}

bool read_memory(pid_t thread, Address from, void* to, std::size_t size) {
  const iovec here{to, size}, there{as_pointer(from), size};
  return size == 0 || process_vm_readv(thread, &here, 1, &there, 1, 0) == static_cast<ssize_t>(size);
}

bool write_memory(pid_t thread, Address to, const void* from, std::size_t size) {
  const iovec here{const_cast<void*>(from), size}, there{as_pointer(to), size};
  return size == 0 || process_vm_writev(thread, &here, 1, &there, 1, 0) == static_cast<ssize_t>(size);
}

std::string read_text(pid_t thread, Address from) {
  constexpr Address kPage = 4096;  // the next one may not be there
  std::string text;
  while (text.size() < PATH_MAX) {
    std::string part(std::min<Address>(256, kPage - (from + text.size()) % kPage), '\0');
    if (!read_memory(thread, from + text.size(), part.data(), part.size())) break;
    const std::size_t end = part.find('\0');
    text += part.substr(0, end);
    if (end != std::string::npos) break;
  }
  return text;
}

void patch_code(pid_t thread, Address at, std::span<const unsigned char> bytes) {
  for (std::size_t done = 0; done < bytes.size(); done += kWord) {
    long word = ptrace(PTRACE_PEEKTEXT, thread, as_pointer(at + done), nullptr);
    std::memcpy(&word, bytes.data() + done, std::min(kWord, bytes.size() - done));
    ptrace(PTRACE_POKETEXT, thread, as_pointer(at + done), as_pointer(static_cast<Address>(word)));
  }
}

std::uint64_t auxiliary_value(pid_t thread, std::uint64_t kind) {
  std::ifstream file("/proc/" + std::to_string(thread) + "/auxv", std::ios::binary);
  std::array<std::uint64_t, 2> entry{};
  while (file.read(reinterpret_cast<char*>(entry.data()), sizeof entry))
    if (entry[0] == kind) return entry[1];
  return 0;
}

bool wait_for_stop(pid_t thread, int* status) {
  int seen = 0;
  while (waitpid(thread, &seen, __WALL) < 0)
    if (errno != EINTR) return false;
  if (status != nullptr) *status = seen;
  return WIFSTOPPED(seen);
}

bool run_to_call_end(pid_t thread) {
  return ptrace(PTRACE_SYSCALL, thread, nullptr, nullptr) == 0 && wait_for_stop(thread);
}

InjectedCalls::InjectedCalls(pid_t thread)
    : thread_(thread),
      saved_(read_registers(thread)),
      code_(ptrace(PTRACE_PEEKTEXT, thread, as_pointer(saved_.rip), nullptr)) {
  constexpr unsigned char kSystemCall[] = {0x0f, 0x05};
  patch_code(thread, saved_.rip, kSystemCall);
}

InjectedCalls::~InjectedCalls() {
  ptrace(PTRACE_POKETEXT, thread_, as_pointer(saved_.rip), as_pointer(static_cast<Address>(code_)));
  write_registers(thread_, saved_);
}

long InjectedCalls::call(long number, const std::array<std::uint64_t, 6>& arguments) {
  return inject_call(thread_, saved_, number, arguments);
}

long inject_call(pid_t thread, Registers registers, long number, const std::array<std::uint64_t, 6>& arguments) {
  registers.rax = static_cast<Address>(number), registers.orig_rax = ~0ULL;
  registers.rdi = arguments[0], registers.rsi = arguments[1], registers.rdx = arguments[2];
  registers.r10 = arguments[3], registers.r8 = arguments[4], registers.r9 = arguments[5];
  write_registers(thread, registers);
  int status = 0;
  do {  // the filter may stop the call first
    if (ptrace(PTRACE_SINGLESTEP, thread, nullptr, nullptr) != 0 || !wait_for_stop(thread, &status)) return -ESRCH;
  } while (status >> 16 != 0 || WSTOPSIG(status) == SIGSTOP);
  return static_cast<long>(read_registers(thread).rax);
}

void set_trace_options(pid_t thread) {
  constexpr long kOptions = PTRACE_O_EXITKILL | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK |
                            PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXEC | PTRACE_O_TRACESYSGOOD;
  ptrace(PTRACE_SETOPTIONS, thread, nullptr, kOptions);
}

Address push_text(pid_t thread, const Registers& registers, const std::string& text) {
  const Address at = (registers.rsp - kRedZone - text.size() - 1) & ~Address{15};
  write_memory(thread, at, text.c_str(), text.size() + 1);
  return at;
}

std::string hex_text(std::uint64_t value) {
  std::ostringstream text;
  text << std::showbase << std::hex << value;
  return text.str();
}

std::string read_proc(pid_t thread, const std::string& file) {
  return core::read_all(std::ifstream{"/proc/" + std::to_string(thread) + "/" + file});
}

std::string name_of_thread(pid_t thread) {
  const std::string line = read_proc(thread, "comm");
  return line.substr(0, line.find('\n'));
}

}  // namespace tools::program
