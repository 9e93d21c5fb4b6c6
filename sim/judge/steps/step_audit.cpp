#include "sim/judge/steps/step_audit.hpp"

#include <algorithm>

namespace sim {
namespace {

std::string entry_text(core::Point entry) {
  return "number " + std::to_string(entry.seq) + " of epoch " + std::to_string(entry.epoch);
}

// The proof needs quorums that intersect.
bool has_majorities(const Scenario& scenario) {
  const auto by_majority = [](const auto& own) { return own.second.quorum == core::Quorum::majority; };
  return scenario.group.quorum == core::Quorum::majority && std::ranges::all_of(scenario.own_settings, by_majority);
}

}  // namespace

StepAudit::StepAudit(const Scenario& scenario, core::RecordSink& records)
    : group_{scenario.group},
      records_{records},
      wanted_{scenario},
      on_{has_majorities(scenario)},
      logs_{group_},
      machines_(group_.size()) {}

// It also needs disks that keep what was synced, or know that they have not.
void StepAudit::on_start(core::Member member, const Disk& disk) {
  machines_[member] = {.disk = &disk, .votes = {}};
  if (disk.went_back()) on_ = false;
}

void StepAudit::audit(const NodeStep& step) {
  if (const char* broken = broken_step_rule(step)) breach(Invariant::durability, broken);
  on_input(step);
  bool writes = false;
  for (const core::Effect& effect : step.effects()) {
    if (effect.kind == core::Effect::Kind::send) on_send(step, effect);
    if (effect.kind == core::Effect::Kind::fact) on_fact(step, effect);
    if (effect.kind != core::Effect::Kind::persist) continue;
    on_write(step, effect);
    writes = true;
  }
  if (writes) check_log(step);
  if (!breach_) return;
  on_ = false;
  breach_->detail.insert(0, name_of(step.self) + " ");
  records_.on({.kind = core::Kind::violation, .node = step.self, .more = &*breach_});
}

void StepAudit::breach(Invariant invariant, const char* what, const std::string& details) {
  if (breach_ || !wanted_.judges(invariant)) return;
  breach_ = {.text = std::string{sim::name_of(invariant)},
             .detail = what + (details.empty() ? "" : ": " + details),
             .fact = what};
}

void StepAudit::on_input(const NodeStep& step) {
  machines_[step.self].votes.on_input(step);
  const auto& sequencer = step.node.parts().sequencer;
  if (const auto* ack = step.received<core::Ack>(); ack != nullptr && sequencer && ack->voter != step.self) {
    const LeaderLogs::Term* term = logs_.find(sequencer->epoch());
    if (term != nullptr && sequencer->matched(ack->voter) > term->acknowledged[ack->voter])
      breach(Invariant::durability, "counts an ACK that was not made in its epoch",
             name_of(ack->voter) + " has not acknowledged number " + std::to_string(ack->matched));
  }
  if (const auto* submit = step.received<core::Submit>(); submit != nullptr && !submit->events.empty()) {
    const core::EventId id = submit->events.back()->id;
    const core::PersistentState& disk = machines_[id.member()].disk->synced();
    const bool remembers =
        id == core::EventId::of(id.member(), id.number, core::crash_count(disk.crashes, id.member()));
    if (remembers && id.number > disk.last_number)
      breach(Invariant::integrity, "receives an event whose number a crash could assign again",
             "event " + std::to_string(id.number) + " is not on the disk of " + name_of(id.member()));
  }
}

void StepAudit::on_send(const NodeStep& step, const core::Effect& effect) {
  if (const auto* claim = step.sent<core::Claim>(effect)) machines_[step.self].votes.on_question(claim->epoch);
  if (const auto* recover = step.sent<core::Recover>(effect); recover != nullptr && recover->path.empty())
    machines_[step.self].votes.on_question(recover->nonce);
  if (const auto* order = step.sent<core::Order>(effect); order != nullptr && order->leader != step.self) {
    const core::Point last = order->entries.empty() ? order->previous : order->entries.back().point();
    if (!logs_.leader_has(order->epoch, last))
      breach(Invariant::prefix_agreement, "passes on an entry that its leader does not have", entry_text(last));
  }
  const auto* ack = step.sent<core::Ack>(effect);
  LeaderLogs::Term* term = ack != nullptr && ack->hops == 0 ? logs_.find(ack->epoch) : nullptr;
  if (term == nullptr) return;
  term->acknowledged[step.self] = std::max(term->acknowledged[step.self], ack->matched);
  const core::Log& log = step.node.log();
  if (ack->matched < log.base().seq) return;
  if (ack->matched > log.size() || !logs_.leader_has(ack->epoch, log.point_at(ack->matched)))
    breach(Invariant::durability, "acknowledges an entry that differs from its leader's",
           "number " + std::to_string(ack->matched) + ", in epoch " + std::to_string(ack->epoch));
}

void StepAudit::on_write(const NodeStep& step, const core::Effect& effect) {
  if (const auto* written = step.written<core::LogWritten>(effect)) on_entries(step, written->entries);
  if (const auto* taken = step.written<core::SnapshotTaken>(effect)) {
    const core::Snapshot& snapshot = taken->snapshot->state;
    if (snapshot.voters != logs_.voters_at(snapshot.at))
      breach(Invariant::epoch_leader, "has a snapshot with other voters than its entries", entry_text(snapshot.at));
  }
  if (step.written<core::Recovered>(effect) == nullptr) return;
  const LeaderLogs::Term* term = logs_.find(step.node.parts().epochs.followed().epoch);
  if (term != nullptr && step.node.log().size() < term->acknowledged[step.self])
    breach(Invariant::durability, "ends its recovery without an entry that it had acknowledged",
           "number " + std::to_string(term->acknowledged[step.self]));
}

void StepAudit::on_entries(const NodeStep& step, const std::vector<core::Entry>& entries) {
  const core::Log& log = step.node.log();
  const core::Entry& first = entries.front();
  const bool own = step.node.parts().epochs.vote() == step.self && first.epoch == step.node.epoch();
  if (own && core::changes_voters(*first.event))
    if (LeaderLogs::Term* term = logs_.find(first.epoch))
      term->voters[first.seq] = core::voters_in(first.event->payload, group_.size());
  if (first.seq <= log.base().seq || first.seq > log.size()) return;
  const core::Point previous = log.point_at(first.seq - 1);
  if (own && first.event->id.internal() && first.event->type == core::kEpochStarted) on_lead(step, previous);
  if (!own && !logs_.contains(entries.back().point(), previous))
    breach(Invariant::prefix_agreement, "appends entries to one that they do not follow", entry_text(previous));
}

void StepAudit::on_lead(const NodeStep& step, core::Point previous) {
  const core::Epoch epoch = step.node.epoch();
  logs_.begin(epoch, previous);
  check_loss(logs_.loss_at_leader(epoch));
  const core::MemberSet& voters = logs_.voters_at(previous);
  const std::size_t promises = machines_[step.self].votes.promises(step, previous, voters);
  if (promises < group_.quorum_of(voters.count()))
    breach(Invariant::epoch_leader, "leads without a quorum of valid promises",
           std::to_string(promises) + " of " + std::to_string(voters.count()) + " voters, in epoch " +
               std::to_string(epoch));
}

void StepAudit::on_fact(const NodeStep& step, const core::Effect& effect) {
  const core::Record* commit = step.fact(effect, core::Kind::commit);
  if (commit != nullptr && step.node.role() == core::Role::leader && commit->epoch == step.node.epoch())
    on_commit(step, {commit->epoch, commit->seq});
  const core::Record* follows = step.fact(effect, core::Kind::leader);
  if (follows == nullptr || follows->peer == core::kNobody || step.received<core::Recovery>() == nullptr) return;
  if (!machines_[step.self].votes.allow_recovery(step, group_))
    breach(Invariant::durability, "recovers without a quorum of valid answers",
           "from " + name_of(follows->peer) + ", in epoch " + std::to_string(follows->epoch));
}

// A sole voter commits in the step that writes the entry. A crash may still undo both.
void StepAudit::on_commit(const NodeStep& step, core::Point entry) {
  LeaderLogs::Term* term = logs_.find(entry.epoch);
  const core::MemberSet& voters = step.node.voters();
  if (term == nullptr || voters.count() == 1) return;
  std::size_t copies = 0;
  for (core::Member member = 0; member < group_.size(); ++member) {
    if (!voters.has(member) || machines_[member].disk == nullptr) continue;
    const core::PersistentState& disk = machines_[member].disk->synced();
    // One that has lost its disk since must get the entry back before it votes.
    if (disk.log.has(entry) || (term->acknowledged[member] >= entry.seq && disk.crashes.contains(member))) ++copies;
  }
  if (copies < group_.quorum_of(voters.count()))
    breach(Invariant::durability, "commits an entry that is on fewer disks than a quorum", entry_text(entry));
  term->committed = entry.seq;
  check_loss(logs_.loss_of_commit(entry.epoch));
}

void StepAudit::check_loss(const std::optional<LeaderLogs::Loss>& loss) {
  if (!loss) return;
  breach(Invariant::durability, "leads, but a committed entry is lost",
         "the leader of epoch " + std::to_string(loss->lacking) + " lacks " + entry_text(loss->committed));
}

void StepAudit::check_log(const NodeStep& step) {
  const core::Point base = step.node.log().base(), end = step.node.log().last();
  if (!logs_.contains(end, base))
    breach(Invariant::prefix_agreement, "keeps entries that do not follow its snapshot", entry_text(base));
  if (step.node.voters() != logs_.voters_at(end))
    breach(Invariant::epoch_leader, "counts other voters than its log has", "that ends with " + entry_text(end));
}

}  // namespace sim
