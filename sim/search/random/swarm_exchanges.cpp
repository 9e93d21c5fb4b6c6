// Scenarios that aim at the rare exchanges of the protocol: claims, fetches, recoveries, snapshots and changes of the
// voters. On a usual network each is over in milliseconds, so faults at random times hardly ever meet one. Here a chain
// of operations causes many, slow links and disks draw them out, and further faults wait for their messages.
#include <algorithm>

#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

struct Exchanges {
  Random& random;
  Scenario& scenario;
  Duration end;
  Duration slow;  // the scale of delays
  Member favourite = static_cast<Member>(random.below(scenario.group.size()));

  [[nodiscard]] static Target word(Atom::Who who) { return {{.who = who}}; }
  [[nodiscard]] Member any_member() const { return static_cast<Member>(random.below(scenario.group.size())); }
  [[nodiscard]] Target some_member() const {
    return {{.who = Atom::Who::member, .member = random.one_in(2) ? favourite : any_member()}};
  }
  // Long enough for the others to give a node up.
  [[nodiscard]] Duration absence() const {
    const Duration detection = rough_detection_time(scenario.group.timing);
    return random.span(detection, detection * 5 / 2);
  }
  void add(const Trigger& trigger, Action action, std::optional<Duration> lasts = {}) const {
    if (const auto* at = std::get_if<At>(&trigger)) {
      if (at->at >= end) return;
      if (lasts) lasts = std::min(*lasts, end - at->at);
    }
    scenario.faults.push_back({.trigger = trigger, .action = std::move(action), .lasts = lasts});
  }
  void lose_disk(const Trigger& trigger, const Target& who) const {
    add(trigger, DiskFault{.what = DiskFault::What::corrupt, .who = who});
    add(trigger, Crash{who}, random.ms(1, 30));
  }
  [[nodiscard]] static LinkPatch delay(Duration least, Duration most) {
    LinkPatch patch;
    patch.latency = Latency{Latency::Shape::uniform, least, most};
    patch.reorder_ppm = 1'000'000;
    return patch;
  }
};

// Operations: each begins at a time, and causes some exchange.

void restart_leader(const Exchanges& draw, Duration at) {
  draw.add(At{at}, Crash{Exchanges::word(Atom::Who::leader)}, draw.random.ms(10, 1'500));
}

void isolate_leader(const Exchanges& draw, Duration at) {
  draw.add(At{at}, Isolate{Exchanges::word(Atom::Who::leader)}, draw.absence());
}

void split_group(const Exchanges& draw, Duration at) {
  const Shape shape = draw.random.pick(std::array{Shape::halves, Shape::halves, Shape::bridge, Shape::ring});
  draw.add(At{at}, ShapedPartition{shape}, draw.absence());
}

void wipe_member(const Exchanges& draw, Duration at) {
  draw.lose_disk(At{at}, draw.some_member());
}

void leave_and_return(const Exchanges& draw, Duration at) {
  const Target who = draw.some_member();
  const Duration back = at + draw.random.ms(500, 3'000);
  if (back >= draw.end) return;
  if (draw.random.one_in(2)) {
    draw.scenario.membership.push_back({.kind = MembershipChange::Kind::leave, .who = who, .at = at});
    draw.scenario.membership.push_back({.kind = MembershipChange::Kind::join, .who = who, .at = back});
  } else {
    draw.add(At{at}, Remove{who});
    draw.add(At{back}, Restart{who});
  }
}

// A client that got no answer tries another node.
void submit_twice(const Exchanges& draw, Duration at) {
  std::vector<PlannedEvent>& events = draw.scenario.events;
  const std::string client = "client" + std::to_string(events.size());
  for (const Duration time : {at, at + draw.random.ms(0, 2'000)})
    events.push_back({.name = "e" + std::to_string(events.size() + 1),
                      .from = draw.any_member(),
                      .at = time,
                      .after = {},
                      .client = client});
}

// More than a node sends ahead, and more than one message carries.
void submit_bulk(const Exchanges& draw, Duration at) {
  if (draw.scenario.workload.size() > 1) return;
  const Duration interval = draw.random.ms(1, 20);
  draw.scenario.workload.push_back({.interval = interval,
                                    .from = draw.some_member(),
                                    .start = at,
                                    .stop = at + interval * draw.random.between(5, 40),
                                    .size = 16'000});
}

constexpr std::array kOperations{restart_leader,   isolate_leader, split_group, wipe_member,
                                 leave_and_return, submit_twice,   submit_bulk};

// Strikes: each waits for a message, and hits its sender or receiver.

void strike_memory(const Exchanges& draw, const When& when) {
  draw.lose_disk(when, Exchanges::word(Atom::Who::it));
}

void strike_process(const Exchanges& draw, const When& when) {
  draw.add(when, Crash{Exchanges::word(Atom::Who::it)}, draw.random.ms(1, 100));
}

void strike_links(const Exchanges& draw, const When& when) {
  When later = when;
  if (draw.random.one_in(2)) later.plus = draw.random.span({}, draw.slow);
  draw.add(later, Isolate{Exchanges::word(Atom::Who::it)}, draw.absence());
}

void strike_latency(const Exchanges& draw, const When& when) {
  LinkFault fault{Exchanges::word(Atom::Who::it), Exchanges::word(Atom::Who::all),
                  Exchanges::delay({}, draw.random.ms(200, 4'000))};
  fault.patch.duplicate_ppm = 500'000;
  if (draw.random.one_in(2)) std::swap(fault.from, fault.to);
  draw.add(when, std::move(fault), draw.random.ms(50, 1'000));
}

constexpr std::array kStrikes{strike_memory, strike_process, strike_links, strike_latency};

constexpr auto kRareTypes = [] {
  using enum core::MessageType;
  return std::array{claim, promise, fetch, entries, coordinator, nack, state_sync, join, leave, recover, recovery};
}();

void draw_strikes(const Exchanges& draw) {
  Random& random = draw.random;
  const WeightedChoice<kStrikes.size()> strikes(random);
  const WeightedChoice<kRareTypes.size()> types(random);
  for (std::int64_t left = random.between(1, 8); left > 0; --left) {
    const When when{.kind = random.one_in(2) ? core::Kind::send : core::Kind::recv,
                    .nth = 1 + random.below(random.one_in(2) ? 3 : 4 * draw.scenario.group.size()),
                    .plus = {},
                    .type = std::string{name_of(kRareTypes[types.draw(random)])}};
    kStrikes[strikes.draw(random)](draw, when);
  }
}

// The first message of a type on each link arrives once more, long after its exchange.
void draw_late_copies(const Exchanges& draw) {
  const core::MessageType type = draw.random.pick(kRareTypes);
  for (Member from = 0; from < draw.scenario.group.size(); ++from)
    for (Member to = 0; to < draw.scenario.group.size(); ++to)
      if (from != to)
        draw.scenario.messages.push_back({.link = {from, to},
                                          .type = type,
                                          .what = MessageFate::What::copy,
                                          .at = draw.random.span(draw.end / 3, draw.end)});
}

// As many members as the group can spare lose their state, and copy it over thin links. Meanwhile others are to go.
void change_voters_during_recovery(const Exchanges& draw) {
  Random& random = draw.random;
  const std::size_t nodes = draw.scenario.group.size();
  const std::size_t forgetful = (nodes - 1) / 2;
  const std::size_t leavers = nodes - (2 * forgetful);  // without them, half of the voters are recovering
  const auto nth = [&](std::size_t place) {
    return Target{{.who = Atom::Who::member, .member = static_cast<Member>((draw.favourite + place) % nodes)}};
  };
  const Duration filled = random.ms(3'000, 5'000);
  draw.scenario.workload.push_back({.interval = random.ms(10, 30),
                                    .from = draw.some_member(),
                                    .start = filled - Duration::s(1),
                                    .stop = filled - Duration::ms(500),
                                    .size = 15'000});
  LinkPatch thin;
  thin.bits_per_second = static_cast<std::uint64_t>(random.between(2, 8)) * 100'000;
  for (std::size_t i = 0; i < forgetful; ++i) {
    draw.add(At{filled}, LinkFault{Exchanges::word(Atom::Who::all), nth(i), thin}, draw.end);
    draw.lose_disk(At{filled}, nth(i));
  }
  for (std::size_t i = forgetful; i < forgetful + leavers; ++i) {
    const Duration at = filled + random.ms(0, 3'000);
    if (random.one_in(2))
      draw.scenario.membership.push_back({.kind = MembershipChange::Kind::leave, .who = nth(i), .at = at});
    else
      draw.add(At{at}, Remove{nth(i)});
  }
}

void draw_operations_and_strikes(const Exchanges& draw) {
  Random& random = draw.random;
  const Duration end = draw.end;
  const Target all = Exchanges::word(Atom::Who::all);
  if (!random.one_in(3)) {
    LinkPatch slow = Exchanges::delay({}, draw.slow);
    slow.loss_ppm = random.one_in(2) ? 0 : random.ppm(300'000);
    draw.add(At{Duration::ms(1)}, LinkFault{all, all, slow}, end);
  }
  if (random.one_in(4)) {
    const Latency sync{Latency::Shape::uniform, {}, draw.slow};
    draw.add(At{Duration::ms(1)}, DiskFault{.what = DiskFault::What::slow, .who = draw.some_member(), .latency = sync},
             end);
  }
  const WeightedChoice<kOperations.size()> operations(random);
  const Duration gap = random.ms(1'000, 4'000);
  for (Duration at = random.ms(1'500, 3'000); at < end; at = at + random.span({}, gap))
    kOperations[operations.draw(random)](draw, at);
  draw_strikes(draw);
  if (random.one_in(2)) draw_late_copies(draw);
}

}  // namespace

void draw_exchanges(Random& random, Scenario& out, Duration end) {
  constexpr std::uint64_t kLongRecovery = 26;  // the stream's key
  const Target all = Exchanges::word(Atom::Who::all);
  out.group.storage = core::Storage::durable;
  if (random.one_in(2)) out.group.takeover = core::Takeover::eager;
  if (random.one_in(3)) out.group.snapshot_every = 2 + random.below(5);
  out.network.loss_ppm = 0;
  out.network.bits_per_second = LinkModel{}.bits_per_second;
  out.workload = {{.interval = random.ms(100, 600), .from = all, .start = {}, .stop = end, .size = 20}};
  const Exchanges draw{random, out, end, random.span(Duration::ms(10), out.group.timing.answer_timeout)};
  if (Random{core::Rng::stream(out.seed, core::Purpose::fault, {kLongRecovery})}.one_in(16))
    change_voters_during_recovery(draw);
  else
    draw_operations_and_strikes(draw);
  out.faults.push_back({.trigger = At{end + Duration::ms(1)}, .action = Calm{all}, .lasts = {}});
}

}  // namespace sim
