#include "sim/process/tracee/call_filter.hpp"

#include <fcntl.h>
#include <linux/audit.h>
#include <linux/seccomp.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstddef>
#include <cstdint>

namespace tools::program {
namespace {

constexpr std::uint16_t kLoad = BPF_LD | BPF_W | BPF_ABS, kReturn = BPF_RET | BPF_K;
constexpr std::uint16_t kIfEqual = BPF_JMP | BPF_JEQ | BPF_K, kIfAnyBit = BPF_JMP | BPF_JSET | BPF_K;

constexpr sock_filter kAllow = {kReturn, 0, 0, SECCOMP_RET_ALLOW}, kStop = {kReturn, 0, 0, SECCOMP_RET_TRACE};

constexpr std::uint32_t argument_offset(std::size_t index) {
  return static_cast<std::uint32_t>(offsetof(seccomp_data, args) + index * sizeof(std::uint64_t));
}

}  // namespace

std::vector<sock_filter> make_call_filter(const std::vector<long>& stop_at, bool for_layers) {
  // Each jump names how many instructions to skip: if it holds, if not.
  std::vector<sock_filter> filter = {
      {kLoad, 0, 0, offsetof(seccomp_data, arch)},
      {kIfEqual, 1, 0, AUDIT_ARCH_X86_64},
      kAllow,
      {kLoad, 0, 0, offsetof(seccomp_data, nr)},
      {kIfEqual, 1, 0, SYS_write},
      {kIfEqual, 0, 4, SYS_writev},
      {kLoad, 0, 0, argument_offset(0)},
      {kIfEqual, 0, 1, STDERR_FILENO},
      for_layers ? kStop : kAllow,
      kStop,
      {kIfEqual, 0, 6, SYS_mmap},
      {kLoad, 0, 0, argument_offset(3)},
      {kIfAnyBit, 3, 0, for_layers ? std::uint32_t{MAP_SHARED} : 0},
      {kLoad, 0, 0, argument_offset(2)},
      {kIfAnyBit, 1, 0, PROT_EXEC},
      kAllow,
      kStop,
      {kIfEqual, 0, 4, SYS_open},
      {kLoad, 0, 0, argument_offset(1)},
      {kIfAnyBit, 1, 0, O_ACCMODE | O_CREAT | O_NOFOLLOW},
      kAllow,
      kStop,
      {kIfEqual, 0, 4, SYS_openat},
      {kLoad, 0, 0, argument_offset(2)},
      {kIfAnyBit, 1, 0, O_ACCMODE | O_CREAT | O_NOFOLLOW},
      kAllow,
      kStop,
  };
  for (const long number : stop_at) {
    filter.push_back({kIfEqual, 0, 1, static_cast<std::uint32_t>(number)});
    filter.push_back(kStop);
  }
  filter.push_back(kAllow);
  return filter;
}

std::vector<sock_filter> make_added_filter(const std::vector<long>& stop_at) {
  auto left = static_cast<std::uint8_t>(stop_at.size());
  std::vector<sock_filter> filter = {{kLoad, 0, 0, offsetof(seccomp_data, arch)},
                                     {kIfEqual, 1, 0, AUDIT_ARCH_X86_64},
                                     kAllow,
                                     {kLoad, 0, 0, offsetof(seccomp_data, nr)}};
  for (const long number : stop_at) filter.push_back({kIfEqual, left--, 0, static_cast<std::uint32_t>(number)});
  filter.insert(filter.end(), {kAllow, kStop});
  return filter;
}

}  // namespace tools::program
