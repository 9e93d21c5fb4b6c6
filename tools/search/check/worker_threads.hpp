// Workers that are threads. The calling thread is one of them; the others wait between two calls of run().
#pragma once

#include <atomic>
#include <barrier>
#include <exception>
#include <thread>
#include <vector>

#include "sim/search/states/workers.hpp"

namespace tools {

class WorkerThreads final : public sim::Workers {
 public:
  explicit WorkerThreads(unsigned threads);  // REQUIRES: threads > 0
  ~WorkerThreads() override;

 private:
  // An exception of a job reaches the caller.
  void run_job(std::size_t count, const Job& job) override;
  void do_jobs(std::size_t worker);
  void meet();

  std::vector<std::exception_ptr> errors_;  // by worker
  std::barrier<> barrier_;                  // before and after each run
  std::atomic<std::size_t> arrivals_ = 0;   // at the barrier, so far
  const Job* job_ = nullptr;                // null: the threads shall end
  std::size_t count_ = 0;
  std::atomic<std::size_t> next_ = 0;
  std::vector<std::jthread> threads_;  // last member: the threads end before what they use is destroyed
};

}  // namespace tools
