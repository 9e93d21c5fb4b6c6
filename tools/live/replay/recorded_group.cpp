#include "tools/live/replay/recorded_group.hpp"

#include <algorithm>

namespace tools {
namespace {

using core::Instant;
using core::Member;

// The start of the live run; for a group without a scenario, the first recorded input.
Instant origin_of(const std::vector<RecordedRun>& runs) {
  Instant origin = Instant::never();
  for (const RecordedRun& node_run : runs)
    origin = std::min(
        origin, node_run.initial_state.origin == Instant{} ? node_run.replayed.begun : node_run.initial_state.origin);
  return origin;
}

}  // namespace

RecordedGroup::RecordedGroup(const std::vector<RecordedRun>& runs, const RecordedFaults* faults)
    : config_{&runs.front().initial_state.config},
      faults_{faults},
      origin_{origin_of(runs)},
      runs_(runs.front().initial_state.config.size()) {
  for (const RecordedRun& run : runs) runs_[run.initial_state.self].push_back({&run});
  for (auto& of_one : runs_)
    std::sort(of_one.begin(), of_one.end(), [this](const NodeRun& a, const NodeRun& b) { return begun(a) < begun(b); });
  for (const RecordedRun& run : runs) end_ = std::max(end_, since_start(run.replayed.ended));
  Instant known = end_;
  for (Member member = 0; member < runs_.size(); ++member)
    for (std::size_t place = 0; place < runs_[member].size(); ++place) {
      NodeRun& node_run = runs_[member][place];
      node_run.end = end_of(member, place);
      node_run.powered_off = powered_off(member, place);
      if (node_run.end == RunEnd::unknown) known = std::min(known, ended(node_run));
    }
  end_ = known;
}

// Of a process that was killed before its first input, only the trace has a time.
Instant RecordedGroup::begun(const NodeRun& node_run) const {
  const RecordedRun& run = *node_run.recorded;
  const std::pair process{run.initial_state.self, run.initial_state.incarnation};
  const bool from_trace = run.replayed.inputs == 0 && faults_ != nullptr && faults_->starts.contains(process);
  return from_trace ? faults_->starts.at(process) : since_start(run.replayed.begun);
}

RunEnd RecordedGroup::end_of(Member member, std::size_t place) const {
  const NodeRun& node_run = runs_[member][place];
  const bool last = place + 1 == runs_[member].size();
  if (node_run.recorded->left) return RunEnd::left;
  if (node_run.recorded->replayed.ending == net::Ending::full ||
      node_run.recorded->replayed.ending == net::Ending::damaged)
    return RunEnd::unknown;
  if (!last) return RunEnd::killed;
  if (faults_ == nullptr) return falls_silent(member, node_run) ? RunEnd::killed : RunEnd::still_running;
  const auto crashes = faults_->crashes.find(member);
  if (crashes != faults_->crashes.end() && place < crashes->second) return RunEnd::killed;
  return falls_silent(member, node_run) ? RunEnd::unknown : RunEnd::still_running;
}

// The trace alone does not tell: in recordings of some releases, a `power_off` breaks connections.
bool RecordedGroup::powered_off(Member member, std::size_t place) const {
  if (faults_ == nullptr || !faults_->powered_off.contains({member, place})) return false;
  const Instant from = ended(runs_[member][place]);
  const Instant until = place + 1 < runs_[member].size() ? begun(runs_[member][place + 1]) : Instant::never();
  const auto tells = [&](const RecordedRun::BrokenConnection& broken) {
    return broken.peer == member && from <= since_start(broken.at) && since_start(broken.at) < until;
  };
  for (const auto& of_one : runs_)
    for (const NodeRun& peer : of_one)
      if (std::ranges::any_of(peer.recorded->broken, tells)) return false;
  return true;
}

// The recording ends clearly before the others, though a node that is not paused records something in each heartbeat
// interval.
bool RecordedGroup::falls_silent(Member member, const NodeRun& node_run) const {
  const bool stopped = faults_ != nullptr && faults_->paused_at_end.count(member) != 0;
  const core::Duration slack = config_->timing.heartbeat_interval * 2 + core::Duration::ms(100);
  return !stopped && ended(node_run) + slack < end_;
}

}  // namespace tools
