#include "sim/judge/facts/electorate.hpp"

#include "core/group/voters.hpp"

namespace sim {

using core::Kind;
using core::Record;

namespace {

BitSet as_bits(const core::MemberSet& set, std::size_t size) {
  BitSet bits;
  for (std::size_t i = 0; i < size; ++i)
    if (set.has(static_cast<core::Member>(i))) bits.insert(i);
  return bits;
}

}  // namespace

Electorate::Electorate(const core::Config& group)
    : group_{&group}, voters_{as_bits(core::founders_of(group), group.size())}, remembering_{voters_} {}

bool Electorate::on(const Record& record) {
  switch (record.kind) {
    case Kind::start:
    case Kind::restart:
      leaving_.erase(record.node);
      restarts_.on(record);
      if (forgets(record)) forget(record);
      return false;
    case Kind::crash:
      if (group_->storage == core::Storage::memory) forget(record);
      return false;
    case Kind::leave:
      leaving_.insert(record.node);
      return false;
    case Kind::role:
      if (record.role == core::Role::learner) {  // it has its own removal again, which its entries had replaced
        for (Proposed& change : proposed_)
          if (!change.voters.has(record.node)) change.replaced_by.erase(record.node);
        update(record.at);
      }
      return record.role != core::Role::recovering && recover(record);
    default:
      return false;
  }
}

bool Electorate::recover(const Record& record) {
  relied_on_.erase(record.node);
  if (!forgetful_.has(record.node)) return false;
  forgetful_.erase(record.node);
  update(record.at);
  return true;
}

bool Electorate::is_quorum(const BitSet& nodes) const {
  return makes_quorum(nodes, voters_) && std::ranges::all_of(proposed_, [&](const Proposed& change) {
           return makes_quorum(nodes, change.voters) || nodes.minus(forgetful_).count_common(change.replaced_by) > 0;
         });
}

bool Electorate::propose_voters(const Record& order, const KnownLosses& losses) {
  bool replaces = false;
  for (Proposed& other : proposed_) {
    if (order.epoch <= other.epoch || order.seq > other.seq || other.replaced_by.has(order.node)) continue;
    other.replaced_by.insert(order.node), other.replaced_at = std::min(other.replaced_at, order.seq);
    replaces = true;
  }
  const bool changes = order.event != nullptr && core::changes_voters(*order.event);
  if (!changes && !replaces) return false;
  if (changes) {
    proposed_.push_back({order.seq, order.epoch, voters_of(order)});
    withdraw_excuse_if_needed(losses.known_to(order.node, forgetful_), proposed_.back().voters);
  }
  update(order.at);
  return true;
}

void Electorate::withdraw_excuse_if_needed(const BitSet& known_to_forget, const BitSet& voters) {
  if (voters.minus(known_to_forget).count() >= group_->quorum_of(voters.count())) return;
  known_to_forget.each([&](std::size_t member) { relied_on_.insert(member); });
  forgetful_ = forgetful_.minus(known_to_forget);
}

bool Electorate::drop_replaced(const Record& commit) {
  const auto is_gone = [&](const Proposed& other) {
    return commit.epoch > other.epoch && commit.seq >= other.replaced_at;
  };
  if (std::erase_if(proposed_, is_gone) == 0) return false;
  update(commit.at);
  return true;
}

void Electorate::change_voters(const Record& delivery) {
  if (delivery.event == nullptr) return;
  voters_ = voters_of(delivery);
  std::erase_if(proposed_, [&](const Proposed& other) { return other.seq <= delivery.seq; });
  update(delivery.at);
}

BitSet Electorate::voters_of(const Record& record) const {
  return as_bits(core::voters_in(record.event->payload, group_->size()), group_->size());
}

bool Electorate::forgets(const Record& record) const {
  if (record.kind == Kind::restart && group_->storage == core::Storage::memory) return true;
  return (record.kind == Kind::start || record.kind == Kind::restart) && record.forgot;
}

void Electorate::forget(const Record& record) {
  if (group_->quorum == core::Quorum::none || relied_on_.has(record.node)) return;
  forgetful_.insert(record.node);
  update(record.at);
}

void Electorate::update(core::Instant at) {
  remembering_ = voters_.minus(forgetful_);
  if (group_->quorum == core::Quorum::none) return;
  const bool halts_soon = std::any_of(proposed_.begin(), proposed_.end(), [&](const Proposed& change) {
    return change.replaced_by.count() == 0 && !makes_quorum(change.voters, change.voters);
  });
  if (halts_soon || !makes_quorum(voters_, voters_))
    halted_ = halted_.value_or(at);
  else
    halted_.reset();
}

}  // namespace sim
