#include "sim/process/kernel/threads.hpp"

#include <sys/syscall.h>

#include <algorithm>
#include <utility>

namespace tools::program {
namespace {

Thread* take_first(std::deque<Thread*>& queue) {
  if (queue.empty()) return nullptr;
  Thread* const first = queue.front();
  queue.pop_front();
  return first;
}

}  // namespace

Process& ThreadTable::add_process(pid_t id, Process* parent) {
  auto process = std::make_unique<Process>();
  process->id = id;
  process->shown_id = next_shown_id_++;
  process->handle = Descriptor(static_cast<int>(syscall(SYS_pidfd_open, id, 0)));
  process->parent = parent;
  if (parent != nullptr) process->patches = parent->patches, process->lookups_seen = parent->lookups_seen;
  return *processes_.emplace_back(std::move(process));
}

Thread& ThreadTable::add_thread(pid_t id, Process& process) {
  Thread& thread = *threads_.emplace_back(std::make_unique<Thread>());
  thread.id = id;
  thread.shown_id = id == process.id ? process.shown_id : next_shown_id_++;
  thread.process = &process;
  ready_.push_back(&thread);
  return thread;
}

void ThreadTable::remove(Thread& thread) {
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
    if (one->shown_id == shown_id) return one.get();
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
        futex != nullptr && read_value<std::uint32_t>(one->id, futex->address) != futex->value)
      wake(*one, Resume::answer);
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

}  // namespace tools::program
