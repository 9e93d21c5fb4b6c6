// What each node's failure detector expected of its peers, for the plot of phi. A trace has phi only where a suspicion
// begins, so the messages that a node has received are given to a core::FailureDetector again.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "core/detect/failure_detector.hpp"
#include "core/detect/phi.hpp"
#include "core/json/json.hpp"
#include "sim/hardware/machine/clock.hpp"
#include "sim/judge/facts/run_facts.hpp"

namespace tools {

class DetectorHistory : public core::RecordSink {
 public:
  // REQUIRES: the facts outlive it, know each record first, and are of built-in nodes.
  explicit DetectorHistory(const sim::RunFacts& run);

  void on(const core::Record& record) override;
  void stop() { is_stopped_ = true; }  // later records do not count

  // The field `detectors` of an account: see tools/web/src/report/account.ts.
  [[nodiscard]] Json json() const;

 private:
  // From `at` on, a silence is measured by this.
  struct Change {
    core::Instant at;
    core::Member peer = core::kNobody;
    core::ExpectedSilence expected;
  };

  struct Observer {
    explicit Observer(const core::Config& own) : config{own} {}

    // For the present silence of the peer. `rate`: of the node's clock.
    void note(core::Member peer, double rate, core::Duration tolerance = {});
    void on_start(core::Member self, core::Instant at);
    void on_heartbeat_sent(core::Instant now);
    [[nodiscard]] core::ExpectedSilence first() const;  // before any heartbeat
    [[nodiscard]] Json json() const;

    const core::Config& config;
    std::set<core::Member> refused;  // peers with other settings: only the message that tells these counts
    sim::Clock clock;
    std::optional<core::FailureDetector> detector;  // none: the node has not started, or has a fixed timeout
    core::Instant heartbeat_sent;
    bool has_resumed = false;                 // and has sent no heartbeat since
    std::vector<core::Instant> heard;         // by peer: the true time of its last message
    std::vector<core::ExpectedSilence> told;  // by peer: its last change
    std::vector<Change> changes;
  };

  void on_fault(const core::Record& record);

  const sim::RunFacts& run_;
  std::vector<Observer> nodes_;
  bool is_stopped_ = false;
};

}  // namespace tools
