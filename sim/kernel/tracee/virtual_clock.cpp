#include "sim/kernel/tracee/virtual_clock.hpp"

#include <elf.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/shm.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <ctime>
#include <string>
#include <string_view>

#include "sim/kernel/tracee/elf_file.hpp"
#include "sim/kernel/tracee/program_error.hpp"
#include "sim/kernel/tracee/tracee.hpp"

// Runs inside the program, so it must not depend on anything else, nor on the compiler's options (sanitizers).
// Past the limit it makes the real system call, which the host answers when the simulation has caught up.
asm(R"(
  .pushsection .rodata
  .globl bellwether_clock_code, bellwether_clock_gettime, bellwether_gettimeofday, bellwether_time
  .globl bellwether_getcpu, bellwether_getrandom, bellwether_clock_code_end
  .hidden bellwether_clock_code, bellwether_clock_gettime, bellwether_gettimeofday, bellwether_time
  .hidden bellwether_getcpu, bellwether_getrandom, bellwether_clock_code_end
bellwether_clock_code:           # rax = now, r8 = the page; carry: past the limit, or the host may switch threads
  movabsq $0x555500000000, %r8
  cmpq $2, 40(%r8)
  jb 1f
  decq 40(%r8)
  movq (%r8), %rax
  addq 16(%r8), %rax
  cmpq %rax, 8(%r8)
  jb 1f
  movq %rax, (%r8)
1:ret
split_seconds:                   # rax = seconds in rax, rdx = the nanoseconds that are left
  xorl %edx, %edx
  movl $1000000000, %ecx
  divq %rcx
  ret
bellwether_clock_gettime:        # (edi: clock, rsi: timespec*)
  cmpl $11, %edi                 # the host answers for unknown clocks, and those of processor time
  ja 4f
  movl $0x40c, %ecx
  btl %edi, %ecx
  jc 4f
  call bellwether_clock_code
  jb 4f
  movl $0x921, %ecx              # clocks 0, 5, 8 and 11 show the date
  btl %edi, %ecx
  jc 2f
  addq 32(%r8), %rax
  jmp 3f
2:addq 24(%r8), %rax
3:call split_seconds
  movq %rax, (%rsi)
  movq %rdx, 8(%rsi)
  xorl %eax, %eax
  ret
4:movl $228, %eax
  syscall
  ret
bellwether_gettimeofday:         # (rdi: timeval*, rsi: timezone*)
  testq %rdi, %rdi
  jz 5f
  testq %rsi, %rsi
  jnz 5f
  call bellwether_clock_code
  jb 5f
  addq 24(%r8), %rax
  call split_seconds
  movq %rax, (%rdi)
  movl %edx, %eax
  xorl %edx, %edx
  movl $1000, %ecx
  divl %ecx
  movq %rax, 8(%rdi)
  xorl %eax, %eax
  ret
5:movl $96, %eax
  syscall
  ret
bellwether_time:                 # (rdi: time_t*)
  call bellwether_clock_code
  jb 7f
  addq 24(%r8), %rax
  call split_seconds
  testq %rdi, %rdi
  jz 6f
  movq %rax, (%rdi)
6:ret
7:movl $201, %eax
  syscall
  ret
bellwether_getcpu:               # (rdi: unsigned*, rsi: unsigned*): always 0
  xorl %eax, %eax
  testq %rdi, %rdi
  jz 8f
  movl %eax, (%rdi)
8:testq %rsi, %rsi
  jz 9f
  movl %eax, (%rsi)
9:ret
bellwether_getrandom:            # not supported: the caller makes the system call
  movq $-38, %rax
  ret
bellwether_clock_code_end:
  .popsection
)");
extern "C" const char bellwether_clock_code[], bellwether_clock_gettime[], bellwether_gettimeofday[], bellwether_time[],
    bellwether_getcpu[], bellwether_getrandom[], bellwether_clock_code_end[];

namespace tools::program {
namespace {

// Just below where programs are loaded: sanitizers claim most other addresses. The code above knows it.
constexpr Address kPageAddress = 0x555500000000;
constexpr std::size_t kPageSize = 4096;
constexpr std::size_t kAllPages = 8 * kPageSize;  // the clock, its code, and one for each argument of a call

struct ClockFunction {
  std::string_view name;
  const char* code;
};

void jump_to(pid_t thread, Address from, Address to) {
  std::array<unsigned char, 12> jump = {0x48, 0xb8, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xe0};  // mov rax, to; jmp rax
  std::memcpy(jump.data() + 2, &to, sizeof to);
  patch_code(thread, from, jump);
}

// The vDSO is the same in all processes, so its table of names is read from the host's own.
void replace_vdso(pid_t thread, Address vdso) {
  const std::array<ClockFunction, 5> functions = {{{"__vdso_clock_gettime", bellwether_clock_gettime},
                                                   {"__vdso_gettimeofday", bellwether_gettimeofday},
                                                   {"__vdso_time", bellwether_time},
                                                   {"__vdso_getcpu", bellwether_getcpu},
                                                   {"__vdso_getrandom", bellwether_getrandom}}};
  const char* own = reinterpret_cast<const char*>(getauxval(AT_SYSINFO_EHDR));
  if (own == nullptr || vdso == 0) return;
  const auto* head = reinterpret_cast<const Elf64_Ehdr*>(own);
  std::vector<char> image(own, own + head->e_shoff + head->e_shnum * sizeof(Elf64_Shdr));  // these headers end it
  const ElfFile file{image};
  for (const ClockFunction& function : functions)
    if (const Address place = file.symbol(function.name, vdso); place != 0)
      jump_to(thread, place, kPageAddress + kPageSize + static_cast<Address>(function.code - bellwether_clock_code));
}

}  // namespace

VirtualClock::VirtualClock(core::Instant now) : memory_(shmget(IPC_PRIVATE, kAllPages, 0700)) {
  void* const place = shmat(memory_, nullptr, 0);
  shmctl(memory_, IPC_RMID, nullptr);  // it goes with its last user
  if (place == MAP_FAILED) throw ProgramError("there is no memory for the program's clock");
  page_ = static_cast<Page*>(place);
  *page_ = {now.ns, now.ns, kReadCost.ns, kRealtimeStart.ns, kMonotonicStart.ns, INT64_MAX};
  std::memcpy(static_cast<char*>(place) + kPageSize, bellwether_clock_code,
              static_cast<std::size_t>(bellwether_clock_code_end - bellwether_clock_code));
}

VirtualClock::~VirtualClock() {
  munmap(page_, kAllPages);  // ThreadSanitizer misses shmdt(), and would take the next clock here for this one
}

void VirtualClock::begin(core::Instant now, core::Duration ahead) {
  page_->now = std::max(page_->now, now.ns);
  page_->limit = std::max(page_->now, (now + ahead).ns);
}

core::Duration VirtualClock::start_of(int clock) const {
  const bool date =
      clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
  return {date ? page_->realtime_start : page_->monotonic_start};
}

Address VirtualClock::lend(int argument, std::string_view bytes) {
  const std::size_t offset = static_cast<std::size_t>(2 + argument) * kPageSize;
  char* const place = reinterpret_cast<char*>(page_) + offset;
  const std::size_t size = bytes.copy(place, kPageSize);
  if (size < kPageSize) place[size] = '\0';
  return kPageAddress + offset;
}

Address VirtualClock::scratch() {
  return kPageAddress + kPageSize / 4;
}

Address VirtualClock::zeros() {
  return kPageAddress + kPageSize / 2;
}

bool VirtualClock::replace_other(pid_t thread) const {
  return InjectedCalls(thread).call(SYS_shmat, {static_cast<Address>(memory_), kPageAddress, SHM_EXEC | SHM_REMAP}) > 0;
}

bool VirtualClock::install(pid_t thread) const {
  if (InjectedCalls(thread).call(SYS_shmat, {static_cast<Address>(memory_), kPageAddress, SHM_EXEC, 0, 0, 0}) < 0)
    return false;
  replace_vdso(thread, auxiliary_value(thread, AT_SYSINFO_EHDR));
  return true;
}

}  // namespace tools::program
