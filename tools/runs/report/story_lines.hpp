// The main events of a run, a sentence for each: who crashed, who led how soon, what was violated.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/member_set.hpp"
#include "core/trace/record.hpp"
#include "sim/judge/facts/run_facts.hpp"
#include "tools/runs/jobs/campaign.hpp"
#include "tools/runs/report/dispatch_lines.hpp"
#include "tools/runs/report/event_lines.hpp"
#include "tools/runs/report/key_lines.hpp"
#include "tools/runs/report/lamp_lines.hpp"
#include "tools/runs/report/stall_lines.hpp"
#include "tools/runs/report/suspicions.hpp"
#include "tools/runs/report/waiting_clients.hpp"
#include "tools/runs/trace/record_text.hpp"

namespace tools {

class StoryLines : public core::RecordSink {
 public:
  using Line = StoryLine;

  // REQUIRES: the scenario outlives it.
  explicit StoryLines(const sim::Scenario& scenario);

  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }
  // All lines so far, in the order of time. Later records join none of them.
  const std::vector<Line>& end();
  // The same, with what only the ended run can tell: the lengths of failovers, stalls and red lights, and moves.
  [[nodiscard]] std::vector<Line> in_hindsight(const Result& result);
  [[nodiscard]] const sim::RunFacts& facts() const { return run_; }
  [[nodiscard]] std::vector<Waiting> waits() const { return clients_.all(); }
  [[nodiscard]] bool is_violated(const std::string& invariant) const { return violated_.contains(invariant); }

 private:
  // Several nodes that start, crash ... at the same instant get one line.
  struct Group {
    core::Record first{};  // of their records, which carry no event and no details
    std::vector<core::Member> members;
    bool is_planned = false;  // they end after SIGTERM
    Stays stays = Stays::no;
    std::string cause{};
  };

  // The line of a new leader, without what it says about the old one.
  struct Term {
    std::string begin, end;
  };

  void on_node(const core::Record& record);
  void on_role(const core::Record& record);
  [[nodiscard]] std::string why_it_steps_down(const core::Record& record) const;
  [[nodiscard]] bool hears_quorum(core::Member node) const;
  void on_fault(const core::Record& record);
  void on_event(const core::Record& record);
  void on_answer(const core::Record& record);
  void on_fate(const core::Record& record);
  void on_deliver(const core::Record& record);
  void on_dispatch(const core::Record& record);
  void on_log(const core::Record& record);
  void on_violation(const core::Record& record);
  void on_refusal(const core::Record& record);
  void on_leader_lost(const core::Record& record, core::Epoch led, const std::string& how);
  void on_loss(const core::Record& record);
  void flush_group();
  void add_line(const core::Record& record, std::string text, bool minor = false, Stays stays = Stays::no);

  const sim::Scenario& scenario_;
  sim::RunFacts run_;
  RecordText record_text_;
  Suspicions suspicions_;
  EventLines events_{scenario_, record_text_};
  StallLines stalls_{scenario_};
  WaitingClients clients_{run_};
  KeyLines keys_{scenario_};
  DispatchLines dispatch_;
  LampLines lamps_{scenario_};
  std::map<std::pair<core::Instant, core::Member>, Term> terms_;
  std::vector<Line> losses_;  // that are not yet among the lines
  std::vector<Line> lines_;
  std::size_t told_ = 0;  // of these, by end()
  Group group_;
  std::string cause_;                    // of the last fault, if the next line about nodes tells that
  std::set<core::Member> told_to_stop_;  // by SIGTERM; they have not ended yet
  std::set<std::string> violated_;       // invariants
  bool told_overtime_ = false;
  core::MemberSet voters_;
  std::set<core::EventId> voter_changes_;  // that have a line
  std::set<core::Member> recovering_;
  std::map<core::Epoch, core::Member> rivals_;  // who leads it, or else has claimed it last
  std::set<core::Link> refusals_;               // that have a line
  std::optional<Line> loss_;                    // how the newest leader was lost, until there is another
};

}  // namespace tools
