#include "sim/process/tracee/confinement.hpp"

#include <fcntl.h>
#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cstdint>

#include "sim/process/tracee/descriptor.hpp"

namespace tools::program {

rlimit usual_limit(int resource) {
  switch (resource) {
    case RLIMIT_STACK:
      return {8 << 20, RLIM_INFINITY};
    case RLIMIT_CORE:
      return {0, RLIM_INFINITY};
    case RLIMIT_NOFILE:
      return {16'384, 16'384};
    case RLIMIT_NICE:
    case RLIMIT_RTPRIO:
      return {0, 0};
    default:
      return {RLIM_INFINITY, RLIM_INFINITY};
  }
}

void enforce_limit(pid_t process, int resource, rlim_t value) {
  if (resource == RLIMIT_CORE) value = 0;
  const bool counts_real_use = resource == RLIMIT_CPU || resource == RLIMIT_NPROC || resource == RLIMIT_SIGPENDING;
  rlimit real{};
  syscall(SYS_prlimit64, process, resource, nullptr, &real);
  real.rlim_cur = counts_real_use ? real.rlim_max : std::min(value, real.rlim_max);
  syscall(SYS_prlimit64, process, resource, &real, nullptr);
}

void drop_capabilities() {
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, 2> sets{};
  syscall(SYS_capget, &header, sets.data());
  const std::uint32_t kept = sets[0].permitted & (1U << CAP_DAC_OVERRIDE | 1U << CAP_DAC_READ_SEARCH);
  // If exec could give one back, the kernel would randomise addresses again.
  for (unsigned one = 0; prctl(PR_CAPBSET_READ, one) >= 0; ++one)
    if ((std::uint64_t{kept} >> one & 1) == 0 && prctl(PR_CAPBSET_DROP, one) != 0) return;
  sets = {{{kept, kept, 0}}};
  syscall(SYS_capset, &header, sets.data());
}

// The numbers are those of <linux/landlock.h>, which older systems lack.
void restrict_writes(const std::vector<std::string>& directories) {
  constexpr long kCreateRuleset = 444, kAddRule = 445, kRestrictSelf = 446, kVersion = 1, kPathBeneath = 1;
  constexpr std::uint64_t kWriteFile = 1 << 1, kChangeNames = 0x3ff0, kTruncate = 1 << 14;
  const long version = syscall(kCreateRuleset, nullptr, 0, kVersion);
  if (version < 2) return;  // the first forbids to move a file to another directory
  const std::uint64_t contents = kWriteFile | (version > 2 ? kTruncate : 0), all = contents | kChangeNames;
  const Descriptor rules{static_cast<int>(syscall(kCreateRuleset, &all, sizeof all, 0))};
  const auto allow = [&](const char* path, std::uint64_t rights) {
    const Descriptor file{open(path, O_PATH | O_CLOEXEC)};
    const std::array<std::uint64_t, 2> rule{rights, static_cast<std::uint64_t>(file.get())};
    syscall(kAddRule, rules.get(), kPathBeneath, rule.data(), 0);
  };
  for (const std::string& directory : directories) allow(directory.c_str(), all);
  for (const char* device : {"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom"})
    allow(device, contents);
  syscall(kRestrictSelf, rules.get(), 0);
}

}  // namespace tools::program
