#include "sim/search/styles/troubles.hpp"

#include "sim/run/world/resolved_fault.hpp"
#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

// A node that the target does not name, if there is one.
Target other_node(Draft& draft, const Target& who) {
  if (who == current_leader()) return {{.who = Atom::Who::follower}};
  for (const Member node : draft.shuffled_nodes())
    if (std::ranges::count(who, node, &Atom::member) == 0) return only(node);
  return everybody();
}

Action draw_partition(Draft& draft, const Target& who) {
  constexpr std::array kShapes{Shape::halves, Shape::one, Shape::bridge, Shape::ring};
  if (who.front().who != Atom::Who::member || draft.random.one_in(2))
    return ShapedPartition{kShapes[draft.random.below(draft.nodes() < 3 ? 2 : kShapes.size())]};
  Target others;
  for (Member node = 0; node < draft.nodes(); ++node)
    if (std::ranges::count(who, node, &Atom::member) == 0) others.push_back(only(node).front());
  return Partition{{who, others}};
}

LinkPatch draw_patch(Draft& draft) {
  constexpr std::uint64_t kThinnest = 32'000;  // bits a second
  Random& random = draft.random;
  LinkPatch patch;
  if (random.one_in(2))
    patch.latency = draw_latency(random, random.log_span(Duration::ms(100), Duration::ms(1'600)));
  else if (random.one_in(3))
    patch.bits_per_second = kThinnest << random.below(6);
  if ((!patch.latency && !patch.bits_per_second) || random.one_in(2)) patch.loss_ppm = 100'000 + random.ppm(800'000);
  if (draft.allows(FaultKind::duplicate) && random.one_in(4)) patch.duplicate_ppm = random.ppm(500'000);
  return patch;
}

// To or from the nodes, or both.
Action draw_link_fault(Draft& draft, Trouble trouble, Target from) {
  Target to = draft.random.one_in(4) ? everybody() : other_node(draft, from);
  if (draft.random.one_in(2)) std::swap(from, to);
  const bool both = draft.random.one_in(2);
  if (trouble == Trouble::cut) return Cut{from, to, both};
  return LinkFault{from, to, draw_patch(draft), both};
}

std::int32_t most_drift(const Scenario& given) {
  constexpr std::int32_t kUsualBound = 50'000;  // ppm
  return given.test->bounds_drift ? static_cast<std::int32_t>(given.group.timing.clock_drift_max_ppm) : kUsualBound;
}

std::int32_t draw_drift(Draft& draft) {
  const std::int32_t most = most_drift(draft.search.given);
  return static_cast<std::int32_t>(draft.random.between(-most, most));
}

Action draw_action(Draft& draft, Trouble trouble, const Target& who) {
  using Disk = DiskFault::What;
  Random& random = draft.random;
  switch (trouble) {
    case Trouble::isolate:
      return Isolate{who};
    case Trouble::partition:
      return draw_partition(draft, who);
    case Trouble::pause:
      return Pause{who};
    case Trouble::drift:
      return ClockFault{who, draw_drift(draft), {}};
    case Trouble::step: {
      const std::int64_t sign = random.one_in(2) ? 1 : -1;
      return ClockFault{who, {}, random.log_span(Duration::ms(250), Duration::s(64)) * sign};
    }
    case Trouble::slow_disk:
      return DiskFault{Disk::slow,
                       who,
                       {Latency::Shape::fixed,
                        random.log_span(draft.timeout / 16, std::min(draft.timeout * 2, Duration::s(4))),
                        {}}};
    case Trouble::hanging_disk:
      return DiskFault{Disk::hang, who};
    case Trouble::full_disk:
      return DiskFault{Disk::full, who};
    case Trouble::io_error:
      return DiskFault{.what = Disk::io_error, .who = who, .once = random.one_in(2)};
    case Trouble::rolling_restart:
      return RollingRestart{everybody(), random.log_span(draft.timeout / 8, draft.timeout * 2)};
    default:
      return draw_link_fault(draft, trouble, who);
  }
}

}  // namespace

Troubles allowed_of(const Draft& draft, Troubles troubles) {
  using enum FaultKind;
  constexpr std::array kKinds{partition, partition, partition, link, pause,    clock,
                              clock,     slow,      hang,      full, io_error, crash};
  std::erase_if(troubles, [&](Trouble one) {
    if (one == Trouble::stop) return !draft.may_stop();
    const FaultKind kind = kKinds.at(static_cast<std::size_t>(one));
    return !draft.allows(kind) || !can_have_effect(kind, draft.search);
  });
  return troubles;
}

Troubles usual_troubles(const Draft& draft) {
  using enum Trouble;
  return allowed_of(draft, {isolate, isolate, isolate, partition, partition, cut, link, pause, drift, step, slow_disk,
                            hanging_disk, hanging_disk, rolling_restart, stop, stop, stop, stop});
}

Trouble one_of(Draft& draft, const Troubles& troubles) {
  return troubles[draft.random.below(troubles.size())];
}

void add_trouble(Draft& draft, Trouble trouble, const Target& who, const Trigger& trigger, Duration lasts) {
  if (trouble == Trouble::stop) return draft.add_stop(trigger, who, lasts);
  Action action = draw_action(draft, trouble, who);
  if (auto* rolling = std::get_if<RollingRestart>(&action)) {  // each node has its turn before the run ends
    const Duration left = std::max(draft.until - std::get<At>(trigger).at, draft.timeout);
    const Duration step = Duration::ms(1 + (left.ns / 2'000'000 / static_cast<std::int64_t>(draft.nodes())));
    rolling->wait = std::min(rolling->wait, step);
    lasts = std::min(lasts, step);
  }
  draft.add(trigger, std::move(action), lasts);
}

// A stream of its own keeps the rest of the run as it is drawn without this.
void hold_clocks_at_bounds(Draft& draft) {
  constexpr std::uint64_t kClocks = 27;  // the stream's key
  constexpr std::uint64_t kOneIn = 8;
  Random random{core::Rng::stream(draft.out.seed, core::Purpose::fault, {kClocks})};
  const std::int32_t most = most_drift(draft.search.given);
  if (!draft.allows(FaultKind::clock) || most == 0 || !random.one_in(kOneIn)) return;
  std::array<std::vector<Member>, 2> ends;  // the fast nodes, and the slow ones
  const bool must_differ = draft.nodes() > 1;
  do {
    ends = {};
    for (Member node = 0; node < draft.nodes(); ++node) ends.at(random.below(2)).push_back(node);
  } while (must_differ && (ends[0].empty() || ends[1].empty()));
  if (!ends[0].empty()) draft.add(At{}, ClockFault{named(ends[0]), most, {}});
  if (!ends[1].empty()) draft.add(At{}, ClockFault{named(ends[1]), -most, {}});
}

}  // namespace sim
