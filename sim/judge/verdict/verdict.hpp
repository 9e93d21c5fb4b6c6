// The verdict on one run: violated invariants, expectations, leaderless times.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/verdict/note.hpp"
#include "sim/judge/verdict/rule_account.hpp"
#include "sim/judge/verdict/span.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

struct Violation {
  std::string invariant;
  core::Instant at;
  std::string detail;
  std::string condition{};  // which of the invariant's conditions was not met: the same for the same kind of violation
};

// Where the trace shows that an expectation has failed.
struct Evidence {
  core::Instant at = core::Instant::never();  // never: it fails at the end of the run
  std::optional<core::Kind> kind{};           // of the records that it counts
  std::string type{};                         // of the messages that it counts
  std::vector<core::EventId> events{};        // that it is about
};

// Why a run fails. The shrinker keeps the reason, and a search excuses some.
enum class Reason : std::uint8_t {
  violated,
  regular_end,  // of a server, with exit code 0
  // The run has had nothing for the expectation to judge.
  no_event,
  no_request,
  no_leader,
  no_majority,
  no_live_node,
  no_case,
  // It has had, and they are not as expected.
  late,
  late_at_start,
  too_many,
  too_few,
  not_accepted,
  rejected,
  undelivered,
  wrong_order,
  nobody_leads,
  another_leads,
  higher_leads,
  lower_leads,
};

// An expectation of the scenario, or an invariant that it names and that must have been checked at least once.
struct Expectation {
  std::string name;
  bool held = false;
  std::string detail;
  Reason reason{};            // if it was not held
  std::uint64_t reached = 0;  // of a number that was not reached
  std::uint64_t judged = 1;   // cases; 0: it is `held` only because it could not be tested
  Skipped skipped{};
  Evidence evidence{};
  std::string subject{};  // of the reason, if it has several: the counts or rules that it has missed
  Notes notes{};          // on the parts that were not tested

  [[nodiscard]] RuleAccount account() const { return {"expect " + name, judged, !held, skipped}; }
};

// Accuracy and speed of the failure detectors, compared with what the records say about the nodes.
struct DetectorReport {
  std::uint64_t detections = 0;
  std::optional<Duration> p50, p99, max;  // from the beginning of a silence to the suspicion by each live node
  std::uint64_t false_suspicions = 0;     // suspicions of nodes that were live and connected
  std::uint64_t flaps = 0;                // false suspicions that were taken back
};

// An expectation that could not be tested, for this reason.
inline Expectation not_required(std::string name, Exemption exemption, const std::string& why) {
  Expectation answer{.name = std::move(name), .held = true, .detail = "not required: " + why, .judged = 0};
  answer.skipped.add(exemption);
  return answer;
}

struct Judgement {
  std::vector<Violation> violations;  // in order; at most Findings::kKept for each invariant
  std::uint64_t violation_count = 0;  // all of them
  std::vector<Expectation> expectations;
  std::vector<RuleAccount> rules;
  Notes notes;
  std::vector<JudgedTime> judged;  // for each invariant with deadlines that the scenario asks for
  Member leader = core::kNobody;   // at the end: the live leader of the highest epoch
  core::Epoch epoch = 0;
  std::vector<Span> leaderless;            // when a connected majority had no leader, ascending
  Duration longest_leaderless;             // length of the longest of these
  std::vector<Span> without_quorum;        // when there was no connected majority, ascending
  std::optional<Duration> first_election;  // from the start until some node leads
  Duration longest_later;                  // of the spans in `leaderless` that began after that
  // Those that a fault has begun, and no old leader's return ended; and from when a leader hangs until it is replaced.
  std::vector<Span> failovers;
  Duration longest_failover;
  std::vector<Excuse> excuses;  // for the nodes at which events wait at the end
  Duration later_in_all;        // the time in `leaderless` and `without_quorum` after the first election
  DetectorReport detector;
  bool settled_at_end = false;    // the run ends in a settled period (see LivenessChecker)
  bool halted = false;            // the group halted by design: fewer than a quorum still have their memory
  bool passed = false;
  std::uint64_t leader_changes = 0;  // how often a node began to lead, after the first
  std::vector<TwoLeaders> two_leaders;  // in the order of their ends
  // As their clients see them: a request counts once, whatever becomes of its copies.
  struct Events {
    std::uint64_t submitted = 0, acknowledged = 0, rejected = 0;
    std::uint64_t lost = 0;  // of the acknowledged ones: see Losses
  } events{};
  core::Instant ended{};
};

// The second adds the answer to `expect.judged`. REQUIRES: the judgement has the accounts of the programs' rules, too.
std::vector<std::string> rules_without_case(const Expect& expect, const Judgement& judgement);
void demand_judged(const Expect& expect, Judgement& judgement);

}  // namespace sim
