// Reads the output of programs and servers by the patterns under `observe`. It makes records for the judge, and itself
// judges what has no record: exclusive states, and leaders without epochs.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/hardware/network/network.hpp"
#include "sim/judge/facts/running_leaders.hpp"
#include "sim/judge/verdict/note.hpp"
#include "sim/judge/verdict/rule_account.hpp"
#include "sim/programs/output/common_lines.hpp"
#include "sim/programs/output/deliveries.hpp"
#include "sim/programs/output/line_rules.hpp"
#include "sim/programs/output/node_numbers.hpp"
#include "sim/programs/output/pattern.hpp"
#include "sim/programs/output/suspicions.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

class Observer {
 public:
  // Throws BadInput if a pattern is wrong. Without a network, it only checks that. REQUIRES: both outlive this.
  explicit Observer(const Scenario& scenario, Network* network = nullptr);

  // Times are true ones, not those of the node's clock.
  // True: the line has said something about the node's role, suspicions, deliveries or states.
  bool on_line(core::Instant now, Member node, const std::string& line, core::Effects& out);
  // Returns the line that an `input` types at the node, with a token in place of {event}.
  std::string on_input(core::Instant now, Member node, const std::string& line, core::Effects& out);
  // When two leaders will have overlapped for too long, unless something changes; never(): none do.
  [[nodiscard]] core::Instant next_timer() const;
  void on_timer(core::Instant now, core::Effects& out);
  // So much real time has passed that the time of a live run leaves out, because the nodes were not ready yet.
  void on_uncounted_time(Duration time);
  void on_crash(core::Instant now, Member node);
  void on_pause(core::Instant now, Member node, bool paused);
  void end(core::Effects& out) const;
  [[nodiscard]] Notes notes() const;

  // Of the rules that the patterns capture enough for. Whether they have failed is left to the judge.
  [[nodiscard]] std::vector<RuleAccount> accounts() const;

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
    std::string line{};
    bool reported = false;  // as the second of two
    bool ousted = false;    // it reached no majority when another node, which did, began to lead
    Duration uncounted{};   // it has led for so much longer than the run's time says
  };

  struct Rivals {
    Member first, second;
    core::Instant since;
  };

  // Leaders are known, but neither their epochs nor when they step down.
  [[nodiscard]] bool cannot_judge_leaders() const {
    return leader_.given() && !knows_followers_ && !leader_.has_group("epoch");
  }
  [[nodiscard]] bool forbids_rivals() const { return scenario_.group.quorum != core::Quorum::none; }
  [[nodiscard]] std::vector<const Pattern*> unmatched_patterns() const;  // of those that must match
  void add_notes_on_leaders(Notes& notes) const;
  Member leader_named_by(Member node);  // in the line that `leader` has matched
  void on_leader(core::Instant now, Member node, const std::string& line, core::Effects& out);
  [[nodiscard]] bool reaches_majority(Member node) const;  // by its links, now
  void oust_leaders_for(Member successor);
  void on_follower(core::Instant now, Member node, core::Effects& out);
  bool on_state(core::Instant now, Member node, State& state, const std::string& line, core::Effects& out);
  // The oldest running leader, and the next one that was not reported yet.
  [[nodiscard]] std::optional<Rivals> rivals() const;
  [[nodiscard]] std::string advice_on_rivals(Member first, Member second) const;
  std::optional<std::uint64_t> number_in(const Pattern& pattern, const char* group, Member node,
                                         core::Effects& out) const;
  [[nodiscard]] const std::string& name_of(Member node) const { return scenario_.group.members[node].name; }

  const Scenario& scenario_;
  Network* network_;
  Pattern leader_, follower_, deliver_;
  std::vector<State> states_;
  ObservedDeliveries deliveries_;
  LineRules line_rules_;
  NodeNumbers numbers_;
  ObservedSuspicions suspicions_{scenario_, numbers_};
  CommonLines common_lines_;  // while a pattern lacks a match
  bool knows_followers_;
  bool silences_nodes_;           // by a fault; otherwise no line need tell of a suspicion
  std::vector<Member> followed_;  // by node: the leader that it has named last
  std::map<Member, Leader> leaders_;
  std::set<Member> paused_;
  RunningLeaders running_;
  core::Epoch leaderships_ = 0;
  std::string unknown_leader_;        // the first that a line has named
  std::string ambiguous_leader_;      // the last such number
  std::set<Member> named_, claimed_;  // as the leader, by any line and by their own
  std::uint64_t lines_ = 0;
  std::uint64_t plain_inputs_ = 0;  // typed lines that are no events
};

}  // namespace sim
