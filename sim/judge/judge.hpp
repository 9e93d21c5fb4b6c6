// Judges a run from its records alone, so a trace can be judged as well as a run.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/judge/verdict/undecided.hpp"
#include "sim/judge/verdict/verdict.hpp"

namespace sim {

class Recovery;
struct RunFacts;

// REQUIRES: the scenario outlives the judge; records come in order.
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
  // By the records so far.
  [[nodiscard]] const RunFacts& facts() const;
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

  // The overtime of programs and servers comes before end(), in this order. `steady`: see kSteadyAgreement.
  void begin_overtime(core::Instant at, Duration steady);
  // With `expect.overtime`: some expectation may still come to hold, or the nodes have not had the calm that the user's
  // own checks may demand.
  [[nodiscard]] bool awaits_end_of_time(core::Instant now);
  void end_time(core::Instant at);
  [[nodiscard]] Undecided undecided(core::Instant now) const;
  // No further time can save the run, or may be given.
  [[nodiscard]] bool is_over(core::Instant now) const;
  [[nodiscard]] Recovery& recovery();

  // For `available_within`; these are worth asking before the overtime, too.
  [[nodiscard]] Questions open_outages() const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace sim
