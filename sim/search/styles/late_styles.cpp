// Styles in which single messages are late or lost while requests collide.
#include <algorithm>

#include "sim/search/styles/collisions.hpp"

namespace sim {
namespace {

// All links delay and reorder until the faults end.
class LateLinks {
 public:
  // `tail`: how many times the median latency its 99th percentile is.
  LateLinks(Draft& draft, Duration median, std::int64_t tail, std::uint32_t loss_ppm = 0)
      : hop{median},
        requests{draft, median},
        draft_{draft},
        rare_{draft.rare(draft.search.probe.messages)},
        all_{everybody(),
             everybody(),
             {Latency{Latency::Shape::lognormal, hop, hop * tail}, loss_ppm, {}, 1'000'000, {}}} {
    draft.add(At{start()}, all_);
  }

  [[nodiscard]] Duration start() const { return draft_.out.servers ? draft_.begin : Duration{}; }

  // So many drawn times for each ten timeouts.
  std::vector<Duration> times(std::int64_t rate) {
    std::vector<Duration> all(static_cast<std::size_t>((draft_.until - start()).ns / draft_.timeout.ns * rate / 10));
    for (Duration& at : all) at = draft_.between(start() + hop * 12, draft_.until - hop * 4);
    return all;
  }

  [[nodiscard]] std::vector<When> rare_messages(core::Kind kind, std::uint64_t most, Duration plus = {}) const {
    std::vector<When> all;
    all.reserve(most);
    for (std::uint64_t i = 0; i < most; ++i)
      all.push_back({.kind = kind,
                     .nth = 1 + (i * std::max<std::uint64_t>(1, rare_.count / 4)),
                     .plus = plus,
                     .type = rare_.when.type,
                     .after = draft_.out.servers ? std::optional{start()} : std::nullopt,
                     .bytes = rare_.when.bytes});
    return all;
  }

  // Ends the last silence. Unlike `isolate` and `cut`, it spares the messages that are on their way.
  void silence(const Trigger& trigger, const Target& who, const Target& others = everybody()) {
    draft_.add(trigger, HealAll{});
    draft_.add(trigger, all_);
    draft_.add(trigger, LinkFault{who, others, {{}, 1'000'000, {}, {}, {}}, true});
  }

  void restart(const Trigger& trigger, const Target& who) {
    constexpr int kMostOfServers = 4;  // their starts are slow
    if (!draft_.may_stop() || (draft_.out.servers && restarts_ == kMostOfServers)) return;
    ++restarts_;
    draft_.add_stop(trigger, who, Duration::us(100));
  }
  void restart_soon(Duration after, Member node) { restart(At{after + draft_.between(hop, hop * 3)}, only(node)); }

  const Duration hop;
  Collisions requests;

 private:
  Draft& draft_;
  const Moment& rare_;
  LinkFault all_;
  int restarts_ = 0;
};

constexpr Duration kAfterSend = Duration::us(20);

// One node after the other falls silent for about so long. Returns when.
std::vector<Duration> silence_in_turn(Draft& draft, LateLinks& links, Duration each) {
  std::vector<Duration> times;
  std::size_t node = draft.any_node();
  for (Duration at = links.start() + Duration::us(1); at < draft.until;
       at = at + draft.between(each / 2, each * 3 / 2)) {
    node = (node + 1 + draft.random.below(draft.nodes() - 1)) % draft.nodes();
    links.silence(At{at}, only(static_cast<Member>(node)));
    times.push_back(at);
  }
  return times;
}

void write_and_restart(Draft& draft, LateLinks& links, const std::vector<Duration>& writes) {
  for (const Duration at : writes)
    for (int left = 3; left > 0; --left) links.requests.add(at, {draft.any_node()});
  links.requests.end();
  if (draft.out.servers || draft.random.one_in(2)) return links.restart(At{draft.until - links.hop}, everybody());
  for (const When& when : links.rare_messages(core::Kind::send, 20, kAfterSend))
    if (draft.random.one_in(3)) links.restart(when, struck_node());
}

}  // namespace

// No partition, but much loss, and a few very late messages. A stream would only stall with so much of either.
void draw_race(Draft& draft) {
  Random& random = draft.random;
  draft.last_for(12);
  const auto is_stream = [&](const Moment& message) { return draft.out.servers && message.when.type == "TCP"; };
  const std::uint32_t milder = std::ranges::any_of(draft.search.probe.messages, is_stream) ? 4 : 1;
  LateLinks links{draft, draft.timeout / 100, random.pick(std::array{40U, 300U}) / milder,
                  random.pick(std::array{100'000U, 200'000U, 300'000U}) / milder};
  const std::size_t size = random.one_in(2) ? 3 : 5;
  const bool restarts = random.one_in(2);
  for (const Duration at : links.times(20)) {
    const std::vector<Member> order = draft.shuffled_nodes();
    const std::size_t spread = random.below(5) < 3 ? 1 : order.size();
    std::vector<Member> asked(size);
    for (std::size_t i = 0; i < size; ++i) asked[i] = order[i % spread];
    links.requests.add(at, asked);
    if (restarts && random.one_in(5)) links.restart_soon(at, draft.any_node());
  }
  links.requests.end();
}

// Two nodes compete for a third, and whoever gets a rare message is slow to use it.
void draw_bridge(Draft& draft) {
  draft.last_for(4);
  LateLinks links{draft, draft.timeout / 100, draft.random.pick(std::array{3, 15})};
  const std::vector<Member> nodes = draft.shuffled_nodes();
  links.silence(At{links.start() + Duration::us(1)}, only(nodes[0]), only(nodes[1]));
  const Duration delay = draft.timeout * 6 / 10;
  for (const When& when : links.rare_messages(core::Kind::recv, 12))
    draft.add(when,
              LinkFault{struck_node(),
                        everybody(),
                        {Latency{Latency::Shape::uniform, delay, delay + links.hop * 2}, {}, {}, {}, {}}},
              delay);
  if (draft.random.one_in(2)) {
    for (const When& when : links.rare_messages(core::Kind::send, 12, kAfterSend)) links.restart(when, struck_node());
    for (const Duration at : links.times(20)) links.requests.add(at, nodes);
  } else {
    for (const Duration at : links.times(10)) {
      for (int left = 3; left > 0; --left)
        links.requests.add(at, nodes);  // a restart is dear, so it serves several keys
      links.restart_soon(at, nodes.back());
    }
  }
  links.requests.end();
}

// From the start on, messages take about as long as the nodes wait for them. So rounds overlap, and answers come in a
// later round than they were meant for. Such errors show soon or never, so the run is short. A node that logs a line
// has usually decided something; if it is cut off then, the others may decide otherwise.
void draw_short_run(Draft& draft) {
  constexpr std::uint32_t kMostLoss = 300'000;
  Random& random = draft.random;
  const Duration timeout = draft.timeout;
  draft.until = random.span(timeout * 8, timeout * 16);
  if (!draft.out.events.empty()) draft.last_as_given();
  LinkPatch slow;
  slow.latency = {Latency::Shape::exponential, random.log_span(timeout / 6, timeout * 2), {}};
  slow.reorder_ppm = 1'000'000;
  if (random.one_in(3)) slow.loss_ppm = random.ppm(kMostLoss);
  draft.add(At{}, LinkFault{everybody(), everybody(), slow});
  if (draft.allows(FaultKind::partition) && !random.one_in(4)) {
    const std::uint64_t line = random.one_in(3) ? 1 + random.below(8) : 1;
    draft.add(When{.kind = core::Kind::log, .nth = line, .plus = {}}, Isolate{struck_node()}, timeout * 4);
  }
  if (!draft.may_stop() || !random.one_in(3)) return;
  for (Duration at = random.span({}, timeout * 2); at < draft.until; at = at + random.span(timeout / 4, timeout * 4))
    draft.add_stop(At{at}, only(draft.any_node()), Duration::ms(20));
}

// Each silence begins just after some writes.
void draw_rotation(Draft& draft) {
  draft.last_for(draft.out.servers ? 10 : 24);
  LateLinks links{draft, draft.timeout / 100, draft.out.servers ? 3 : draft.random.pick(std::array{3, 100, 300})};
  std::vector<Duration> writes = links.times(3);
  for (const Duration at : silence_in_turn(draft, links, draft.timeout * (draft.out.servers ? 20 : 14) / 10))
    writes.push_back(at - draft.between({}, links.hop * 6));
  write_and_restart(draft, links, writes);
}

// A node also falls silent shortly after each rare message.
void draw_pursuit(Draft& draft) {
  draft.last_for(draft.out.servers ? 12 : 24);
  LateLinks links{draft, draft.timeout / 50, 3};
  silence_in_turn(draft, links, draft.timeout * 5 / 2);
  for (When when : links.rare_messages(draft.random.one_in(2) ? core::Kind::send : core::Kind::recv, 40)) {
    when.plus = draft.between({}, links.hop * 15);
    links.silence(when, struck_node());
  }
  write_and_restart(draft, links, links.times(10));
}

}  // namespace sim
