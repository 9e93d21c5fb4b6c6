// Checks `no-recovery`, for programs and servers with clients: when all faults have ended, each type of request that
// was ever served is served again at some node, and the other nodes at least refuse it. Only an outage that lasts to
// the end of the run counts. If the load leaves that open, the checker has questions for the overtime.
#pragma once

#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/facts/outages.hpp"
#include "sim/judge/verdict/findings.hpp"
#include "sim/judge/verdict/undecided.hpp"

namespace sim {

// REQUIRES: everything given outlives it, and processes each record first.
class RecoveryChecker {
 public:
  explicit RecoveryChecker(const GroupFacts& run)
      : scenario_{run.scenario}, connectivity_{run.connectivity}, conditions_{run.conditions} {}

  void on(const core::Record& record);  // `request` or `answer`
  void on_disturbance(const core::Record& record);
  // At the end of the run's time, and again after its overtime.
  void end(core::Instant at, Findings& findings);
  void begin_overtime(core::Instant at);

  [[nodiscard]] Undecided undecided() const;
  // How long a recovery may take.
  [[nodiscard]] Duration limit() const;
  [[nodiscard]] core::Instant last_disturbance() const { return disturbed_; }
  // Its account, and notes on the outages that are no violation.
  void add_to(Judgement& judgement) const;

 private:
  struct Overdue {
    std::string what;  // `no "read" succeeded`
    const Outages::Group* group;
  };

  using OfType = Outages::OfType;

  void note_removals(const core::Record& record);
  void end_trouble_of_network(core::Instant at);
  [[nodiscard]] std::optional<Exemption> exemption() const;
  [[nodiscard]] bool is_overdue(const Outages::Group& group) const;
  [[nodiscard]] bool is_silent_by_design(const OfType& type) const;
  [[nodiscard]] bool must_serve(const std::string& name, const OfType& type, const Outages::AtNode& node) const;
  [[nodiscard]] Questions questions() const;
  [[nodiscard]] std::optional<Overdue> overdue_outage() const;
  [[nodiscard]] std::optional<std::string> allowed_outage() const;
  [[nodiscard]] std::string why_undecided() const;
  [[nodiscard]] bool has_served() const;

  const Scenario& scenario_;
  const Connectivity& connectivity_;
  const Conditions& conditions_;
  Outages outages_;
  Outages in_majority_;               // under any faults that leave the node a quorum; only for a note
  std::optional<Exemption> trouble_;  // the faults in force
  bool has_bad_network_ = false;      // the only trouble is that links are slow or lossy
  BitSet removed_;                    // since their last start
  core::Instant trouble_since_, disturbed_;
  Duration longest_trouble_, longest_jump_;
  bool overtime_ = false;
  bool violated_ = false;
};

}  // namespace sim
