#include "core/node/lies.hpp"

#include <algorithm>

#include "core/elect/epoch_gate.hpp"

namespace core {

namespace {

// Of all epochs in the message.
Epoch greatest_epoch(const auto& m) {
  Epoch epoch = epoch_of(m);
  if constexpr (requires { m.promised; }) epoch = std::max(epoch, m.promised);
  return epoch;
}

bool counters_in_range(const auto& m) {
  std::uint64_t bits = greatest_epoch(m);
  if constexpr (requires { m.heartbeat_count; }) bits |= m.heartbeat_count;
  if constexpr (requires { m.relay_sequence; }) bits |= m.relay_sequence;
  if constexpr (requires { m.commit; }) bits |= m.commit;
  if constexpr (requires { m.matched; }) bits |= m.matched;
  if constexpr (requires { m.incarnation; }) bits |= m.incarnation;
  if constexpr (requires { m.last.seq; }) bits |= m.last.epoch | m.last.seq;
  if constexpr (requires { m.previous; }) bits |= m.previous.seq;
  if constexpr (requires { m.at; }) bits |= m.at.epoch | m.at.seq;
  if constexpr (requires { m.offset; }) bits |= m.offset;
  if constexpr (requires { m.crashes; })
    for (const auto& [member, incarnation] : m.crashes) bits |= incarnation;
  return bits < kCounterLimit;
}

// For each type of message: what is wrong with it, or null.
struct Contradiction {
  NodeParts& node;
  const Context& c;
  Member from;

  // Without a quorum, logs differ and epochs have several leaders, though nobody lies.
  [[nodiscard]] bool has_quorum() const { return c.config.quorum == Quorum::majority; }

  // The lie may have come first. Then the followed leader shows no sign of life and sends no entries, and the node
  // forgets it: otherwise it would refuse the true one for ever.
  [[nodiscard]] const char* of_leader(Member leader, Epoch epoch) const {
    const FollowedLeader& followed = node.epochs.followed();
    if (leader == followed.leader || leader == kNobody || epoch != followed.epoch || !has_quorum()) return nullptr;
    if (!followed.trusted && !followed.seen_alive && node.sync.matched() == 0) node.epochs.forget_leader();
    return "names a second leader in its epoch";
  }

  [[nodiscard]] const char* of_entries(const Order& m) const {
    if (!has_quorum() || m.epoch < node.epochs.promised()) return nullptr;
    const Log& log = node.log.entries();
    const Seq certain = std::max(node.log.commit(), m.epoch == node.epochs.followed().epoch ? node.sync.matched() : 0);
    for (const Entry& entry : m.entries) {
      if (entry.seq > log.size()) break;
      if (entry.seq <= log.base().seq || entry == log.at(entry.seq)) continue;
      if (entry.seq <= certain || log.has(entry.point())) return "contradicts an entry of the log";
    }
    return nullptr;
  }

  const char* operator()(const Heartbeat& m) const {
    if (m.closed_epoch > greatest_epoch(m)) return "names an epoch that nobody has promised";
    if (m.commit > m.last.seq && has_quorum()) return "commits entries that its sender does not have";
    return of_leader(m.leader, m.epoch);
  }
  const char* operator()(const Coordinator& m) const { return of_leader(from, m.epoch); }
  const char* operator()(const Order& m) const {
    if (m.leader == kNobody) return "names no leader";
    const char* const wrong = of_leader(m.leader, m.epoch);
    return wrong != nullptr ? wrong : of_entries(m);
  }
  const char* operator()(const Answer&) const {
    return c.config.outranks(from, c.self) ? nullptr : "pretends to a higher rank";
  }
  const char* operator()(const Refuse& m) const { return m.why == Refusal::outranks ? (*this)(Answer{}) : nullptr; }
  const char* operator()(const StateSync& m) const {
    const bool compared =
        m.epoch == node.epochs.followed().epoch && m.epoch == node.epochs.promised() && m.at.seq <= node.sync.matched();
    return compared && !node.log.entries().has(m.at) ? "contradicts an entry of the log" : nullptr;
  }
  const char* operator()(const Submit& m) const {
    const bool own = m.hops > 0 || m.events.empty() || m.events.front()->id.member() == from;
    return own ? nullptr : "speaks for another member";
  }
  const char* operator()(const Ack& m) const {
    const bool for_this_leader = node.sequencer && node.sequencer->epoch() == m.epoch && has_quorum();
    if ((m.hops == 0 && m.voter != from) || (for_this_leader && m.voter == c.self)) return "speaks for another member";
    return for_this_leader && m.matched > node.log.entries().size() ? "acknowledges entries that do not exist"
                                                                    : nullptr;
  }
  const char* operator()(const Recover& m) const {
    return maker_of(m.path, from) == c.self ? "speaks for its receiver" : nullptr;
  }
  const char* operator()(const Recovery& m) const {
    return m.member == kNobody || (m.member == c.self && m.path.empty()) ? "is the answer of no peer" : nullptr;
  }
  const char* operator()(const auto&) const { return nullptr; }
};

}  // namespace

bool refuse_if_lie(NodeParts& node, const Context& c, const Message& message) {
  const auto judge = [&](const auto& body) -> const char* {
    if (!counters_in_range(body)) return "has a number that is out of range";
    if (!node.epochs.admits(greatest_epoch(body), c.now)) return "names an epoch that is too far ahead";
    return Contradiction{node, c, message.from}(body);
  };
  const auto* heartbeat = std::get_if<Heartbeat>(&message.body);  // most are, and std::visit is not inlined
  const char* const wrong = heartbeat != nullptr ? judge(*heartbeat) : std::visit(judge, message.body);
  if (wrong != nullptr) record_lie(c, message.from, message.type(), wrong);
  return wrong != nullptr;
}

void record_lie(const Context& c, Member from, MessageType type, std::string_view what) {
  c.out.fact(Record{.kind = Kind::lie, .node = c.self, .peer = from},
             Details{.text = std::string{name_of(type)} + " " + std::string{what}});
}

}  // namespace core
