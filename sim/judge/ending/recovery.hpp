// Checks `no-recovery`, for programs and servers. After the faults, each side with a quorum has one leader whom all
// name, suspects just the absent nodes, has delivered what it owes, and serves its clients. The run goes on until that
// holds.
#pragma once

#include "sim/judge/ending/debts.hpp"
#include "sim/judge/ending/lost_causes.hpp"
#include "sim/judge/ending/service.hpp"
#include "sim/judge/ending/suspects.hpp"
#include "sim/judge/facts/parts.hpp"
#include "sim/judge/verdict/findings.hpp"

namespace sim {

// REQUIRES: the scenario has a test; both arguments outlive it, and know each record first.
class Recovery {
 public:
  Recovery(const GroupFacts& run, const Names& names);

  void on(const core::Record& record);                                  // of a node
  void on_request(const core::Record& record) { service_.on(record); }  // or an answer
  void on_message(const core::Record& record) { suspects_.on_message(record); }
  void on_disturbance(const core::Record& record);

  // `steady`: for how long the nodes must have agreed on their leader, and kept their suspicions.
  void begin_overtime(core::Instant at, Duration steady);
  // From now on the clients ask what is undecided.
  void begin_questions(core::Instant at);
  // The overtime ends, and what is open fails the run. `why`: words that follow "that is still so".
  void give_up(core::Instant at, const std::string& why);
  // A server has ended regularly in overtime, as a script does whose `sleep` is over. That ends the overtime, too.
  void on_regular_end(const core::Record& record);
  // If nobody has ever led, that is told before the pattern for leaders is blamed. Other failures come last, at end().
  [[nodiscard]] std::optional<core::Details> take_missing_leader();
  void end(core::Instant at, Findings& findings);

  [[nodiscard]] bool applies() const;  // the nodes report something that it is about
  [[nodiscard]] const Aftermath& aftermath() const { return aftermath_; }
  [[nodiscard]] const Links& silent_links() const { return division_.silent; }
  [[nodiscard]] bool has_usable_links() const { return links_are_usable(run_.connectivity, run_.conditions); }
  [[nodiscard]] Undecided undecided(core::Instant now) const;
  [[nodiscard]] bool is_over() const;
  void add_to(Judgement& judgement) const;  // its account and notes

 private:
  // The first part of the rule that does not hold.
  struct Open {
    std::string_view part{};
    std::string text{};  // "": all hold
  };

  struct Line {
    core::Instant at;
    std::string text;
  };

  void find_sides(core::Instant at);
  [[nodiscard]] std::string why_no_side() const;
  [[nodiscard]] bool elects() const;
  [[nodiscard]] core::Instant steady_since(const BitSet& side) const;
  [[nodiscard]] Open open_leadership(const BitSet& side, core::Instant now, Duration steady) const;
  [[nodiscard]] Open open_part(core::Instant now, Duration steady) const;
  [[nodiscard]] Open overdue_service() const;
  [[nodiscard]] std::string text_of_failure() const;
  [[nodiscard]] std::string last_lines() const;
  [[nodiscard]] std::string advice() const;
  [[nodiscard]] std::string why_untested(core::Instant end) const;

  const GroupFacts& run_;
  const Scenario& scenario_;
  const bool is_tolerated_;
  Service service_{run_};
  const Names& names_;
  Debts debts_{run_, names_};
  Suspects suspects_{run_};
  LostCauses lost_causes_{run_};

  BitSet present_;                      // the live nodes; those that keep ending by themselves stay in it
  BitSet given_up_;                     // nodes that have ended in overtime, for which a fault may be the cause
  std::vector<core::Instant> changed_;  // by node: when it last led, stepped down or named another leader
  std::vector<Line> last_lines_;        // by node

  // In overtime:
  std::optional<core::Instant> overtime_;  // its begin
  Duration steady_;
  Division division_;
  std::vector<BitSet> sides_;  // that are judged
  Aftermath aftermath_;
  Open failure_;
  bool is_cut_short_ = false;  // by a regular end
  std::string left_open_;      // why the rule is not tested, for that reason or a lost cause
};

}  // namespace sim
