#include "sim/kernel/table/call_filter.hpp"

#include <fcntl.h>
#include <sched.h>
#include <seccomp.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <cerrno>
#include <memory>
#include <mutex>

#include "sim/kernel/tracee/program_error.hpp"

namespace tools::program {
namespace {

constexpr std::uint32_t kStop = SCMP_ACT_TRACE(0);

class FilterBuilder {
 public:
  explicit FilterBuilder(std::uint32_t otherwise) : context_{seccomp_init(otherwise), seccomp_release} {
    require(seccomp_attr_set(context_.get(), SCMP_FLTATR_ACT_BADARCH, SCMP_ACT_ERRNO(ENOSYS)) == 0);
  }

  void add(std::uint32_t action, int call, const std::vector<scmp_arg_cmp>& when = {}) {
    require(seccomp_rule_add_array(context_.get(), action, call, static_cast<unsigned>(when.size()), when.data()) == 0);
  }

  [[nodiscard]] std::vector<sock_filter> program() const {
    const Descriptor file{memfd_create("filter", MFD_CLOEXEC)};
    require(seccomp_export_bpf(context_.get(), file.get()) == 0);
    const auto size = static_cast<std::size_t>(lseek(file.get(), 0, SEEK_CUR));
    std::vector<sock_filter> filter(size / sizeof(sock_filter));
    require(pread(file.get(), filter.data(), size, 0) > 0);
    return filter;
  }

 private:
  static void require(bool worked) {
    if (!worked) throw ProgramError("libseccomp cannot make the filter for system calls");
  }

  static inline std::mutex library;  // it has global state
  std::scoped_lock<std::mutex> lock_{library};
  std::unique_ptr<void, decltype(&seccomp_release)> context_;
};

scmp_arg_cmp has_none(int argument, scmp_datum_t flags) {
  return {static_cast<unsigned>(argument), SCMP_CMP_MASKED_EQ, flags, 0};
}

// An untraced child would run in real time, and outlive the run. LeakSanitizer asks for one.
void allow_traced_children(FilterBuilder& filter) {
  filter.add(SCMP_ACT_ALLOW, SYS_clone, {has_none(0, CLONE_UNTRACED)});
  filter.add(SCMP_ACT_ERRNO(EPERM), SYS_clone, {{0, SCMP_CMP_MASKED_EQ, CLONE_UNTRACED, CLONE_UNTRACED}});
}

void allow_for_programs(FilterBuilder& filter, bool debugged) {
  for (const int call : {SYS_write, SYS_writev})
    if (!debugged) filter.add(SCMP_ACT_ALLOW, call, {{0, SCMP_CMP_EQ, STDERR_FILENO, 0}});
  filter.add(SCMP_ACT_ALLOW, SYS_mmap, {has_none(2, PROT_EXEC)});
  for (const CallRow& row : all_calls()) {
    if (!row.has(kLookup)) continue;
    if (const int flags = row.roles.find(Role::open_flags); flags >= 0)
      filter.add(SCMP_ACT_ALLOW, row.number, {has_none(flags, O_ACCMODE | O_CREAT | O_TRUNC | O_NOFOLLOW)});
    else
      filter.add(SCMP_ACT_ALLOW, row.number);
  }
}

template <Scope Within, bool Debugged = false>
std::span<const sock_filter> filter_of() {
  static const std::vector<sock_filter> kFilter = [] {
    FilterBuilder filter{kStop};
    for (const CallRow& row : all_calls())
      if (treatment_of(row, Within) == Treatment::native && row.number != SYS_clone)
        filter.add(SCMP_ACT_ALLOW, row.number);
    allow_traced_children(filter);
    for (const int command : {F_DUPFD, F_GETFD, F_SETFD, F_GETFL, F_DUPFD_CLOEXEC})
      filter.add(SCMP_ACT_ALLOW, SYS_fcntl, {{1, SCMP_CMP_EQ, static_cast<scmp_datum_t>(command), 0}});
    if (Within == Scope::program)
      allow_for_programs(filter, Debugged);
    else
      filter.add(SCMP_ACT_ALLOW, SYS_mmap, {has_none(2, PROT_EXEC), has_none(3, MAP_SHARED)});
    return filter.program();
  }();
  return kFilter;
}

}  // namespace

std::span<const sock_filter> make_call_filter(Scope scope, bool debugged) {
  if (scope == Scope::program) return debugged ? filter_of<Scope::program, true>() : filter_of<Scope::program>();
  return scope == Scope::disk ? filter_of<Scope::disk>() : filter_of<Scope::server>();
}

std::span<const sock_filter> make_added_filter() {
  static const std::vector<sock_filter> kFilter = [] {
    FilterBuilder filter{SCMP_ACT_ALLOW};
    for (const CallRow& row : all_calls())
      if (row.has(kLookup)) filter.add(kStop, row.number);
    return filter.program();
  }();
  return kFilter;
}

}  // namespace tools::program
