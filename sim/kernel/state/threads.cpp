#include "sim/kernel/state/threads.hpp"

#include <sys/syscall.h>

#include <algorithm>
#include <utility>

#include "sim/kernel/state/program.hpp"

namespace tools::program {
namespace {

Thread* take_first(std::deque<Thread*>& queue) {
  if (queue.empty()) return nullptr;
  Thread* const first = queue.front();
  queue.pop_front();
  return first;
}

}  // namespace

std::string Thread::name() const {
  return process->name + "[" + std::to_string(process->shown_id) +
         (shown_id == process->shown_id ? "" : "/" + std::to_string(shown_id)) + "]";
}

pid_t ThreadTable::new_id() {
  constexpr pid_t kEnd = 32'768, kAfterEnd = 300;  // as by default in Linux
  for (;;) {
    if (next_shown_id_ == kEnd) next_shown_id_ = kAfterEnd;
    const pid_t id = next_shown_id_++;
    const auto uses_it = [id](const Process* one) {
      return one->shown_id == id || one->group == id || one->session == id;
    };
    if (find_shown(id) == nullptr && std::ranges::none_of(processes_, uses_it)) return id;
  }
}

Process& ThreadTable::add_process(pid_t id, Program& program, Process* parent) {
  Process& process = ever_.emplace_back();
  process.id = id;
  process.shown_id = new_id();
  process.group = process.shown_id;
  process.program = &program;
  process.handle = Descriptor(static_cast<int>(syscall(SYS_pidfd_open, id, 0)));
  process.parent = parent;
  if (parent != nullptr) static_cast<Inherited&>(process) = *parent;
  processes_.push_back(&process);
  by_real_id_[id] = &process;
  return process;
}

Process* ThreadTable::find_real_process(pid_t id) const {
  const auto found = by_real_id_.find(id);
  return found == by_real_id_.end() ? nullptr : found->second;
}

pid_t ThreadTable::shown_id_of(pid_t real) const {
  const Process* const process = find_real_process(real);
  return process != nullptr ? process->shown_id : real;
}

Thread& ThreadTable::add_thread(pid_t id, Process& process) {
  Thread& thread = *threads_.emplace_back(std::make_unique<Thread>());
  thread.id = id;
  thread.shown_id = id == process.id ? process.shown_id : new_id();
  ++process.program->threads;
  thread.process = &process;
  ready_.push_back(&thread);
  return thread;
}

void ThreadTable::remove(Thread& thread) {
  --thread.process->program->threads;
  std::erase(waiting_, &thread);
  std::erase(ready_, &thread);
  std::erase(paused_, &thread);
  std::erase_if(threads_, [&](const auto& one) { return one.get() == &thread; });
}

Thread* ThreadTable::find(pid_t id) const {
  const auto found = std::find_if(threads_.begin(), threads_.end(), [&](const auto& one) { return one->id == id; });
  return found == threads_.end() ? nullptr : found->get();
}

Thread* ThreadTable::find_shown(pid_t shown_id) const {
  const auto found =
      std::find_if(threads_.begin(), threads_.end(), [&](const auto& one) { return one->shown_id == shown_id; });
  return found == threads_.end() ? nullptr : found->get();
}

Process* ThreadTable::find_process(pid_t shown_id) const {
  for (const auto& one : processes_)
    if (one->shown_id == shown_id) return one;
  return nullptr;
}

std::size_t ThreadTable::count(const Process& process) const {
  return static_cast<std::size_t>(
      std::count_if(threads_.begin(), threads_.end(), [&](const auto& one) { return one->process == &process; }));
}

void ThreadTable::wait(Thread& thread, Wait wait) {
  thread.wait = std::move(wait);
  thread.answer = 0;
  thread.stops = 0;
  waiting_.push_back(&thread);
}

void ThreadTable::wake(Thread& thread, Resume how, long answer) {
  if (thread.wait) std::erase(waiting_, &thread);
  thread.wait.reset();
  thread.next = how;
  thread.answer = answer;
  thread.stops = 0;
  ready_.push_back(&thread);
}

void ThreadTable::wake_joining() {
  const std::vector<Thread*> waiting = waiting_;
  for (Thread* const one : waiting)
    if (const auto* const futex = one->awaits<FutexWait>();
        futex != nullptr && !one->process->ending && read_value<std::uint32_t>(one->id, futex->address) != futex->value)
      wake(*one, one->wait->when_ready);
}

void ThreadTable::pause(Thread& thread, Resume how) {
  thread.next = how;
  thread.stops = 0;
  paused_.push_back(&thread);
}

Thread* ThreadTable::take_ready(Thread* thread) {
  std::erase(ready_, thread);
  return thread;
}

Thread* ThreadTable::take_paused() {
  return take_first(paused_);
}

Thread* ThreadTable::first_due() const {
  Thread* first = nullptr;
  for (Thread* const one : waiting_)
    if (one->wait->until < (first == nullptr ? core::Instant::never() : first->wait->until)) first = one;
  return first;
}

bool ThreadTable::is_orphaned(pid_t group) const {
  return std::ranges::none_of(processes_,
                              [&](const Process* one) { return one->group == group && !one->ended && one->is_job(); });
}

}  // namespace tools::program
