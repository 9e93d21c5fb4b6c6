// Reads the output of servers by the patterns under `observe`. It makes records for the judge, and itself judges what
// has no record: exclusive states, and leaders without epochs.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/check/rule_account.hpp"
#include "sim/observe/deliveries.hpp"
#include "sim/observe/pattern.hpp"
#include "sim/scenario/servers.hpp"

namespace sim {

class Observer {
 public:
  // Throws BadInput if a pattern is wrong. REQUIRES: the scenario has servers, and outlives this.
  explicit Observer(const Scenario& scenario);

  // Times are true ones, not those of the node's clock.
  void on_line(core::Instant now, Member node, const std::string& line, core::Effects& out);
  void on_crash(core::Instant now, Member node);
  void on_pause(core::Instant now, Member node, bool paused);
  void end(core::Instant now, core::Effects& out);

  // Of the rules that the patterns capture enough for. Whether they have failed is left to the judge.
  [[nodiscard]] std::vector<RuleAccount> accounts() const;
  // Some rule is checked by the patterns.
  [[nodiscard]] bool judges() const;
  // Leaders are known, but neither their epochs nor when they step down.
  [[nodiscard]] bool cannot_judge_leaders() const {
    return leader_.given() && !follower_.given() && !leader_.has_group("epoch");
  }

 private:
  struct Holder {
    core::Instant since;
    std::string line;
  };
  struct State {
    std::string name;
    Pattern from, until;
    std::map<Member, Holder> holders{};
  };
  struct Leader {
    core::Epoch epoch = 0;
    core::Instant runs_since;  // as a leader; never(): it is paused
  };

  void on_leader(core::Instant now, Member node, core::Effects& out);
  void on_follower(core::Instant now, Member node, core::Effects& out);
  void on_state(core::Instant now, Member node, State& state, const std::string& line, core::Effects& out);
  void check_overlap(core::Instant now, Member leader);
  std::optional<std::uint64_t> number_in(const Pattern& pattern, const char* group, Member node,
                                         core::Effects& out) const;
  [[nodiscard]] const std::string& name_of(Member node) const { return scenario_.group.members[node].name; }

  const Scenario& scenario_;
  Pattern leader_, follower_, deliver_;
  std::vector<State> states_;
  ObservedDeliveries deliveries_;
  std::map<Member, Leader> leaders_;
  core::Epoch leaderships_ = 0;
  std::vector<std::pair<Member, core::Details>> overlaps_;
  std::uint64_t lines_ = 0;
};

}  // namespace sim
