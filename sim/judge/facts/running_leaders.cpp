#include "sim/judge/facts/running_leaders.hpp"

namespace sim {

void RunningLeaders::on_lead(core::Member node, core::Instant at) {
  if (leading_.insert(node).second && !paused_.contains(node)) running_.emplace(at, node);
}

void RunningLeaders::on_step_down(core::Member node) {
  if (leading_.erase(node) > 0) remove(node);
}

void RunningLeaders::on_crash(core::Member node) {
  on_step_down(node);
  paused_.erase(node);
}

void RunningLeaders::on_pause(core::Member node) {
  paused_.insert(node);
  remove(node);
}

void RunningLeaders::on_resume(core::Member node, core::Instant at) {
  if (paused_.erase(node) > 0 && leading_.contains(node)) running_.emplace(at, node);
}

void RunningLeaders::remove(core::Member node) {
  std::erase_if(running_, [node](const Leader& leader) { return leader.second == node; });
}

}  // namespace sim
