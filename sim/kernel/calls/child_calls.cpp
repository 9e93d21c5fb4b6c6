// Waiting for a child to end, stop or continue.
#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/state/signal_sending.hpp"

namespace tools::program {
namespace {

constexpr int kWaitForPidfd = 3;  // P_PIDFD, which glibc 2.34 does not declare

bool is_child(const Call& call, const Process& process, const ChildWait& wait) {
  if (process.ended && (wait.options & WEXITED) == 0) return false;
  return process.parent == &call.process() && (wait.id == -1 || process.is_meant_by(wait.id));
}

bool has_child(const Call& call, const ChildWait& wait) {
  return std::ranges::any_of(call.machine.threads.processes(),
                             [&](const Process* one) { return is_child(call, *one, wait); });
}

Process* changed_child(const Call& call, const ChildWait& wait) {
  for (Process* const one : call.machine.threads.processes()) {
    const bool has_news = one->news != 0 && (wait.options & (one->stopped ? WSTOPPED : WCONTINUED)) != 0;
    if (is_child(call, *one, wait) && (one->ended || has_news)) return one;
  }
  return nullptr;
}

// No child has changed yet.
Outcome wait_for_end(const Call& call, const ChildWait& wanted, bool blocks = true) {
  if (!has_child(call, wanted)) return Answer{-ECHILD};
  Wait wait{.what = wanted, .when_ready = Resume::handle_again};
  if ((wanted.options & WNOHANG) != 0) return end_in_vain(call, std::move(wait));
  wait.answer = -EAGAIN;
  return blocks ? wait : end_in_vain(call, wait);
}

int status_of(const Process& child) {
  return child.ended ? child.status : child.news;
}

// The real kernel has to forget an ended child too.
Outcome collect(const Call& call, Process& child, long result) {
  child.news = 0;
  if (!child.ended) return Answer{result};
  call.change_to(SYS_wait4, {static_cast<RegisterValue>(child.id), 0, __WALL | WNOHANG});
  make_now(call);
  call.process().used_by_children = call.process().used_by_children + child.used + child.used_by_children;
  call.machine.threads.forget(child);
  return CallMade{result};
}

// The first two arguments of waitid(), as the first of wait4().
std::variant<pid_t, Answer> wanted_by_kind(const Call& call) {
  const int kind = call.number(0), id = call.number(1);
  if (kind == P_ALL) return -1;
  if (kind == P_PID && id > 0) return id;
  if (kind == P_PGID && id >= 0) return id == 0 ? -call.process().group : -id;
  if (kind != kWaitForPidfd || id < 0) return Answer{-EINVAL};
  const SharedFile file = file_at(call, id);
  if (const Process* const process = process_of(call, *file)) return process->shown_id;
  return Answer{file->file ? -ECHILD : -EBADF};
}

}  // namespace

Outcome wait_for_process(const Call& call) {
  const ChildWait wanted{call.number(0) == 0 ? -call.process().group : call.number(0), call.number(2) | WEXITED};
  if ((call.number(2) & (WNOWAIT | WEXITED)) != 0) return Answer{-EINVAL};
  Process* const child = changed_child(call, wanted);
  if (child == nullptr) return wait_for_end(call, wanted);
  if (call.argument(1) != 0) answer_with(call, 1, status_of(*child));
  if (call.argument(3) != 0) answer_with(call, 3, usage_of(child->used + child->used_by_children));
  return collect(call, *child, child->shown_id);
}

Outcome wait_by_kind(const Call& call) {
  if ((call.number(3) & (WEXITED | WSTOPPED | WCONTINUED)) == 0) return Answer{-EINVAL};
  const auto id = wanted_by_kind(call);
  if (const auto* const failed = std::get_if<Answer>(&id)) return *failed;
  const ChildWait wanted{std::get<pid_t>(id), call.number(3)};
  Process* const child = changed_child(call, wanted);
  answer_with(call, 2, child != nullptr ? child_signal(call.machine, *child, status_of(*child)) : siginfo_t{});
  const bool blocks =
      call.number(0) != kWaitForPidfd || (fcntl(file_at(call, call.number(1))->file.get(), F_GETFL) & O_NONBLOCK) == 0;
  if (child == nullptr) return wait_for_end(call, wanted, blocks);
  if (call.argument(4) != 0) answer_with(call, 4, usage_of(child->used + child->used_by_children));
  return (wanted.options & WNOWAIT) != 0 ? Answer{} : collect(call, *child, 0);
}

bool has_come(const Call& call, const ChildWait& wait) {
  return changed_child(call, wait) != nullptr || !has_child(call, wait);
}

}  // namespace tools::program
