// Independent faults of random scenarios.
#include <algorithm>
#include <vector>

#include "sim/scenario/faults.hpp"
#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

using Who = Atom::Who;

Atom word(Who who) {
  return {.who = who};
}

Atom member(std::size_t index) {
  return {.who = Who::member, .member = static_cast<Member>(index)};
}

Target some_words(Random& random, std::size_t) {
  return {word(random.pick(std::array{Who::leader, Who::leader, Who::followers, Who::highest, Who::lowest,
                                      Who::minority, Who::majority, Who::crashed}))};
}

Target one_member(Random& random, std::size_t nodes) {
  return {member(random.below(nodes))};
}

Target some_members(Random& random, std::size_t nodes) {
  Target out;
  for (std::size_t i = 0; i < nodes; ++i)
    if (random.one_in(3)) out.push_back(member(i));
  return out.empty() ? one_member(random, nodes) : out;
}

Target random_nodes(Random& random, std::size_t nodes) {
  const std::uint64_t most = std::max<std::uint64_t>(1, (nodes - 1) / 2);
  return {{.who = Who::random, .count = static_cast<std::uint32_t>(1 + random.below(most))}};
}

Target everybody(Random&, std::size_t) {
  return {word(Who::all)};
}

constexpr std::array kTargets{some_words, some_words, one_member, some_members, random_nodes, everybody};

// What the faults of one scenario are drawn from.
struct FaultChoices {
  std::size_t nodes;
  WeightedChoice<kTargets.size()> targets;
  std::int64_t least_kbits;  // least bandwidth of a faulty link, in kbit/s
  bool it = false;           // the present fault is triggered by a record of a node, which `it` can name
};

Target draw_target(Random& random, const FaultChoices& choices) {
  if (choices.it && random.one_in(2)) return {word(Who::it)};
  return kTargets[choices.targets.draw(random)](random, choices.nodes);
}

// A target for the other end of a link. If it would be the same single node, it becomes `all`.
Target other_end(Random& random, const FaultChoices& choices, const Target& first) {
  Target out = draw_target(random, choices);
  const bool same = out.size() == 1 && first.size() == 1 && out[0].who == first[0].who && out[0].who != Who::random &&
                    out[0].member == first[0].member;
  return same ? Target{word(Who::all)} : out;
}

Action draw_crash(Random& random, const FaultChoices& choices) {
  return Crash{draw_target(random, choices)};
}

Action draw_restart(Random& random, const FaultChoices& choices) {
  return Restart{random.one_in(2) ? Target{word(Who::crashed)} : draw_target(random, choices)};
}

Action draw_pause(Random& random, const FaultChoices& choices) {
  return Pause{draw_target(random, choices)};
}

Action draw_isolate(Random& random, const FaultChoices& choices) {
  return Isolate{draw_target(random, choices)};
}

Action draw_partition(Random& random, const FaultChoices& choices) {
  Partition out;
  out.groups.resize(2 + random.below(2));
  for (std::size_t i = 0; i < choices.nodes; ++i)
    if (!random.one_in(8)) out.groups[random.below(out.groups.size())].push_back(member(i));
  std::erase_if(out.groups, [](const Target& group) { return group.empty(); });
  if (out.groups.empty()) out.groups.push_back(one_member(random, choices.nodes));
  return out;
}

Action draw_shape(Random& random, const FaultChoices& choices) {
  if (choices.nodes < 2) return draw_partition(random, choices);
  return ShapedPartition{choices.nodes < 3
                             ? random.pick(std::array{Shape::halves, Shape::one})
                             : random.pick(std::array{Shape::halves, Shape::one, Shape::bridge, Shape::ring})};
}

template <bool both>
Action draw_cut(Random& random, const FaultChoices& choices) {
  const Target from = draw_target(random, choices);
  return Cut{from, other_end(random, choices, from), both};
}

Action draw_link(Random& random, const FaultChoices& choices) {
  LinkPatch patch;
  if (random.one_in(2)) patch.latency = draw_latency(random, Duration::ms(800));
  if (random.one_in(2)) patch.duplicate_ppm = random.ppm(500'000);
  // Only with a latency of its own: otherwise it could hold up messages that another fault lets overtake.
  if (patch.latency && random.one_in(2)) patch.reorder_ppm = random.ppm(500'000);
  if (random.one_in(4))
    patch.bits_per_second = 1'000 * static_cast<std::uint64_t>(random.between(choices.least_kbits, 2'000));
  if (random.one_in(2) || !(patch.latency || patch.duplicate_ppm || patch.reorder_ppm || patch.bits_per_second))
    patch.loss_ppm = random.ppm(900'000);
  const Target from = draw_target(random, choices);
  return LinkFault{from, other_end(random, choices, from), patch, random.one_in(2)};
}

Action draw_drift(Random& random, const FaultChoices& choices) {
  const std::int64_t most = random.one_in(4) ? 100'000 : 5'000;  // 5000 ppm is what the group assumes
  return ClockFault{draw_target(random, choices), static_cast<std::int32_t>(random.between(-most, most)), {}};
}

Action draw_step(Random& random, const FaultChoices& choices) {
  return ClockFault{draw_target(random, choices), {}, random.one_in(2) ? random.ms(1, 5'000) : random.ms(-5'000, -1)};
}

template <DiskFault::What what>
Action draw_disk(Random& random, const FaultChoices& choices) {
  DiskFault out{.what = what, .who = draw_target(random, choices)};
  if (what == DiskFault::What::slow) out.latency = draw_latency(random, Duration::ms(100));
  return out;
}

// Damages one disk at a time. If a quorum lost its memory, the group would halt by design and test nothing any more.
Action draw_damage(Random& random, const FaultChoices& choices) {
  const Target who = choices.it ? Target{word(Who::it)} : one_member(random, choices.nodes);
  return DiskFault{.what = DiskFault::What::corrupt, .who = who};
}

Action draw_heal(Random&, const FaultChoices&) {
  return HealAll{};
}

// Faults of the disks come last.
constexpr std::array kKinds{draw_crash,
                            draw_restart,
                            draw_pause,
                            draw_isolate,
                            draw_partition,
                            draw_shape,
                            draw_cut<false>,
                            draw_cut<true>,
                            draw_link,
                            draw_drift,
                            draw_step,
                            draw_heal,
                            draw_disk<DiskFault::What::lose_unsynced>,
                            draw_disk<DiskFault::What::torn_write>,
                            draw_disk<DiskFault::What::full>,
                            draw_disk<DiskFault::What::slow>,
                            draw_damage};
constexpr std::size_t kDiskKinds = 5;
constexpr std::size_t kFirstOfDisks = kKinds.size() - kDiskKinds;

std::optional<Duration> draw_end(Random& random, const Action& action) {
  const bool must = has_effect(action, effect::kDegradeLinks | effect::kDisk | effect::kDamage);
  if (!can_end(action) || (!must && random.one_in(5))) return std::nullopt;
  return random.one_in(2) ? random.ms(50, 1'500) : random.ms(50, 8'000);
}

Trigger draw_at(Random& random, Duration from, Duration until) {
  return At{random.span(from, until)};
}

Trigger draw_every(Random& random, Duration from, Duration until) {
  return Every{random.ms(800, 6'000), random.span(from, until), until};
}

Trigger draw_when(Random& random, Duration, Duration) {
  using core::Kind;
  const Kind kind =
      random.pick(std::array{Kind::order, Kind::deliver, Kind::commit, Kind::role, Kind::leader, Kind::suspect,
                             Kind::trust, Kind::send, Kind::recv, Kind::drop, Kind::submit, Kind::ack, Kind::crash,
                             Kind::restart, Kind::snapshot, Kind::reject, Kind::fault, Kind::heal});
  const std::uint64_t nth = 1 + random.below(std::uint64_t{1} << random.below(9));
  return When{kind, nth, random.one_in(3) ? random.ms(1, 50) : Duration{}};
}

constexpr std::array kTriggers{draw_at, draw_every, draw_when};

bool comes_from_node(const Trigger& trigger) {
  const auto* when = std::get_if<When>(&trigger);
  return when != nullptr && when->kind != core::Kind::fault && when->kind != core::Kind::heal;
}

// Moves a link fault with a time so that it ends by `until`.
void keep_within(Fault& fault, Duration until) {
  if (!fault.lasts || std::holds_alternative<When>(fault.trigger)) return;
  const Duration latest = std::max(Duration::ms(1), until - *fault.lasts);
  if (auto* at = std::get_if<At>(&fault.trigger)) at->at = std::min(at->at, latest);
  if (auto* every = std::get_if<Every>(&fault.trigger)) {
    every->until = latest;
    every->from = std::min(every->from, latest);
  }
}

// When a bandwidth fault ends, the link still has to send all messages queued before, and new ones wait. So a faulty
// link must keep up with the workload; or, with large events, send a full window of the protocol (256 KiB) in two
// seconds.
std::int64_t least_kbits(const Scenario& scenario) {
  constexpr std::int64_t kHeader = 100;  // bytes
  std::int64_t asked = 50;
  for (const SubmitLoad& load : scenario.workload)
    asked += (std::int64_t{load.size} + kHeader) * 8 * Duration::ms(1).ns / load.interval.ns;
  return std::min<std::int64_t>(asked, 1'000);
}

// Damage shows only when the node restarts. So most damaged nodes crash soon after.
void draw_restart_after_damage(Random& random, std::vector<Fault>& faults, Duration until) {
  const Fault damage = faults.back();
  const auto* at = std::get_if<At>(&damage.trigger);
  if (at == nullptr || random.one_in(3)) return;
  const Duration when = std::min(until, at->at + random.ms(0, 2'000));
  faults.push_back({.trigger = At{when}, .action = Crash{nodes_of(damage.action)}, .lasts = random.ms(50, 3'000)});
}

}  // namespace

Latency draw_latency(Random& random, Duration slowest) {
  using enum Latency::Shape;
  const Duration b = random.span(Duration::ms(1), slowest);
  const Duration a = random.span(Duration::ms(1), b);
  switch (random.pick(std::array{fixed, uniform, normal, lognormal, exponential})) {
    case fixed:
      return {fixed, a, {}};
    case uniform:
      return {uniform, a, b};
    case normal:
      return {normal, b / 2, b / 8};
    case lognormal:
      return {lognormal, a, b};
    default:
      return {exponential, b / 4, {}};
  }
}

void draw_faults(Random& random, Scenario& scenario, Duration from, Duration until) {
  FaultChoices choices{.nodes = scenario.group.size(),
                       .targets = WeightedChoice<kTargets.size()>(random),
                       .least_kbits = least_kbits(scenario)};
  WeightedChoice<kKinds.size()> kinds(random);
  const WeightedChoice<kTriggers.size()> triggers(random);
  const bool disks = scenario.group.storage == core::Storage::durable;
  for (std::size_t kind = kFirstOfDisks; !disks && kind < kKinds.size(); ++kind) kinds.leave_out(kind);
  if (!kinds.any()) return;
  for (std::int64_t left = random.between(1, 8); left > 0; --left) {
    Fault fault{.trigger = kTriggers[triggers.draw(random)](random, from, until), .action = HealAll{}, .lasts = {}};
    choices.it = comes_from_node(fault.trigger);
    fault.action = kKinds[kinds.draw(random)](random, choices);
    fault.lasts = draw_end(random, fault.action);
    if (has_effect(fault.action, effect::kDegradeLinks)) keep_within(fault, until);
    scenario.faults.push_back(std::move(fault));
    if (destroys_state(scenario.faults.back().action)) draw_restart_after_damage(random, scenario.faults, until);
  }
}

// Crashes and cuts are likelier than in draw_faults(): they are what makes a moment matter.
void draw_fault_when(Random& random, Scenario& scenario, const When& when) {
  const FaultChoices choices{.nodes = scenario.group.size(),
                             .targets = WeightedChoice<kTargets.size()>(random),
                             .least_kbits = least_kbits(scenario),
                             .it = true};
  const std::size_t kinds = scenario.group.storage == core::Storage::durable ? kKinds.size() : kFirstOfDisks;
  const auto draw = random.one_in(2) ? kKinds[random.below(kinds)]
                                     : random.pick(std::array{draw_crash, draw_crash, draw_isolate, draw_cut<false>});
  Fault fault{.trigger = when, .action = draw(random, choices), .lasts = {}};
  if (can_end(fault.action)) fault.lasts = random.ms(10, std::int64_t{16} << random.below(10));
  scenario.faults.push_back(std::move(fault));
}

// Not those of the calm: the nodes that it leaves out have to be down at once. Nor beside an old copy of a disk: a
// leader that hands over begins an epoch, which that copy would take back before any peer could object.
void draw_planned_stops(std::uint64_t seed, Scenario& out) {
  constexpr std::uint64_t kPlannedStops = 45;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kPlannedStops})};
  if (!random.one_in(6) || has_disk_fault(out, DiskFault::What::rollback)) return;
  for (Fault& fault : out.faults)
    if (auto* crash = std::get_if<Crash>(&fault.action); crash != nullptr && fault.lasts && !random.one_in(3))
      *crash = {.who = std::move(crash->who), .orderly = true};
}

}  // namespace sim
