// The verdict on one run: violated invariants, expectations, leaderless times. It is computed from the records alone,
// so a trace can be judged as well as a run.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/verdict/rule_account.hpp"
#include "sim/judge/verdict/undecided.hpp"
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

// An expectation of the scenario, or an invariant that it names and that must have been checked at least once.
struct Expectation {
  std::string name;
  bool held = false;
  std::string detail;
  std::string reason{};       // if it was not held: why, in a few words without names and figures
  std::uint64_t reached = 0;  // of a number that was not reached
  std::uint64_t judged = 1;   // cases; 0: it is `held` only because it could not be tested
  Skipped skipped{};
  Evidence evidence{};

  [[nodiscard]] RuleAccount account() const { return {"expect " + name, judged, !held, skipped}; }
};

// Accuracy and speed of the failure detectors, compared with what the records say about the nodes.
struct DetectorReport {
  std::uint64_t detections = 0;
  std::optional<Duration> p50, p99, max;  // from the beginning of a silence to the suspicion by each live node
  std::uint64_t false_suspicions = 0;     // suspicions of nodes that were live and connected
  std::uint64_t flaps = 0;                // false suspicions that were taken back
};

struct Span {
  core::Instant from, to;

  [[nodiscard]] Duration length() const { return to - from; }
};

// A time in which two running nodes both lead. The second has begun to lead, or has resumed, at its start.
struct TwoLeaders : Span {
  Member first = core::kNobody, second = core::kNobody;
};

// Notes that begin so say what a run was meant to test and did not. Every report shows them.
constexpr std::string_view kUntested = "not tested: ";
inline std::string untested(const std::string& why) {
  return std::string{kUntested} + why;
}
// The part of such a note that is the same in all runs.
inline std::string topic_of(const std::string& note) {
  return note.substr(0, note.find(';'));
}
// The topic of a note about an outage that breaks no rule.
constexpr std::string_view kStoppedNode = "a node has stopped serving";
inline bool is_in_each_report(std::string_view note) {
  return note.starts_with(kUntested) || note.starts_with(kStoppedNode);
}
constexpr std::string_view kNotExercised = "not exercised: ";
constexpr std::string_view kNeverSettled = "no settled period";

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
  std::vector<std::string> notes;  // "not exercised: ...", "no settled period"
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
  bool connected_at_end = false;  // the live nodes are a majority, and all links are open
  bool settled_at_end = false;    // the run ends in a settled period (see LivenessChecker)
  bool halted = false;            // the group halted by design: fewer than a quorum still have their memory
  bool passed = false;
  std::uint64_t leader_changes = 0;  // how often a node began to lead, after the first
  std::vector<TwoLeaders> two_leaders;  // in the order of their ends
  // As their clients see them: a request counts once, whatever becomes of its copies.
  struct Events {
    std::uint64_t submitted = 0, acknowledged = 0, rejected = 0;
  } events{};
};

// The second adds the answer to `expect.judged`. REQUIRES: the judgement has the accounts of the programs' rules, too.
std::vector<std::string> rules_without_case(const Expect& expect, const Judgement& judgement);
void demand_judged(const Expect& expect, Judgement& judgement);

// Judges a run from its records. REQUIRES: the scenario outlives the judge; records come in order.
class Judge {
 public:
  explicit Judge(const Scenario& scenario);
  ~Judge();
  Judge(const Judge&) = delete;
  Judge& operator=(const Judge&) = delete;

  // Appends the violations that this record reveals to `fresh`, so that they can be written to the trace.
  void on(const core::Record& record, std::vector<Violation>& fresh);
  // The group owes nothing now: each connected majority has the leader that it should have, its members have decided
  // all that they accepted, no change of members is open, and all car crashes are completed. Nor does a link hold up
  // messages. Or nothing of this can be demanded: see LivenessChecker.
  [[nodiscard]] bool at_rest() const;
  // The highest sequence number that any node has delivered.
  [[nodiscard]] core::Seq delivered() const;
  // False: until the next other record, it only counts those about messages. Then add_count() can replace on().
  [[nodiscard]] bool needs_messages() const;
  void add_count(core::Kind kind, std::uint64_t records);
  // The run has ended. Appends the violations that can be known only now.
  void end(core::Instant at, std::vector<Violation>& fresh);
  // `fault_problems`: one sentence for each fault that had no effect. `planned`: the ids of Scenario::events, null for
  // those that were not accepted. REQUIRES: end() was called.
  [[nodiscard]] Judgement judgement(const std::vector<std::string>& fault_problems,
                                    const std::vector<core::EventId>& planned = {}) const;

  // A test with clients may go on after end(), in overtime. That can add violations, and decides the rules about
  // outages; all else stays as end() has judged it.
  [[nodiscard]] Questions open_outages() const;  // for `available_within`; these are worth asking before the end, too
  [[nodiscard]] Undecided undecided(core::Instant now) const;
  [[nodiscard]] Duration recovery_limit() const;
  void begin_overtime(core::Instant at);
  void end_overtime(core::Instant at, std::vector<Violation>& fresh);
  // Completes the judgement of a test with clients, with or without overtime.
  void conclude(Judgement& judgement) const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace sim
