#include "sim/process/scheduler/waits.hpp"

#include "sim/process/calls/handlers.hpp"
#include "sim/process/disk/disk_layer.hpp"

namespace tools::program {
namespace {

bool has_come(const Call& /*call*/, const VforkWait& wait) {
  return wait.child->replaced || wait.child->ended;
}

// Only its time or another thread ends such a wait.
bool has_come(const Call& /*call*/, const auto& /*wait*/) {
  return false;
}

}  // namespace

bool wait_is_over(const Call& call) {
  return std::visit([&](const auto& what) { return has_come(call, what); }, call.thread.wait->what);
}

void on_wait_timeout(const Call& call) {
  if (const auto* const sync = call.thread.awaits<SyncWait>()) call.layers().disk->end_sync(*sync);
}

void on_wait_signal(const Call& call) {
  const auto* const sleep = call.thread.awaits<SleepWait>();
  if (sleep == nullptr || sleep->left == 0) return;
  write_duration(call.thread.id, sleep->left,
                 std::max(call.thread.wait->until - call.machine.clock.now(), core::Duration{}));
}

}  // namespace tools::program
