// Ghost state: what was observed on the way to a state, and the invariants that must hold for it. It is part of the
// state: equal nodes with a different past are different states.
//
// It checks some of the invariants that sim/judge checks too. It cannot use that code, since it is part of every
// state and therefore has to be very small.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/run/stepped/process.hpp"

namespace sim {

struct InvariantViolation {
  std::string invariant, detail;
};

class Ghost {
 public:
  explicit Ghost(std::size_t members) : next_(members, 1) { set_fingerprints(); }

  // The first violation, if any.
  [[nodiscard]] const std::optional<InvariantViolation>& violation() const { return violation_; }
  // Judges the facts of a step.
  void observe(const Reaction& reaction);
  // For a violation that was noticed elsewhere.
  void observe(InvariantViolation violation);
  // Every delivered event must stay on the disks of a quorum.
  [[nodiscard]] std::optional<InvariantViolation> check_durability(std::span<const Outline* const> processes,
                                                                   std::size_t quorum) const;

  // In the order of submission.
  [[nodiscard]] const std::vector<core::EventId>& submitted() const { return submitted_; }
  [[nodiscard]] bool was_submitted(core::EventId id) const;
  // The number of events that some node has delivered.
  [[nodiscard]] std::size_t delivered() const { return chosen_.size(); }

  // As for a process: see Outline.
  [[nodiscard]] const core::Digest& fingerprint() const { return fingerprint_; }
  [[nodiscard]] const core::Digest& key() const { return key_; }

 private:
  // The event that was first delivered at some number.
  struct Chosen {
    core::EventId id;
    core::Epoch committed = 0;  // the epoch in which it was committed: every leader of a higher one must have it
    static void fields(auto& m, auto&& visit) { visit("id", m.id), visit("committed", m.committed); }
  };

  [[nodiscard]] bool is_chosen(core::EventId id) const;
  void violated(std::string invariant, std::string detail);
  void set_fingerprints();
  void on(const core::Record& fact, const core::Log& log);
  void on_leader(const core::Record& fact, const core::Log& log);
  void on_deliver(const core::Record& fact);
  void on_first_delivery(const core::Record& fact);

  core::Digest fingerprint_, key_;
  std::vector<std::pair<core::Epoch, core::Member>> leaders_;
  std::vector<Chosen> chosen_;  // chosen_[number - 1]
  std::vector<core::EventId> submitted_;
  std::vector<core::Seq> next_;  // by member: the number that it has to deliver next
  core::Epoch committing_ = 0;   // epoch of the last `commit`, which comes before its deliveries
  std::optional<InvariantViolation> violation_;
};

}  // namespace sim
