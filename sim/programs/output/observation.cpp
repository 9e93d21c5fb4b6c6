#include "sim/programs/output/observation.hpp"

namespace sim {

bool Observation::on_line(Member node, const std::string& line, core::Effects& out) {
  const bool observed = observer_.on_line(timeline_.now(), node, line, out);
  if (observed) schedule();
  return observed;
}

void Observation::on_uncounted_time(Duration time) {
  observer_.on_uncounted_time(time);
  schedule();
}

void Observation::on_crash(Member node) {
  observer_.on_crash(timeline_.now(), node);
  schedule();
}

void Observation::on_pause(Member node, bool paused) {
  observer_.on_pause(timeline_.now(), node, paused);
  schedule();
}

void Observation::on_due() {
  if (due_ > timeline_.now()) return;
  core::Effects found;
  observer_.on_timer(timeline_.now(), found);
  record(found);
  schedule();
}

Notes Observation::end() {
  core::Effects found;
  observer_.end(found);
  record(found);
  return observer_.notes();
}

void Observation::schedule() {
  const core::Instant due = observer_.next_timer();
  if (due != due_ && due != core::Instant::never())
    timeline_.push({std::max(due, timeline_.now()), Due::Kind::kernel, 0});
  due_ = due;
}

void Observation::record(const core::Effects& found) {
  for (const core::Record& one : found.facts()) recorder_.on(one);
}

}  // namespace sim
