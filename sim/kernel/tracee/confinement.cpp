#include "sim/kernel/tracee/confinement.hpp"

#include <fcntl.h>
#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cstdint>

#include "sim/kernel/tracee/descriptor.hpp"

namespace tools::program {
namespace {

// The numbers are those of <linux/landlock.h>, which older systems lack.
constexpr long kCreateRuleset = 444, kAddRule = 445, kRestrictSelf = 446, kAskVersion = 1, kPathBeneath = 1;
constexpr std::uint64_t kWriteFile = 1 << 1, kReadFile = 1 << 2, kChangeNames = 0x3ff0, kTruncate = 1 << 14;
constexpr std::uint64_t kScopeOfSignals = 1 << 1;

long landlock_version() {
  return syscall(kCreateRuleset, nullptr, 0, kAskVersion);
}

// Forbids all changes of files, and the `further` rights, outside the `writable` directories.
class Ruleset {
 public:
  Ruleset(const std::vector<std::string>& writable, std::uint64_t further, std::uint64_t scopes) {
    const std::uint64_t contents = kWriteFile | (landlock_version() > 2 ? kTruncate : 0);
    const std::uint64_t all = contents | kChangeNames | further;
    const std::array<std::uint64_t, 3> handled{all, 0, scopes};
    rules_ = Descriptor{static_cast<int>(syscall(kCreateRuleset, handled.data(), sizeof handled, 0))};
    for (const std::string& directory : writable) allow(directory.c_str(), all);
    for (const char* device : {"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom"})
      allow(device, contents);
  }

  void allow(const char* path, std::uint64_t rights) const {
    const Descriptor file{open(path, O_PATH | O_CLOEXEC)};
    const std::array<std::uint64_t, 2> rule{rights, static_cast<std::uint64_t>(file.get())};
    syscall(kAddRule, rules_.get(), kPathBeneath, rule.data(), 0);
  }

  [[nodiscard]] bool enforce() const { return syscall(kRestrictSelf, rules_.get(), 0) == 0; }

 private:
  Descriptor rules_;
};

}  // namespace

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

bool has_landlock() {
  return landlock_version() >= 2;  // the first forbids to move a file to another directory
}

void restrict_writes(const std::vector<std::string>& directories) {
  if (!has_landlock()) return;
  const Ruleset rules{directories, 0, 0};
  static_cast<void>(rules.enforce());
}

bool confine_thread(const std::vector<std::string>& writable, const std::vector<std::string>& readable) {
  const Ruleset rules{writable, kReadFile, landlock_version() >= 6 ? kScopeOfSignals : 0};
  for (const std::string& path : readable) rules.allow(path.c_str(), kReadFile);
  return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && rules.enforce();
}

}  // namespace tools::program
