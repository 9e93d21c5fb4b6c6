// Styles whose faults come at drawn times. Deep bugs need several in a row, each before the nodes have got over the
// last.
#include <algorithm>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/search/random/swarm_parts.hpp"
#include "sim/search/styles/link_troubles.hpp"
#include "sim/search/styles/troubles.hpp"

namespace sim {
namespace {

// Each run has only a few kinds.
Troubles draw_mix(Draft& draft) {
  using enum Trouble;
  const std::array<Troubles, 8> mixes{{{isolate},
                                       {isolate},
                                       {isolate},
                                       {draft.out.servers ? pause : isolate},
                                       {cut},
                                       {isolate, cut, pause},
                                       {draft.out.servers ? stop : cut},
                                       {}}};
  const Troubles mix = allowed_of(draft, draft.random.pick(mixes));
  return mix.empty() ? usual_troubles(draft) : mix;
}

// It is over at the end of that time, even without a calm.
void add_any_trouble(Draft& draft, Duration at, Duration lasts) {
  Troubles troubles = usual_troubles(draft);
  std::erase(troubles, Trouble::rolling_restart);
  if (troubles.empty()) return;
  const Trouble trouble = one_of(draft, troubles);
  add_trouble(draft, trouble, trouble == Trouble::stop && draft.random.one_in(3) ? everybody() : draft.minority(),
              At{at}, lasts);
}

// One to three kinds. A server may refuse to start on a failing disk, so that needs `restart_after`.
Troubles draw_overlapping_mix(Draft& draft, bool at_start) {
  using enum Trouble;
  Troubles mix;
  const Troubles usual = usual_troubles(draft);
  const Troubles errors = allowed_of(draft, {full_disk, io_error});
  for (std::int64_t left = draft.random.between(1, 3); left > 0; --left) mix.push_back(one_of(draft, usual));
  if (draft.may_stop() && draft.turn % 2 == 0) mix.back() = stop;
  const bool starts = at_start || std::ranges::count(mix, stop) > 0 || std::ranges::count(mix, rolling_restart) > 0;
  if (!errors.empty() && (!starts || draft.is_supervised()) && draft.random.one_in(2))
    mix.push_back(one_of(draft, errors));
  return mix;
}

// `times`: when faults begin here and at other nodes too.
void draw_timeline(Draft& draft, Trouble trouble, const Target& who, std::vector<Duration> times) {
  for (std::int64_t left = draft.random.between(times.empty() ? 1 : 0, 2); left > 0; --left)
    times.push_back(draft.random.span(draft.begin, draft.until));
  std::ranges::sort(times);
  Duration free{};
  for (const Duration at : times) {
    if (at < free) continue;
    const Duration lasts = draft.random.log_span(draft.timeout / 8, draft.timeout * 16);
    add_trouble(draft, trouble, who, At{at}, lasts);
    free = at + lasts + Duration::ms(10);
  }
}

// On a slow network messages overtake each other, a few come when all has changed, and several nodes time out before
// they hear of one another.
void draw_slow_network(Draft& draft) {
  Random& random = draft.random;
  LinkModel& network = draft.out.network;
  const bool recovers = reads_at_end(draft.out.test->test) || judges_order(*draft.out.test);
  const Duration timeout = recovers ? std::min(draft.timeout, Duration::ms(400)) : draft.timeout;
  if (random.one_in(4) && draft.allows(FaultKind::loss)) network.loss_ppm = random.ppm(30'000);
  if (random.below(5) < 2) return;
  Latency latency{Latency::Shape::exponential, std::min(random.span(timeout / 10, timeout / 4), Duration::ms(400)), {}};
  if (random.one_in(3)) latency = {Latency::Shape::lognormal, latency.a / 20, timeout * 2};
  LinkPatch slow;
  slow.latency = latency;
  slow.reorder_ppm = 1'000'000;
  // No timeout can promise a leader at a given moment on such links. As a fault, they end with the others.
  if (draft.out.expect.final_leader || draft.search.is_variant)
    return draft.add(At{}, LinkFault{everybody(), everybody(), slow});
  allowed_part(draft, slow).apply_to(network);
}

// Of any nodes, even all.
void draw_stops(Draft& draft) {
  Random& random = draft.random;
  const Duration gap = draft.timeout * random.pick(std::array{4, 12, 20});
  for (Duration at = draft.begin + random.span({}, std::min(gap, (draft.until - draft.begin) / 2)); at < draft.until;
       at = at + random.span(Duration::ms(100), gap)) {
    draft.add_stop(At{at}, draft.some_nodes(random.one_in(3) ? 1 : draft.nodes()));
    at = at + draft.out.faults.back().lasts.value_or(Duration{});
  }
}

}  // namespace

// The file's faults at other times, and a few more of any length.
void draw_variation(Draft& draft) {
  const Scenario& given = draft.search.given;
  draft.out = vary(given, draft.out.seed);
  draft.out.network = allowed_network(draft, given.network, draft.out.network);
  std::erase_if(draft.out.faults, [&](const Fault& fault) {
    const std::optional<FaultKind> kind = type_of(fault.action).search;
    return kind && !draft.allows(*kind);
  });
  const Duration span = given.test->stop - draft.begin;
  for (std::int64_t left = draft.random.between(1, 3); left > 0 && span > Duration::s(1); --left) {
    const Duration lasts = draft.random.span(Duration::ms(100), span / (draft.random.one_in(3) ? 8 : 2));
    add_any_trouble(draft, draft.begin + draft.random.span({}, span - lasts), lasts);
  }
}

// One fault ends as the next begins. A wrong clock matters beside another fault, and so takes no turn of its own.
void draw_chain(Draft& draft) {
  const bool of_servers = draft.out.servers != nullptr;
  draft.last_for(of_servers || reads_at_end(draft.out.test->test) || judges_order(*draft.out.test) ? 8 : 20);
  if (!of_servers && draft.allows(FaultKind::link)) draw_slow_network(draft);
  const Troubles mix = draw_mix(draft);
  Target last;
  for (Duration at = draft.begin + draft.random.span({}, draft.timeout); at < draft.until && !mix.empty();) {
    const Trouble trouble = one_of(draft, mix);
    const Duration lasts =
        std::min(draft.random.span(draft.timeout * 9 / 10, draft.timeout * (of_servers ? 3 : 2)), draft.until - at);
    Target who = draft.minority();
    while (draft.nodes() > 1 && !last.empty() && who[0].who == Atom::Who::member && who[0].member == last[0].member)
      who = draft.minority();
    add_trouble(draft, trouble, who, At{at}, lasts);
    last = who;
    if (trouble == Trouble::pause) at = at + Duration::ms(50);  // else it might never run between two pauses
    at = at + (trouble == Trouble::drift || trouble == Trouble::step ? lasts / 4 + Duration::ms(1) : lasts);
    if (of_servers) at = at + draft.random.span({}, draft.timeout);  // to connect again
  }
  if (draft.may_stop() && (!of_servers || draft.random.one_in(3))) draw_stops(draft);
  if (of_servers && draft.random.one_in(2)) favour(draft, draft.any_node());
}

// Each node, and the leader, has a timeline of its own for each kind of fault. So faults overlap, and nodes that fail
// together return in any order. Sometimes one node has a single fault all the while.
void draw_overlaps(Draft& draft) {
  draft.last_for(draft.random.one_in(2) ? 8 : 16);
  const bool at_start = draft.turn % 4 == 3 && may_disturb_first_start(draft.search);
  if (at_start) draft.begin_at_first_start();
  const Troubles mix = draw_overlapping_mix(draft, at_start);
  const Member absent = draft.nodes() > 1 && draft.turn % 3 == 0 ? draft.any_node() : core::kNobody;
  if (absent != core::kNobody) add_trouble(draft, mix.back(), only(absent), At{draft.begin}, draft.until - draft.begin);
  for (const Trouble trouble : mix) {
    std::vector<Duration> together(draft.random.below(3));
    for (Duration& at : together) at = draft.random.span(draft.begin, draft.until);
    if (trouble == Trouble::rolling_restart || trouble == Trouble::partition) {  // these strike all nodes
      draw_timeline(draft, trouble, draft.minority(), {});
      continue;
    }
    for (Member node = 0; node < draft.nodes(); ++node)
      if (node != absent) draw_timeline(draft, trouble, only(node), together);
    if (observes_leaders(draft.out)) draw_timeline(draft, trouble, current_leader(), {});
  }
}

// A node sleeps until the others have gone on without it. It wakes to waiting requests, often before it hears of that.
// An adapter may take one request at a time, and then spends that moment on those that have expired. So every other run
// of servers keeps that backlog short. Beside a disk that hangs or is slow, only some threads sleep.
void draw_pauses(Draft& draft) {
  draft.last_for(10);
  TestLoad& test = *draft.out.test;
  using enum Trouble;
  const Troubles stalls = allowed_of(draft, {hanging_disk, pause, slow_disk, pause, hanging_disk});
  const Trouble stall = stalls[draft.turn % stalls.size()];
  const bool short_backlog = stall == pause && draft.out.servers && draft.turn % 2 == 0;
  const Duration shortest = short_backlog ? draft.timeout : draft.timeout * 2;
  if (!short_backlog) test.concurrency = std::max(test.concurrency, static_cast<std::uint32_t>(draft.nodes()) * 8);
  const bool cuts = stall == pause && !allowed_of(draft, {isolate}).empty() && draft.random.one_in(2);
  std::size_t node = draft.any_node();
  for (Duration at = draft.begin + draft.timeout; at < draft.until; node = (node + 1) % draft.nodes()) {
    const Target who = observes_leaders(draft.out) ? current_leader() : only(static_cast<Member>(node));
    const Duration lasts = draft.random.log_span(shortest, shortest * (stall == pause ? 2 : 8));
    if (cuts) draft.add(At{at}, Isolate{who}, lasts + draft.timeout / 2);
    add_trouble(draft, stall, who, At{at}, lasts);
    at = at + lasts + draft.timeout;
    if (stall != pause) draft.until = std::max(draft.until, at);
  }
  if (stall == pause || !draft.may_stop()) return;
  const Duration last = draft.until + draft.timeout;  // this time, the disks never catch up
  draft.until = last + draft.random.span(draft.timeout * 4, draft.timeout * 8);
  add_trouble(draft, stall, everybody(), At{last}, draft.until - last + draft.timeout);
  draft.add(At{draft.until}, draft.allows(FaultKind::power_off) ? Crash{everybody(), true}
                                                                : gentlest_stop(draft.search.kinds).value_or(Crash{}));
}

// The operator's commands keep their times. A fault lasts through several of them, or begins while one is under way.
void draw_operations(Draft& draft) {
  draft.until = std::max(draft.search.given.test->stop, draft.begin + Duration::s(1));
  std::vector<Duration> times;
  for (const Fault& fault : draft.search.given.faults) {
    const bool removes = has_effect(fault.action, effect::kRemove) && draft.allows(FaultKind::remove);
    if (removes) draft.out.faults.push_back(fault);
    if (!removes && !is_use(fault.action)) continue;
    if (const auto* at = std::get_if<At>(&fault.trigger)) times.push_back(at->at);
    if (const auto* every = std::get_if<Every>(&fault.trigger))
      for (Duration at = every->from; at <= every->until; at = at + every->every) times.push_back(at);
  }
  std::erase_if(times, [&](Duration at) { return at <= draft.begin || at >= draft.until; });
  if (times.empty()) return draw_chain(draft);
  const auto [first, last] = std::ranges::minmax(times);
  const bool through_all = draft.random.one_in(2);
  for (std::size_t left = through_all ? 1 : std::min<std::size_t>(times.size(), 4); left > 0; --left) {
    const Duration command = through_all ? first : times[draft.random.below(times.size())];
    const bool before = through_all || draft.random.one_in(2);
    const Duration at = before ? draft.random.span(std::max(draft.begin, command - draft.timeout), command)
                               : command + draft.random.ms(1, 50);
    add_any_trouble(
        draft, at, (through_all ? last - first : Duration{}) + draft.random.span(draft.timeout * 2, draft.timeout * 4));
  }
}

void favour(Draft& draft, Member node) {
  if (draft.nodes() < 3 || draft.has_fixed_load()) return;
  Duration at = draft.until + draft.timeout * 2;
  const std::optional<Crash> stop = gentlest_stop(draft.search.kinds);
  const bool restarts = stop && !stop->orderly && draft.random.one_in(2);
  for (const Member one : draft.shuffled_nodes()) {
    if (restarts) {  // its timer runs out first
      draft.add(At{at}, Crash{only(one), stop->power_off}, one == node ? Duration::ms(20) : draft.timeout);
    } else if (one != node && draft.allows(FaultKind::pause)) {
      const Duration lasts = draft.timeout * 5 / 2;
      draft.add(At{at}, Pause{only(one)}, lasts);
      at = at + lasts + draft.timeout / 2;
    }
  }
  draft.until = at + (restarts ? draft.timeout : Duration{});
}

}  // namespace sim
