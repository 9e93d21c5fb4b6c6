#include "sim/kernel/scheduler/waits.hpp"

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/disk/disk_layer.hpp"
#include "sim/kernel/scheduler/spin_loop.hpp"
#include "sim/kernel/sockets/socket_layer.hpp"
#include "sim/kernel/state/signals.hpp"

namespace tools::program {
namespace {

bool has_come(const Call& /*call*/, const VforkWait& wait) {
  return wait.child->replaced || wait.child->ended;
}

bool has_come(const Call& call, const FifoWait& wait) {
  return call.thread.file != nullptr || (wait.was_stopped && !has_deliverable_signal(call.thread.id));
}

bool has_come(const Call& /*call*/, const RetryWait& /*wait*/) {
  return true;
}

bool has_come(const Call& call, const ContinueWait& /*wait*/) {
  return !call.process().stopped;
}

// Only its time or another thread ends such a wait.
bool has_come(const Call& /*call*/, const auto& /*wait*/) {
  return false;
}

struct AwaitedText {
  const Call& call;

  std::string operator()(const TurnWait& /*wait*/) const { return "its turn"; }
  std::string operator()(const SpinWait& /*wait*/) const { return "its turn"; }
  std::string operator()(const IdleWait& /*wait*/) const { return "another thread to end its loop"; }
  std::string operator()(const SleepWait& /*wait*/) const { return "the clock"; }
  std::string operator()(const FutexWait& wait) const { return "the futex " + hex_text(wait.address); }
  std::string operator()(const FileWait& wait) const {
    return (wait.events == POLLIN ? "input from " : "room in ") + file(call.number(0));
  }
  std::string operator()(const PollWait& wait) const {
    if (wait.files.empty()) return "the clock";
    return wait.files.size() == 1 ? file(wait.files.front().fd) : sim::counted(wait.files.size(), "descriptor");
  }
  std::string operator()(const EpollWait& /*wait*/) const { return "events"; }
  std::string operator()(const ChildWait& wait) const {
    return wait.id > 0 ? "child " + std::to_string(wait.id) : "a child";
  }
  std::string operator()(const VforkWait& wait) const {
    return "the exec of child " + std::to_string(wait.child->shown_id);
  }
  std::string operator()(const SignalWait& /*wait*/) const { return "a signal"; }
  std::string operator()(const FifoWait& /*wait*/) const { return "the other end"; }
  std::string operator()(const RetryWait& wait) const {
    return std::string{wait.what} +
           (wait.holder != nullptr ? " of process " + std::to_string(wait.holder->shown_id) : "");
  }
  std::string operator()(const IpcWait& /*wait*/) const {
    return call.thread.row->name.starts_with("sem") ? "a semaphore" : "a message queue";
  }
  std::string operator()(const ContinueWait& /*wait*/) const { return "SIGCONT"; }
  std::string operator()(const SyncWait& /*wait*/) const { return "the disk"; }

  [[nodiscard]] std::string file(int number) const {
    const SharedFile open = file_at(call, number);
    std::string text = std::string{open->object->kind()} + " " + std::to_string(number);
    const Bell* const bell =
        call.layers().sockets != nullptr ? call.layers().sockets->bells().find(open->about) : nullptr;
    if (bell == nullptr) return text;
    return text + (bell->socket.peer.port != 0 ? " to " + text_of(bell->socket.peer)
                                               : " on port " + std::to_string(bell->socket.local.port));
  }
};

}  // namespace

bool wait_is_over(const Call& call) {
  if (call.process().stopped) return false;
  if (const auto* const spin = call.thread.awaits<SpinWait>())
    return spin->calls != call.process().calls || has_deliverable_signal(call.thread.id);
  if (auto* const idle = call.thread.awaits<IdleWait>())
    return has_deliverable_signal(call.thread.id) ||
           (std::exchange(idle->runs, call.machine.runs) != call.machine.runs && !still_idles(call.thread.id, *idle));
  if (std::exchange(call.thread.looked, call.machine.changes) == call.machine.changes) return false;
  return std::visit([&](const auto& what) { return has_come(call, what); }, call.thread.wait->what);
}

void on_wait_timeout(const Call& call) {
  if (const auto* const sync = call.thread.awaits<SyncWait>())
    call.thread.wait->answer = call.layers().disk->end_sync(call, *sync, call.thread.wait->answer);
  if (call.thread.awaits<SpinWait>() == nullptr) return;
  constexpr int kForComputing = 100;  // ms: nothing has changed for which it could spin
  call.thread.patience_ms = kForComputing;
  ++call.thread.interruptions;
}

void on_wait_signal(const Call& call) {
  const auto* const sleep = call.thread.awaits<SleepWait>();
  if (sleep == nullptr || sleep->left == 0) return;
  write_duration(call.thread.id, sleep->left,
                 std::max(call.thread.wait->until - call.machine.clock.now(), core::Duration{}));
}

std::string wait_text(const Call& call) {
  const Wait& wait = *call.thread.wait;
  return "waits for " + std::visit(AwaitedText{call}, wait.what) +
         (wait.until == core::Instant::never() ? "" : ", until " + sim::in_seconds(wait.until));
}

}  // namespace tools::program
