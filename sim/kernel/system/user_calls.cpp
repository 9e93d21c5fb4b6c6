// The ids, limits and priorities of a server's processes.
#include <linux/capability.h>
#include <sched.h>
#include <sys/syscall.h>

#include "sim/kernel/files/descriptors.hpp"
#include "sim/kernel/system/system_layer.hpp"
#include "sim/kernel/tracee/confinement.hpp"

namespace tools::program {
namespace {

// The call's argument has been translated already.
Process& named_process(const Call& call) {
  const Thread* const thread = call.machine.threads.find(call.number(Role::process));
  return thread != nullptr ? *thread->process : call.process();
}

}  // namespace

std::optional<Outcome> user_id(const Call& /*call*/) {
  return Answer{kUserId};
}

std::optional<Outcome> three_ids(const Call& call) {
  for (const int argument : {0, 1, 2}) answer_with(call, argument, kUserId);
  return Answer{};
}

// setuid(), chown() and their relatives: each number is a user or a group.
std::optional<Outcome> keep_ids(const Call& call) {
  if (call.roles()[0] == Role::descriptor && !file_of(call).file) return Answer{-EBADF};
  for (int argument = 0; argument < Roles::kArguments; ++argument) {
    const int id = call.number(argument);
    if (call.roles()[argument] == Role::number && id != -1 && std::cmp_not_equal(id, kUserId)) return forbid(call);
  }
  return Answer{};
}

std::optional<Outcome> list_groups(const Call& call) {
  if (call.number(0) > 0) answer_with(call, 1, kUserId);
  return Answer{1};
}

std::optional<Outcome> read_capabilities(const Call& call) {
  const auto version = read_value<std::uint32_t>(call.thread.id, call.argument(0));
  if (call.argument(1) == 0 || version != _LINUX_CAPABILITY_VERSION_3) return std::nullopt;
  return answer_with(call, 1, std::array<__user_cap_data_struct, 2>{});
}

rlimit limit_of(const Process& process, int resource) {
  const auto changed = process.limits.find(resource);
  return changed != process.limits.end() ? changed->second : usual_limit(resource);
}

// getrlimit(), setrlimit() and prlimit().
std::optional<Outcome> change_limit(const Call& call) {
  Process& process = named_process(call);
  const int resource = call.number(Role::number), first = call.roles().find(Role::pointer);
  if (resource < 0 || resource >= RLIM_NLIMITS) return Answer{-EINVAL};
  const rlimit old = limit_of(process, resource);
  if (call.which() == SYS_getrlimit) return answer_with(call, first, old);
  if (call.argument(first) != 0) {
    const auto wanted = read_value<rlimit>(call.thread.id, call.argument(first));
    if (wanted.rlim_cur > wanted.rlim_max) return Answer{-EINVAL};
    // That on files begins low, since programs size tables and loops by it.
    if (wanted.rlim_max > old.rlim_max && resource != RLIMIT_NOFILE) return forbid(call);
    process.limits[resource] = wanted;
    enforce_limit(process.id, resource, wanted.rlim_cur);
  }
  return call.which() == SYS_prlimit64 && call.argument(3) != 0 ? answer_with(call, 3, old) : Answer{};
}

std::optional<Outcome> get_nice(const Call& call) {
  return Answer{20 - named_process(call).nice};
}

std::optional<Outcome> set_nice(const Call& call) {
  if (call.number(2) < 0) return Answer{-EACCES};
  named_process(call).nice = std::min(call.number(2), 19);
  return Answer{};
}

std::optional<Outcome> set_policy(const Call& call) {
  if (call.number(0) < 0) return Answer{-EINVAL};
  const int policy = call.number(1) & ~SCHED_RESET_ON_FORK;
  return policy == SCHED_FIFO || policy == SCHED_RR ? forbid(call) : Answer{};
}

}  // namespace tools::program
