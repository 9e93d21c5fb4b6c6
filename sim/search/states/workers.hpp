// Runs jobs that do not depend on each other. This one does them one after the other;
// tools/search/check/worker_threads.hpp uses several cores.
#pragma once

#include <cstddef>

namespace sim {

class Workers {
 public:
  virtual ~Workers() = default;

  // Calls `work(index)` for each index below `count`, and returns when all are done.
  template <class Work>
  void run(std::size_t count, const Work& work) {
    struct Adapted final : Job {
      explicit Adapted(const Work& any) : adapted{any} {}
      void work(std::size_t index) const override { adapted(index); }
      const Work& adapted;
    };
    run_job(count, Adapted{work});
  }

 protected:
  struct Job {
    virtual ~Job() = default;
    virtual void work(std::size_t index) const = 0;
  };

 private:
  virtual void run_job(std::size_t count, const Job& job) {
    for (std::size_t index = 0; index < count; ++index) job.work(index);
  }
};

}  // namespace sim
