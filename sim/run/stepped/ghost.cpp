#include "sim/run/stepped/ghost.hpp"

#include <algorithm>

#include "sim/run/stepped/state_hasher.hpp"

namespace sim {
namespace {

std::string name(core::Member member) {
  return "n" + std::to_string(member + 1);
}

}  // namespace

bool Ghost::is_chosen(core::EventId id) const {
  return std::any_of(chosen_.begin(), chosen_.end(), [&](const Chosen& c) { return c.id == id; });
}

void Ghost::violated(std::string invariant, std::string detail) {
  if (!violation_) violation_ = InvariantViolation{std::move(invariant), std::move(detail)};
}

void Ghost::observe(const Reaction& reaction) {
  if (reaction.inconsistency != nullptr) violated("check", reaction.inconsistency);
  for (const Output& output : reaction.outputs)
    if (output.message == nullptr) on(output.fact(), reaction.log);
  set_fingerprints();
}

void Ghost::observe(InvariantViolation violation) {
  if (!violation_) violation_ = std::move(violation);
  set_fingerprints();
}

void Ghost::set_fingerprints() {
  StateHasher hasher;
  hash(hasher, leaders_), hash(hasher, chosen_), hash(hasher, submitted_), hash(hasher, next_);
  fingerprint_ = hasher.digest();
  hash(hasher, committing_);
  if (violation_) hash(hasher, violation_->detail);
  key_ = hasher.digest();
}

void Ghost::on(const core::Record& fact, const core::Log& log) {
  switch (fact.kind) {
    case core::Kind::role:
      if (fact.role == core::Role::leader) on_leader(fact, log);
      return;
    case core::Kind::submit:
      if (!was_submitted(fact.id)) submitted_.push_back(fact.id);
      return;
    case core::Kind::restart:
      next_[fact.node] = fact.seq + 1;
      return;
    case core::Kind::commit:
      committing_ = fact.epoch;
      return;
    case core::Kind::deliver:
      return on_deliver(fact);
    case core::Kind::lie:
      return violated("honesty", "a message of a correct node is refused: " + fact.more->text);
    default:
      return;
  }
}

bool Ghost::was_submitted(core::EventId id) const {
  return std::ranges::find(submitted_, id) != submitted_.end();
}

void Ghost::on_leader(const core::Record& fact, const core::Log& log) {
  const auto same = std::find_if(leaders_.begin(), leaders_.end(), [&](auto& l) { return l.first == fact.epoch; });
  if (same != leaders_.end() && same->second != fact.node)
    violated("epoch_leader", name(fact.node) + " leads epoch " + std::to_string(fact.epoch) + ", which " +
                                 name(same->second) + " has led");
  if (same == leaders_.end()) {
    leaders_.emplace_back(fact.epoch, fact.node);
    std::sort(leaders_.begin(), leaders_.end());
  }
  for (core::Seq seq = log.base().seq + 1; seq <= chosen_.size(); ++seq)
    if (chosen_[seq - 1].committed < fact.epoch && (seq > log.size() || log.at(seq).event->id != chosen_[seq - 1].id))
      return violated("durability", name(fact.node) + " leads epoch " + std::to_string(fact.epoch) +
                                        " without number " + std::to_string(seq) + ", which was delivered");
}

void Ghost::on_deliver(const core::Record& fact) {
  if (fact.seq != next_[fact.node])
    violated("no_gap", name(fact.node) + " delivers number " + std::to_string(fact.seq) + " in place of " +
                           std::to_string(next_[fact.node]));
  next_[fact.node] = fact.seq + 1;
  if (fact.seq > chosen_.size()) return on_first_delivery(fact);
  if (chosen_[fact.seq - 1].id != fact.id)
    violated("prefix_agreement", name(fact.node) + " delivers another event at number " + std::to_string(fact.seq) +
                                     " than was delivered there before");
}

// The first delivery at a number decides which event has this number.
void Ghost::on_first_delivery(const core::Record& fact) {
  const core::EventId id = fact.id;
  if (is_chosen(id)) violated("integrity", "an event is delivered at a second number");
  if (!id.internal() && !was_submitted(id)) violated("integrity", "an event is delivered that nobody submitted");
  for (const core::EventId cause : fact.event->depends_on)
    if (!is_chosen(cause)) violated("causal", "an event is delivered before one that it depends on");
  for (const Chosen& other : chosen_)
    if (!id.internal() && other.id.origin == id.origin && other.id.number > id.number)
      violated("fifo", "an event is delivered after a later one of its origin");
  chosen_.push_back({id, committing_});
}

std::optional<InvariantViolation> Ghost::check_durability(std::span<const Outline* const> processes,
                                                          std::size_t quorum) const {
  for (core::Seq seq = 1; seq <= chosen_.size(); ++seq) {
    const auto holds = [&](const Outline* outline) {
      const core::Log& log = outline->process->disk->log;
      return seq <= log.base().seq || (seq <= log.size() && log.at(seq).event->id == chosen_[seq - 1].id);
    };
    if (static_cast<std::size_t>(std::ranges::count_if(processes, holds)) < quorum)
      return {
          {"durability", "number " + std::to_string(seq) + " was delivered and is left on fewer disks than a quorum"}};
  }
  return std::nullopt;
}

}  // namespace sim
