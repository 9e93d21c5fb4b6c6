// Runs jobs 0, 1, 2, ... in several threads and uses their results in that order, so the outcome does not depend on the
// number of threads.
#pragma once

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <exception>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "tools/base/heap/free_lists.hpp"

namespace tools {

// What to do. An exception from any of these functions ends everything and reaches the caller.
template <class Result>
struct Work {
  std::function<std::optional<Result>(std::size_t)> job;  // in any thread; nullopt: begin no further jobs
  std::function<bool(Result)> use;          // in the caller's thread, in order; false: no more results are needed
  std::function<void()> meanwhile = [] {};  // in the caller's thread, every 100 ms while it waits
};

#ifdef __wasi__  // the engine of the playground has no threads

template <class Result>
bool in_order(std::size_t jobs, unsigned, const Work<Result>& work) {
  for (std::size_t next = 0; next < jobs; ++next) {
    std::optional<Result> result = work.job(next);
    if (!result) return false;
    if (!work.use(std::move(*result))) return true;
    work.meanwhile();
  }
  return true;
}

#else

template <class Result>
class Pool {
 public:
  Pool(std::size_t jobs, unsigned threads, const Work<Result>& work) : jobs_(jobs), work_(work) {
    running_ = threads;
    for (unsigned i = 0; i < threads; ++i) threads_.emplace_back([this] { run(); });
  }
  ~Pool() { begin_no_more(); }
  Pool(const Pool&) = delete;
  Pool& operator=(const Pool&) = delete;

  // True: all needed results were used.
  bool use_results() {
    for (std::size_t next = 0; next < jobs_; ++next) {
      std::optional<Result> result = result_of(next);
      if (!result) return false;
      if (!work_.use(std::move(*result))) return true;
    }
    return true;
  }

 private:
  void run() {
    FreeLists free_lists;
    try {
      while (const std::optional<std::size_t> index = next_job()) {
        std::optional<Result> result = work_.job(*index);
        if (!result) begin_no_more();
        const std::lock_guard lock(mutex_);
        if (result) results_.emplace(*index, std::move(*result));
        changed_.notify_one();
      }
    } catch (...) {
      const std::lock_guard lock(mutex_);
      error_ = std::current_exception();
      next_job_ = jobs_;
    }
    const std::lock_guard lock(mutex_);
    --running_;
    changed_.notify_one();
  }

  std::optional<std::size_t> next_job() {
    const std::lock_guard lock(mutex_);
    if (next_job_ == jobs_) return std::nullopt;
    return next_job_++;
  }

  void begin_no_more() {
    const std::lock_guard lock(mutex_);
    next_job_ = jobs_;
  }

  // Waits for the result of a job. nullopt: there will be none.
  std::optional<Result> result_of(std::size_t index) {
    constexpr std::chrono::milliseconds kPatience{100};
    std::unique_lock lock(mutex_);
    while (!results_.contains(index)) {
      if (error_) std::rethrow_exception(error_);
      if (running_ == 0) return std::nullopt;
      changed_.wait_for(lock, kPatience);
      lock.unlock();
      work_.meanwhile();
      lock.lock();
    }
    return std::move(results_.extract(index).mapped());
  }

  std::size_t jobs_;
  const Work<Result>& work_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::map<std::size_t, Result> results_;
  std::exception_ptr error_;
  std::size_t next_job_ = 0;
  unsigned running_ = 0;
  std::vector<std::jthread> threads_;  // last member: the threads end before what they use is destroyed
};

// False: a job returned nullopt. The results of all jobs before it have been used.
// `threads`: 0 means one for each core.
template <class Result>
bool in_order(std::size_t jobs, unsigned threads, const Work<Result>& work) {
  if (threads == 0) threads = std::max(1U, std::thread::hardware_concurrency());
  return Pool<Result>(jobs, static_cast<unsigned>(std::min<std::size_t>(threads, jobs)), work).use_results();
}

#endif

}  // namespace tools
