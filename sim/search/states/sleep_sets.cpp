#include "sim/search/states/sleep_sets.hpp"

#include <algorithm>
#include <bit>

namespace sim {

SleepSets::SleepSets(std::size_t members) {
  for (core::Member node = 0; node < members; ++node) {
    for (const core::Timer timer : kFired) steps_.push_back({.kind = Step::Kind::fire, .node = node, .timer = timer});
    for (core::Member peer = 0; peer < members; ++peer)
      steps_.push_back({.kind = Step::Kind::deliver, .node = node, .peer = peer});
  }
  for (const Step& step : steps_) {
    commute_with_.push_back(0);
    for (std::size_t i = 0; i < steps_.size(); ++i)
      if (commute(step, steps_[i])) commute_with_.back() |= StepSet{1} << i;
  }
}

StepSet SleepSets::set_of(const State& state, const Step& step) const {
  if (steps_.empty() || step.cut != 0) return 0;
  const bool immediate = (state.processes[step.node]->immediate_timers & sim::set_of(step.timer)) != 0;
  const bool may_commute = step.kind == Step::Kind::deliver || (step.kind == Step::Kind::fire && immediate);
  return may_commute ? StepSet{1} << (std::ranges::find(steps_, step) - steps_.begin()) : 0;
}

StepSet SleepSets::still_asleep(StepSet asleep, StepSet step) const {
  return step == 0 ? 0 : asleep & commute_with_[static_cast<std::size_t>(std::countr_zero(step))];
}

}  // namespace sim
