#include "core/node/divergence.hpp"

#include <algorithm>
#include <optional>

#include "core/elect/bully_election.hpp"
#include "core/elect/epoch_gate.hpp"
#include "core/node/lies.hpp"

namespace core {
namespace {

constexpr Seq kSomewhere = 0;  // the first entry that differs is not known

void diverge(NodeParts& node, const Context& c, Member from, MessageType type, Seq first) {
  const std::string last = std::to_string(node.log.ever_delivered());
  const std::string events = first == kSomewhere ? "events up to number " + last
                             : first >= node.log.ever_delivered()
                                 ? "event " + last
                                 : "the events " + std::to_string(first) + " to " + last;
  const std::string text = "has delivered " + events + ", which the others have lost: a disk has gone back in time";
  record_lie(c, from, type, "lacks entries that were delivered here");
  c.out.fact(Record{.kind = Kind::log, .node = c.self}, Details{.text = text});
  node.participation.diverge(text);
  node.sync.restart();
  if (node.role != Role::claiming) return;
  become_follower(node, c);
  node.election->schedule(c, c.now);
}

// Only a later leader can have lost an entry. Once its log has been compared, it has all.
bool may_diverge(const NodeParts& node, const Context& c, Epoch epoch) {
  const Seq last = node.log.ever_delivered();
  if (c.config.quorum == Quorum::none || epoch <= node.log.entries().point_at(last).epoch) return false;
  return epoch >= node.epochs.promised() && (epoch != node.epochs.followed().epoch || node.sync.matched() <= last);
}

// Where its log still has an entry to compare, the node asks for those before it, and so finds the first difference.
std::optional<Seq> difference_before_log(const ReplicatedLog& log, Point point) {
  if (point.seq <= log.entries().base().seq && log.is_contradicted_by(point)) return kSomewhere;
  return std::nullopt;
}

std::optional<Seq> difference_in(const ReplicatedLog& log, Point previous, std::span<const Entry> entries) {
  if (const auto first = difference_before_log(log, previous); first || !log.entries().has(previous)) return first;
  const auto other =
      std::ranges::find_if(entries, [&](const Entry& one) { return log.is_contradicted_by(one.point()); });
  return other == entries.end() ? std::nullopt : std::optional{other->seq};
}

std::optional<Seq> first_difference(const NodeParts& node, const Context& c, const Message& message) {
  const Body& body = message.body;
  if (const auto* m = std::get_if<Heartbeat>(&body); m != nullptr && m->leader == message.from)
    return may_diverge(node, c, m->epoch) ? difference_before_log(node.log, m->last) : std::nullopt;
  if (const auto* m = std::get_if<Order>(&body); m != nullptr && may_diverge(node, c, m->epoch))
    return difference_in(node.log, m->previous, m->entries);
  if (const auto* m = std::get_if<Entries>(&body); m != nullptr && node.claim && may_diverge(node, c, m->epoch))
    return difference_in(node.log, m->previous, m->entries);
  if (const auto* m = std::get_if<StateSync>(&body); m != nullptr && may_diverge(node, c, m->epoch))
    return node.log.is_contradicted_by(m->at) ? std::optional{kSomewhere} : std::nullopt;
  return std::nullopt;
}

}  // namespace

bool diverges_by(NodeParts& node, const Context& c, const Message& message) {
  const MessageType type = message.type();
  if (node.participation.divergence()) return type == MessageType::order || type == MessageType::state_sync;
  const std::optional<Seq> first = first_difference(node, c, message);
  if (!first) return false;
  // One message of a leader that the node does not follow may be forged. A true leader is soon followed.
  const Epoch epoch = std::visit([](const auto& body) { return epoch_of(body); }, message.body);
  if (epoch == node.epochs.followed().epoch || (node.claim && epoch == node.epochs.promised()))
    diverge(node, c, message.from, type, *first);
  else if (type == MessageType::heartbeat)
    return false;
  else
    record_lie(c, message.from, type, "contradicts an entry of the log");
  return true;
}

bool diverges_by(NodeParts& node, const Context& c, Member from, const Snapshot& snapshot) {
  if (c.config.quorum == Quorum::none || !node.log.is_contradicted_by(snapshot)) return false;
  diverge(node, c, from, MessageType::state_sync, kSomewhere);
  return true;
}

}  // namespace core
