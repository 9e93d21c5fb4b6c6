// Runs jobs that do not depend on each other. This one does them one after the other; tools/fuzz/worker_threads.hpp
// uses all cores.
#pragma once

#include <cstddef>

namespace sim {

class Workers {
 public:
  struct Job {
    virtual ~Job() = default;
    virtual void work(std::size_t worker, std::size_t index) = 0;
  };

  virtual ~Workers() = default;

  [[nodiscard]] virtual std::size_t size() const { return 1; }
  // Does the job for each index below `count`, and returns when all are done. A worker has one index at a time.
  virtual void run(std::size_t count, Job& job) {
    for (std::size_t index = 0; index < count; ++index) job.work(0, index);
  }
};

}  // namespace sim
