// The part of `no-recovery` about clients: each type of request that was ever served is served again at some node, and
// the other nodes at least refuse it. Only an outage that lasts to the end of the run counts. If the load leaves that
// open, there are questions for the overtime.
#pragma once

#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/facts/outages.hpp"
#include "sim/judge/verdict/undecided.hpp"

namespace sim {

// REQUIRES: the facts outlive it, and know each record first.
class Service {
 public:
  explicit Service(const GroupFacts& run) : run_{run} {}

  void on(const core::Record& record);  // `request` or `answer`
  void on_disturbance(const core::Record& record);
  // From now on these nodes must serve, whatever faults are left. If there are none, the faults excuse all.
  void demand_of(const BitSet& nodes, core::Instant at);
  void begin_overtime(core::Instant at);

  [[nodiscard]] Questions questions() const;
  // How long requests may fail.
  [[nodiscard]] Duration limit() const;
  // The first outage that is longer, in words; "": there is none.
  [[nodiscard]] std::string outage_beyond(Duration limit) const;
  [[nodiscard]] bool has_served() const;
  [[nodiscard]] const Outages& outages() const { return outages_; }

 private:
  using OfType = Outages::OfType;

  [[nodiscard]] std::optional<Exemption> exemption() const;
  [[nodiscard]] bool lasts_beyond(Duration limit, const Outages::Group& group) const;
  [[nodiscard]] bool is_silent_by_design(const OfType& type) const;
  [[nodiscard]] bool is_refused_by_design(const OfType& type) const;
  [[nodiscard]] bool must_serve(const std::string& name, const OfType& type, const Outages::AtNode& node) const;
  [[nodiscard]] std::string outage_of_node(Duration limit, const std::string& name, const OfType& type,
                                           Member member) const;
  [[nodiscard]] std::string text_of(const std::string& what, const Outages::Group& group) const;

  const GroupFacts& run_;
  Outages outages_;
  std::optional<Exemption> trouble_;  // the faults in force
  BitSet asked_;                      // the nodes whose answers count
  core::Instant trouble_since_;
  Duration longest_trouble_, longest_jump_;
  bool overtime_ = false;
};

// A fault is in force on its disk, or that is too slow for the timers that programs usually have.
bool has_bad_disk(Member node, const Conditions& conditions);

}  // namespace sim
