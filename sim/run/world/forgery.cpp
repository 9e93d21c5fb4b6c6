#include "sim/run/world/forgery.hpp"

#include "core/base/rng.hpp"

namespace sim {

namespace {

// For each type of message: a lie that is made of it.
struct Forger {
  using Lie = std::optional<core::Body>;

  const core::Config& group;
  core::Member from, to;
  core::Rng rng;

  std::uint64_t huge() { return (UINT64_MAX >> rng.below(16)) - rng.below(2); }
  core::Epoch far_epoch() { return UINT64_MAX >> rng.below(24); }
  core::Member other_than(core::Member member) {
    return static_cast<core::Member>((member + 1 + rng.below(group.size() - 1)) % group.size());
  }

  Lie with_huge_number(core::Heartbeat m) {
    const std::array fields{&m.epoch,          &m.promised,   &m.closed_epoch, &m.heartbeat_count,
                            &m.relay_sequence, &m.last.epoch, &m.last.seq,     &m.commit};
    std::uint64_t* const field = fields[rng.below(fields.size())];
    *field = huge();
    return m;
  }
  Lie second_leader(core::Heartbeat m) {
    if (m.leader == core::kNobody || m.leader == to) return std::nullopt;
    m.leader = other_than(m.leader);
    return m;
  }

  Lie operator()(const core::Heartbeat& m) {
    switch (rng.below(8)) {
      case 0:
        return second_leader(m);
      case 1:
        return group.outranks(to, from) ? Lie{core::Answer{}} : std::nullopt;
      case 2:
        return core::Claim{far_epoch()};
      case 3:
        return core::Coordinator{far_epoch(), 1};
      case 4:
        return core::Claim{0};  // older than any
      case 5:
        return core::Recover{.nonce = 1, .incarnation = huge()};
      case 6:
        return commits_too_much(m);
      default:
        return with_huge_number(m);
    }
  }
  static Lie commits_too_much(core::Heartbeat m) {
    m.commit = m.last.seq + 1;
    return m;
  }
  Lie operator()(core::Order m) {
    if (m.entries.empty() || rng.below(3) == 0) return m.leader = other_than(m.leader), m;
    core::EventRef& event = m.entries[rng.below(m.entries.size())].event;
    core::Event forged = *event;
    forged.id.number += 1'000'000;
    event = std::make_shared<const core::Event>(std::move(forged));
    return m;
  }
  Lie operator()(core::Ack m) {
    if (m.hops > 0) return std::nullopt;
    if (rng.below(2) == 0) return m.matched = huge(), m;
    return m.voter = other_than(m.voter), m;
  }
  Lie operator()(core::Promise m) { return m.last.epoch = huge(), m; }
  Lie operator()(core::Refuse m) { return m.promised = far_epoch(), m; }
  Lie operator()(core::Recovery m) { return m.crashes[to] = huge(), m; }
  Lie operator()(const auto&) { return std::nullopt; }
};

}  // namespace

[[gnu::noinline]] std::optional<core::Message> forgery_after(const core::Message& truth, core::Member to,
                                                             const core::Config& group) {
  const auto time = static_cast<std::uint64_t>(truth.sent.ns);
  Forger forger{group, truth.from, to, core::Rng::stream(time, core::Purpose::fault, {to, truth.body.index()})};
  Forger::Lie lie = std::visit(forger, truth.body);
  if (!lie) return std::nullopt;
  return core::Message{truth.from, std::move(*lie), truth.sent, truth.number};
}

}  // namespace sim
