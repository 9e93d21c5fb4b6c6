// Workers on all cores. The calling thread is one of them; the others wait between two calls of run().
#pragma once

#include <atomic>
#include <barrier>
#include <exception>
#include <thread>
#include <vector>

#include "sim/explore/workers.hpp"

namespace tools {

class WorkerThreads final : public sim::Workers {
 public:
  explicit WorkerThreads(unsigned threads);  // 0: one for each core
  ~WorkerThreads() override;

  [[nodiscard]] std::size_t size() const override { return errors_.size(); }
  // An exception of a job reaches the caller.
  void run(std::size_t count, Job& job) override;

 private:
  void do_jobs(std::size_t worker);

  std::vector<std::exception_ptr> errors_;  // by worker
  std::barrier<> barrier_;                  // before and after each run
  Job* job_ = nullptr;                      // null: the threads shall end
  std::size_t count_ = 0;
  std::atomic<std::size_t> next_ = 0;
  std::vector<std::jthread> threads_;  // last member: the threads end before what they use is destroyed
};

}  // namespace tools
