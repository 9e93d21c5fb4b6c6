// Judges each step of the built-in nodes against the true state of all nodes and disks. Its rules are the lemmas of the
// safety proof (tools/docs/protocol.md). Records show a broken one only if further faults turn it into a lost event.
//
// A breach is recorded as a violation of the invariant that rests on the rule. Only the first is: all else may follow
// from it.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "sim/hardware/machine/disk.hpp"
#include "sim/judge/steps/leader_logs.hpp"
#include "sim/judge/steps/received_votes.hpp"
#include "sim/judge/verdict/findings.hpp"

namespace sim {

class StepAudit {
 public:
  // REQUIRES: both outlive it.
  StepAudit(const Scenario& scenario, core::RecordSink& records);

  // A new process of the member has read this disk, which outlives all steps.
  void on_start(core::Member member, const Disk& disk);
  // Records a `violation` if the step breaks a rule.
  void on_step(const NodeStep& step) {
    if (on_ && !is_routine(step)) audit(step);
  }

 private:
  struct Machine {
    const Disk* disk = nullptr;
    ReceivedVotes votes;
  };

  // No rule is about these, and they are two thirds of all messages. A new rule about one must take it out here.
  static bool is_routine(const core::Message& message) {
    using enum core::MessageType;
    return message.type() == heartbeat || message.type() == probe || message.type() == probe_ack;
  }
  // The step has written nothing, has no facts, and has received and sent only such messages.
  static bool is_routine(const NodeStep& step) {
    if (step.input != nullptr && !is_routine(*step.input)) return false;
    if (!step.all.persists().empty() || !step.all.facts().empty()) return false;
    return std::ranges::all_of(step.all.messages(), [](const core::Message& sent) { return is_routine(sent); });
  }

  void audit(const NodeStep& step);
  void on_input(const NodeStep& step);
  void on_send(const NodeStep& step, const core::Effect& effect);
  void on_write(const NodeStep& step, const core::Effect& effect);
  void on_entries(const NodeStep& step, const std::vector<core::Entry>& entries);
  void on_lead(const NodeStep& step, core::Point previous);
  void on_fact(const NodeStep& step, const core::Effect& effect);
  void on_commit(const NodeStep& step, core::Point entry);
  void check_log(const NodeStep& step);
  void check_loss(const std::optional<LeaderLogs::Loss>& loss);
  // `what` goes after the node's name, and is the same for each breach of a rule.
  void breach(Invariant invariant, const char* what, const std::string& details = "");
  [[nodiscard]] std::string name_of(core::Member member) const { return group_.members[member].name; }

  const core::Config& group_;
  core::RecordSink& records_;
  Findings wanted_;  // only says which invariants the scenario asks for
  bool on_;
  LeaderLogs logs_;
  std::vector<Machine> machines_;
  std::optional<core::Details> breach_;
};

}  // namespace sim
