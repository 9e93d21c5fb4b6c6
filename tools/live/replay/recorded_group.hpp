// The recorded processes of a group on a common timeline that starts with the run.
#pragma once

#include <cstddef>
#include <vector>

#include "tools/live/replay/recorded_faults.hpp"
#include "tools/live/replay/recorded_run.hpp"

namespace tools {

// How a recorded process ended.
enum class RunEnd : std::uint8_t {
  still_running,  // when the group's recordings end
  killed,
  left,     // stopped by itself, because it was asked to leave
  unknown,  // the recording ends before the process
};

struct NodeRun {
  const RecordedRun* recorded = nullptr;
  RunEnd end = RunEnd::still_running;
  bool powered_off = false;  // killed, and no peer was told
};

class RecordedGroup {
 public:
  // `faults`: of the run. If null, a node that stops long before the others counts as killed.
  // REQUIRES: there is a run; all are of one group. Runs and faults outlive this.
  RecordedGroup(const std::vector<RecordedRun>& runs, const RecordedFaults* faults);

  [[nodiscard]] const core::Config& config() const { return *config_; }
  // By member, in the order of time.
  [[nodiscard]] const std::vector<std::vector<NodeRun>>& runs() const { return runs_; }
  [[nodiscard]] core::Instant since_start(core::Instant at) const { return core::Instant{} + (at - origin_); }
  [[nodiscard]] core::Instant begun(const NodeRun& node_run) const;
  [[nodiscard]] core::Instant ended(const NodeRun& node_run) const {
    return node_run.recorded->replayed.inputs == 0 ? begun(node_run) : since_start(node_run.recorded->replayed.ended);
  }
  // Up to this time all recordings are complete.
  [[nodiscard]] core::Instant end() const { return end_; }
  // Whether the link was open; true if the faults are unknown.
  [[nodiscard]] bool open(core::Link link, core::Instant at) const {
    return faults_ == nullptr || faults_->open(link, at);
  }

 private:
  [[nodiscard]] RunEnd end_of(core::Member member, std::size_t place) const;
  [[nodiscard]] bool powered_off(core::Member member, std::size_t place) const;
  [[nodiscard]] bool falls_silent(core::Member member, const NodeRun& node_run) const;

  const core::Config* config_;
  const RecordedFaults* faults_;
  core::Instant origin_, end_;
  std::vector<std::vector<NodeRun>> runs_;
};

}  // namespace tools
