#include "tools/runs/explain/causes.hpp"

#include <algorithm>

#include "core/event/event.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Member;
using core::Record;
using core::Role;

bool takes_role(const Record& record, Role role, core::Epoch epoch) {
  return record.kind == Kind::role && record.role == role && record.epoch == epoch;
}

}  // namespace

std::set<RecordIndex> Causes::of(RecordIndex index) const {
  Records found{index};
  const Record& record = graph_.at(index);
  switch (record.kind) {
    case Kind::deliver:
    case Kind::ack:
      add_event(found, index);
      break;
    case Kind::order:
      add_election(found, leadership_at(index));
      break;
    case Kind::role:
      record.role == Role::leader ? add_election(found, index) : add_epoch(found, index);
      break;
    case Kind::leader:
    case Kind::commit:
      add_epoch(found, index);
      break;
    case Kind::recv:
      add_leading_sender(found, index);
      break;
    default:
      break;
  }
  return found;
}

std::set<RecordIndex> Causes::of_missing_delivery(RecordIndex submit, Member node, RecordIndex until) const {
  const core::EventId id = graph_.at(submit).id;
  Records found{submit};
  const RecordIndex order = graph_.first([&](const Record& r) { return r.kind == Kind::order && r.id == id; }, submit);
  if (order < until) add_path(found, submit, order);
  const RecordIndex elsewhere =
      graph_.first([&](const Record& r) { return r.kind == Kind::deliver && r.id == id; }, submit);
  if (elsewhere < until) add_event(found, elsewhere);
  const auto here = [&](const Record& r) { return r.kind == Kind::deliver && r.node == node; };
  const auto in_its_place = [&](const Record& r) {
    return here(r) && elsewhere < until && r.seq == graph_.at(elsewhere).seq;
  };
  const RecordIndex other = graph_.last(in_its_place, until);
  const RecordIndex last = other != kNoRecord ? other : graph_.last(here, until);
  if (last != kNoRecord) found.insert(last);
  return found;
}

RecordIndex Causes::order_for(RecordIndex index) const {
  const Record& record = graph_.at(index);
  return graph_.first([&](const Record& r) {
    return r.kind == Kind::order && r.id == record.id && r.seq == record.seq &&
           (record.kind == Kind::ack || r.epoch == record.epoch);
  });
}

// The record in which the node of an `order` or `send` became the leader of that epoch; kNoRecord if it did not lead.
RecordIndex Causes::leadership_at(RecordIndex index) const {
  const Record& record = graph_.at(index);
  return graph_.last(
      [&](const Record& r) { return r.node == record.node && takes_role(r, Role::leader, record.epoch); }, index);
}

std::vector<RecordIndex> Causes::promises(RecordIndex leads) const {
  std::vector<RecordIndex> found;
  const core::Epoch epoch = graph_.at(leads).epoch;
  for (RecordIndex index = graph_.before(leads); index != kNoRecord; index = graph_.before(index)) {
    const Record& r = graph_.at(index);
    if (r.kind == Kind::role) break;  // the claim
    if (r.kind != Kind::recv || r.type != core::MessageType::promise) continue;
    const RecordIndex sent = graph_.sent(index);  // kNoRecord in a trace of which a part is missing
    if (sent != kNoRecord && graph_.at(sent).epoch == epoch) found.push_back(index);
  }
  std::reverse(found.begin(), found.end());
  return found;
}

// The ends of the path, the messages on it, and the crashes and restarts that it passes. The other records on it add
// nothing to the explanation.
void Causes::add_path(Records& found, RecordIndex from, RecordIndex to) const {
  const std::vector<RecordIndex> path = graph_.path(from, to);
  if (path.empty()) return;
  found.insert({from, to});
  for (std::size_t i = 1; i < path.size(); ++i) {
    const Kind kind = graph_.at(path[i]).kind;
    const bool message = kind == Kind::recv && graph_.sent(path[i]) == path[i - 1];
    if (message || kind == Kind::restart || kind == Kind::crash) found.insert(path[i]);
  }
}

// From the submission of the event over its order to the record, and why the node that ordered it was the leader.
void Causes::add_event(Records& found, RecordIndex index) const {
  const Record& record = graph_.at(index);
  const RecordIndex order = order_for(index);
  const auto submits = [&](const Record& r) { return r.kind == Kind::submit && r.id == record.id; };
  const RecordIndex submit = record.id.internal() ? kNoRecord : graph_.first(submits);
  if (submit < index) found.insert(submit);
  if (order == kNoRecord) return add_path(found, submit, index);
  add_path(found, submit, order);
  add_path(found, order, index);
  add_election(found, leadership_at(order));
}

// Why a node became the leader: it suspected the leader that it had followed, or it came back.
void Causes::add_election(Records& found, RecordIndex leads) const {
  if (leads == kNoRecord) return;
  const Record& record = graph_.at(leads);
  found.insert(leads);
  const auto claims = [&](const Record& r) {
    return r.node == record.node && takes_role(r, Role::claiming, record.epoch);
  };
  const RecordIndex claim = std::min(graph_.last(claims, leads), leads);
  const auto follows = [&](const Record& r) {
    return r.node == record.node && r.kind == Kind::leader && r.peer != core::kNobody && r.peer != record.node;
  };
  const RecordIndex followed = graph_.last(follows, claim);
  if (followed == kNoRecord) return;
  const Member leader = graph_.at(followed).peer;
  const auto suspects = [&](const Record& r) {
    return r.node == record.node && r.kind == Kind::suspect && r.peer == leader;
  };
  const RecordIndex suspicion = graph_.last(suspects, claim, followed);
  if (suspicion != kNoRecord) return add_suspicion(found, suspicion);
  const auto returns = [&](const Record& r) {
    return r.node == record.node && (r.kind == Kind::restart || r.kind == Kind::resume);
  };
  const RecordIndex returned = graph_.last(returns, claim, followed);
  if (returned != kNoRecord) found.insert(returned);
}

// If a leader sent the message: why it was the leader.
void Causes::add_leading_sender(Records& found, RecordIndex received) const {
  const RecordIndex sent = graph_.sent(received);
  if (sent == kNoRecord) return;
  const RecordIndex leads = leadership_at(sent);
  add_election(found, leads);
  add_path(found, leads, received);
}

// The suspicion, and why the suspected node was silent: it crashed, was paused, or its link was closed.
void Causes::add_suspicion(Records& found, RecordIndex suspicion) const {
  found.insert(suspicion);
  const Record& record = graph_.at(suspicion);
  const core::Link link{record.peer, record.node};
  const auto silences = [&](const Record& r) {
    if (r.kind == Kind::crash || r.kind == Kind::pause) return r.node == record.peer;
    return r.kind == Kind::fault && std::binary_search(r.more->closed.begin(), r.more->closed.end(), link);
  };
  const RecordIndex cause = graph_.last(silences, suspicion);
  if (cause != kNoRecord && !heard_since(cause, suspicion)) found.insert(cause);
}

// What silenced the suspected node is over: the node that suspects it has received something newer from it.
bool Causes::heard_since(RecordIndex silence, RecordIndex suspicion) const {
  const Record& record = graph_.at(suspicion);
  for (RecordIndex index = silence + 1; index < suspicion; ++index) {
    const Record& r = graph_.at(index);
    if (r.kind != Kind::recv || r.node != record.node || r.peer != record.peer) continue;
    const RecordIndex sent = graph_.sent(index);
    if (sent != kNoRecord && sent > silence) return true;
  }
  return false;
}

// From the first claim of the epoch to the node that is in it, and the last interruption of that node.
void Causes::add_epoch(Records& found, RecordIndex index) const {
  const Record& record = graph_.at(index);
  const auto claimed = [&](const Record& r) {
    return takes_role(r, Role::claiming, record.epoch) || takes_role(r, Role::leader, record.epoch);
  };
  add_path(found, graph_.first(claimed), index);
  const auto interrupted = [&](const Record& r) {
    return r.node == record.node && (r.kind == Kind::crash || r.kind == Kind::pause || r.kind == Kind::restart);
  };
  const RecordIndex interruption = graph_.last(interrupted, index);
  if (interruption != kNoRecord) found.insert(interruption);
}

}  // namespace tools
