#include "tools/search/check/worker_threads.hpp"

#include <chrono>
#include <utility>

namespace tools {

WorkerThreads::WorkerThreads(unsigned threads)
    : errors_(threads), barrier_{static_cast<std::ptrdiff_t>(errors_.size())} {
  for (std::size_t worker = 1; worker < errors_.size(); ++worker)
    threads_.emplace_back([this, worker] {
      for (meet(); job_ != nullptr; meet()) do_jobs(worker);
    });
}

WorkerThreads::~WorkerThreads() {
  job_ = nullptr;
  meet();
}

void WorkerThreads::run_job(std::size_t count, const Job& job) {
  job_ = &job, count_ = count, next_ = 0;
  meet();
  do_jobs(0);
  for (std::exception_ptr& error : errors_)
    if (error) std::rethrow_exception(std::exchange(error, nullptr));
}

void WorkerThreads::do_jobs(std::size_t worker) {
  try {
    for (std::size_t index = 0; (index = next_++) < count_;) job_->work(index);
  } catch (...) {
    errors_[worker] = std::current_exception();
  }
  meet();
}

// The others mostly come within a fraction of a millisecond. To fall asleep and be woken would take as long again.
void WorkerThreads::meet() {
  const std::size_t all = (arrivals_++ / errors_.size() + 1) * errors_.size();
  auto arrival = barrier_.arrive();
  const auto until = std::chrono::steady_clock::now() + std::chrono::microseconds(500);
  while (arrivals_ < all && std::chrono::steady_clock::now() < until) std::this_thread::yield();
  barrier_.wait(std::move(arrival));
}

}  // namespace tools
