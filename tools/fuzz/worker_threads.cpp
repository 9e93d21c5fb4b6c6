#include "tools/fuzz/worker_threads.hpp"

#include <algorithm>
#include <utility>

namespace tools {

WorkerThreads::WorkerThreads(unsigned threads)
    : errors_(threads != 0 ? threads : std::max(1U, std::thread::hardware_concurrency())),
      barrier_{static_cast<std::ptrdiff_t>(errors_.size())} {
  for (std::size_t worker = 1; worker < errors_.size(); ++worker)
    threads_.emplace_back([this, worker] {
      for (barrier_.arrive_and_wait(); job_ != nullptr; barrier_.arrive_and_wait()) do_jobs(worker);
    });
}

WorkerThreads::~WorkerThreads() {
  job_ = nullptr;
  barrier_.arrive_and_wait();
}

void WorkerThreads::run(std::size_t count, Job& job) {
  job_ = &job, count_ = count, next_ = 0;
  barrier_.arrive_and_wait();
  do_jobs(0);
  for (std::exception_ptr& error : errors_)
    if (error) std::rethrow_exception(std::exchange(error, nullptr));
}

// A few neighbours at a time: they share much of their memory.
void WorkerThreads::do_jobs(std::size_t worker) {
  constexpr std::size_t kTogether = 4;
  try {
    for (std::size_t first = 0; (first = next_.fetch_add(kTogether)) < count_;)
      for (std::size_t index = first; index < std::min(first + kTogether, count_); ++index) job_->work(worker, index);
  } catch (...) {
    errors_[worker] = std::current_exception();
  }
  barrier_.arrive_and_wait();
}

}  // namespace tools
