// Which nodes lead and run, and since when. A paused leader cannot step down, so it counts only from when it resumes.
// The rule `two-leaders` and the expectation `two_leaders_at_most` both go by this.
#pragma once

#include <set>
#include <utility>

#include "core/base/time.hpp"
#include "core/group/config.hpp"

namespace sim {

class RunningLeaders {
 public:
  using Leader = std::pair<core::Instant, core::Member>;

  void on_lead(core::Member node, core::Instant at);  // a further epoch changes nothing
  void on_step_down(core::Member node);
  void on_crash(core::Member node);
  void on_pause(core::Member node);
  void on_resume(core::Member node, core::Instant at);

  [[nodiscard]] const std::set<Leader>& all() const { return running_; }  // the oldest first

 private:
  void remove(core::Member node);

  std::set<core::Member> leading_, paused_;
  std::set<Leader> running_;
};

}  // namespace sim
