#include "sim/search/random/swarm.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "core/group/settings.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/scenario/settle.hpp"
#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

// In a group where each member of a quorum is needed, a few lost messages in a row can depose the leader. To keep that
// rare, networks lose a greater share than this (in ppm) only if a quorum has members to spare.
constexpr std::uint32_t kLossWithoutSpare = 30'000;

Target every_node() {
  return {{.who = Atom::Who::all}};
}

Target named(const std::vector<Member>& members) {
  Target out;
  for (const Member member : members) out.push_back({.who = Atom::Who::member, .member = member});
  return out;
}

// Half of the groups have their ids in random order, a third have ranks.
void draw_members(Random& random, core::Config& group, const Scale& scale) {
  std::vector<std::uint64_t> ids(random.one_in(25) ? 1 + random.below(2) : random.pick(scale.sizes));
  for (std::size_t i = 0; i < ids.size(); ++i) ids[i] = i + 1;
  if (random.one_in(2))
    for (std::size_t i = ids.size(); i > 1; --i) std::swap(ids[i - 1], ids[random.below(i)]);
  const bool ranks = random.one_in(3);
  for (std::size_t i = 0; i < ids.size(); ++i)
    group.members.push_back({.name = "n" + std::to_string(i + 1),
                             .id = {0, ids[i]},
                             .rank = ranks && random.one_in(3) ? random.between(-1, 2) : 0});
}

void draw_group(Random& random, core::Config& group, const Scale& scale) {
  using core::Takeover;
  draw_members(random, group, scale);
  group.takeover = random.pick(std::array{Takeover::caught_up, Takeover::caught_up, Takeover::eager, Takeover::never});
  if (random.one_in(scale.volatile_one_in)) group.storage = core::Storage::memory;
  if (random.one_in(2))
    group.snapshot_every = static_cast<std::uint64_t>(random.between(3, scale.most_between_snapshots));
}

void draw_network(Random& random, Scenario& out, Duration slowest) {
  if (!random.one_in(4)) out.network.latency = draw_latency(random, slowest);
  const bool heavy = out.group.size() > 2 && random.one_in(8);
  const std::uint32_t most_lost = heavy ? 100'000 : kLossWithoutSpare;
  out.network.loss_ppm = random.one_in(3) ? 0 : random.ppm(most_lost);
  if (random.one_in(2)) out.network.duplicate_ppm = random.ppm(100'000);
  if (random.one_in(2)) out.network.reorder_ppm = random.ppm(300'000);
  constexpr std::array<std::uint64_t, 5> bandwidths{1'000'000'000, 1'000'000'000, 100'000'000, 10'000'000, 4'000'000};
  out.network.bits_per_second = random.pick(bandwidths);
  const std::size_t nodes = out.group.size();
  for (std::uint64_t links = nodes < 2 || random.one_in(2) ? 0 : random.below(4); links > 0; --links) {
    const auto from = static_cast<Member>(random.below(nodes));
    const auto to = static_cast<Member>((from + 1 + random.below(nodes - 1)) % nodes);
    LinkPatch patch;
    patch.latency = draw_latency(random, slowest);
    patch.loss_ppm = random.ppm(kLossWithoutSpare);
    out.links.push_back({named({from}), random.one_in(4) ? every_node() : named({to}), patch, random.one_in(2)});
  }
  if (out.group.storage == core::Storage::durable && random.one_in(2))
    out.disk_latency = Latency{Latency::Shape::uniform, {}, random.ms(1, 10)};
}

// Timeouts that fit each other and the network, where messages rarely take longer than `slowest`: a node is suspected
// only when six or more heartbeats are missing, an ANSWER arrives in time, a whole election fits into its timeout, and
// a lost message is sent again several times before a leader steps down.
void draw_timing(Random& random, core::Timing& timing, Duration slowest, const Scale& scale) {
  if (random.one_in(2)) timing.detector = core::DetectorKind::fixed;
  if (random.one_in(4)) return;
  const Duration beat = random.ms(scale.least_heartbeat_ms, 400);
  const auto beats = [&](std::int64_t least, std::int64_t most) {
    return random.span(beat * least / 4, beat * most / 4);
  };
  timing.heartbeat_interval = beat;
  timing.phi_threshold_milli = static_cast<std::uint32_t>(random.between(6'000, 12'000));
  timing.phi_window = static_cast<std::uint32_t>(random.between(10, 300));
  timing.phi_min_stddev = beats(1, 2);
  timing.phi_acceptable_pause = beats(16, 28);
  timing.fixed_timeout = beats(25, 40) + slowest;
  timing.answer_timeout = beats(4, 10) + slowest * 2;
  const Duration suspicion = rough_detection_time(timing);
  const Duration least = suspicion + timing.answer_timeout;
  timing.election_timeout = random.span(std::max(least, Duration::s(2)), std::max(least * 2, Duration::s(3)));
  timing.hold_timeout = random.span(Duration::s(2), Duration::s(6));
  timing.retransmit = random.span(Duration::ms(30), suspicion / 8);
}

// One timer is up to 16 times too short for the network or for the other timers. Claims keep time for a round trip:
// `validate` warns of less.
void draw_unfit_timer(std::uint64_t seed, core::Timing& timing, Duration round_trip) {
  constexpr std::uint64_t kUnfit = 22;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kUnfit})};
  if (!random.one_in(16)) return;
  Duration& timer =
      random.one_in(3) || round_trip > timing.heartbeat_interval ? timing.retransmit : timing.answer_timeout;
  timer = Duration::ms(timer.ns / 1'000'000 / random.between(2, 16) + 1);
}

// An election_timeout that is shorter than an election: it is cut down, to two round trips at the least, or the
// detector is made more patient. False: the timers stay as they are.
bool draw_short_election_timeout(std::uint64_t seed, core::Timing& timing, Duration round_trip) {
  constexpr std::uint64_t kShortElection = 24;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kShortElection})};
  if (!random.one_in(16)) return false;
  if (random.one_in(3))
    timing.fixed_timeout = timing.phi_acceptable_pause = timing.election_timeout * random.between(2, 4);
  else
    timing.election_timeout = std::max(round_trip * 2, random.ms(100, 1'000));
  return true;
}

Target draw_senders(Random& random, std::size_t nodes) {
  std::vector<Member> some;
  for (std::size_t i = 0; i < nodes; ++i)
    if (random.one_in(2)) some.push_back(static_cast<Member>(i));
  return some.empty() || random.one_in(2) ? every_node() : named(some);
}

// Gives the links so little bandwidth that a message full of large events takes up to the returned time.
Duration thin_links(Random& random, LinkModel& network) {
  constexpr std::uint64_t kFull = 80'000 * 8;  // bits
  const auto megabits = static_cast<std::uint64_t>(random.between(2, 8));
  network.bits_per_second = megabits * 1'000'000;
  return Duration::us(static_cast<std::int64_t>(kFull / megabits));
}

// A few events so large that a log with them is fetched in many pieces, and some small events meanwhile.
void draw_bulk(Random& random, Scenario& out, Duration calm) {
  SubmitLoad load{.interval = random.ms(10, 100),
                  .from = draw_senders(random, out.group.size()),
                  .start = random.span(Duration::s(1), calm),
                  .stop = {},
                  .size = static_cast<std::uint32_t>(random.between(10'000, 20'000))};
  load.stop = load.start + load.interval * random.between(5, 40);
  out.workload.push_back(std::move(load));
  out.workload.push_back(
      {.interval = random.ms(300, 2'000), .from = every_node(), .start = {}, .stop = calm, .size = 20});
}

// Two thirds of the loads continue for a while after the faults have ended.
void draw_loads(Random& random, Scenario& out, Duration calm, std::int64_t haste) {
  for (std::int64_t left = random.between(1, 3); left > 0; --left) {
    SubmitLoad load{.interval = random.ms(100, random.one_in(2) ? 300 : 2'000),
                    .from = draw_senders(random, out.group.size()),
                    .start = random.ms(0, 3'000 / haste),
                    .stop = random.one_in(3) ? calm : calm + out.expect.settle,
                    .size = random.ppm(random.one_in(4) ? 2'000 : 200),
                    .chain = random.one_in(3) ? 1 : static_cast<std::uint32_t>(random.between(2, 10))};
    if (random.one_in(6)) {  // a burst
      load.start = random.span(Duration::s(1), calm);
      load.stop = load.start + random.ms(100 / haste, 1'000 / haste / haste);
      load.interval = random.ms(2, 10);
    }
    out.workload.push_back(std::move(load));
  }
}

// Single events, each of which may depend on earlier ones.
void draw_events(Random& random, Scenario& out, Duration calm) {
  if (!random.one_in(3)) return;
  std::vector<Duration> times(1 + random.below(8));
  for (Duration& at : times) at = random.span(Duration::ms(500), calm + Duration::s(2));
  std::sort(times.begin(), times.end());
  for (std::uint32_t i = 0; i < times.size(); ++i) {
    PlannedEvent event{.name = "e" + std::to_string(i + 1),
                       .from = static_cast<Member>(random.below(out.group.size())),
                       .at = times[i],
                       .after = {},
                       .size = random.ppm(300)};
    for (std::uint32_t cause = 0; cause < i; ++cause)
      if (random.one_in(3)) event.after.push_back(cause);
    out.events.push_back(std::move(event));
  }
}

// In some scenarios nothing is submitted any more once the faults begin, so that only heartbeats show which nodes lack
// entries. Returns when the faults begin.
Duration draw_silence(Random& random, Scenario& out, std::int64_t haste) {
  if (!random.one_in(12)) return Duration::ms(500);
  const Duration end = random.ms(1'500 / haste, 3'000 / haste);
  for (SubmitLoad& load : out.workload) {
    const Duration length = load.stop - load.start;  // keeps the number of large events
    load.start = random.ms(0, 1'000 / haste);
    load.stop = std::min(end, load.start + length);
  }
  out.events.clear();
  return end + random.ms(0, 1'000 / haste);
}

using Flags = std::vector<bool>;  // by member

// Some nodes join later, some leave, and some of those return. Returns which nodes are voters all the time.
Flags draw_moves(Random& random, Scenario& out, Duration calm) {
  const std::size_t nodes = out.group.size();
  const bool moves = nodes > 2 && random.one_in(4);
  Flags stays(nodes, true);
  const auto change = [&](MembershipChange::Kind kind, std::size_t who, Duration at) {
    stays[who] = false;
    out.membership.push_back({.kind = kind, .who = named({static_cast<Member>(who)}), .at = at});
  };
  const std::size_t newcomers = moves ? random.below(nodes - 2) : 0;  // at least three are founders
  for (std::size_t i = nodes - newcomers; i < nodes; ++i) {
    out.group.members[i].founder = false;
    change(MembershipChange::Kind::join, i, random.span(Duration::s(1), calm));
  }
  const Duration together = random.span(Duration::s(1), calm - Duration::ms(100));
  const bool at_once = random.one_in(4);
  for (std::uint64_t leavers = moves ? random.below(3) : 0; leavers > 0; --leavers) {
    const std::size_t who = random.below(nodes - newcomers);
    const Duration at = at_once ? together + random.ms(0, 50) : random.span(Duration::s(1), calm - Duration::ms(1));
    change(MembershipChange::Kind::leave, who, at);
    if (random.one_in(3)) change(MembershipChange::Kind::join, who, std::min(calm, at + random.ms(500, 8'000)));
  }
  return stays;
}

// The nodes that `calm` does not heal: none if `spare`, otherwise so few that the others have a quorum, whichever of
// the joining and leaving nodes are voters at that time.
Flags draw_frozen(Random& random, const Flags& stays, bool spare) {
  Flags frozen(stays.size(), false);
  if (spare) return frozen;
  auto steady =
      static_cast<std::size_t>(std::count(stays.begin(), stays.end(), true));  // of these, the ones not frozen
  std::size_t count = 0;
  for (std::uint64_t tries = random.below(stays.size() + 1); tries > 0; --tries) {
    const std::size_t who = random.below(stays.size());
    const std::size_t others = steady - (stays[who] ? 1 : 0);
    if (frozen[who] || others <= count + 1) continue;
    frozen[who] = true;
    steady = others;
    ++count;
  }
  return frozen;
}

// Ends all faults for a majority. Usually the other nodes are stopped or isolated first. Otherwise they stay as they
// are, so some links may be open in one direction only and liveness is not judged. Returns true if it will be judged.
bool draw_calm(Random& random, Scenario& out, const Flags& stays, Duration at) {
  const Flags frozen = draw_frozen(random, stays, out.network.loss_ppm > kLossWithoutSpare);
  const WeightedChoice<3> lots(random);  // crash, pause, isolate
  const bool stopped = !random.one_in(5);
  std::array<std::vector<Member>, 3> victims;
  std::vector<Member> calm;
  for (std::size_t i = 0; i < frozen.size(); ++i)
    (!frozen[i] ? calm : victims[lots.draw(random)]).push_back(static_cast<Member>(i));
  // Later than the faults that end at this time: a calm would keep them in force.
  const auto add = [&](Action action) {
    out.faults.push_back({.trigger = At{at + Duration::ms(1)}, .action = std::move(action), .lasts = {}});
  };
  if (stopped && !victims[0].empty()) add(Crash{named(victims[0])});
  if (stopped && !victims[1].empty()) add(Pause{named(victims[1])});
  if (stopped && !victims[2].empty()) add(Isolate{named(victims[2])});
  add(Calm{calm.size() == frozen.size() ? every_node() : named(calm)});
  return stopped || calm.size() == frozen.size();
}

// Independent faults, patterns, or both.
void draw_all_faults(Random& random, Scenario& out, Duration begin, Duration calm) {
  const bool patterns = random.one_in(2);
  if (!patterns || random.one_in(2)) draw_faults(random, out, begin, calm);
  if (patterns) draw_patterns(random, out, begin, calm);
}

// Some loads are operations of the key-value store.
void draw_key_value(std::uint64_t seed, Scenario& out) {
  constexpr std::uint64_t kKeyValue = 4;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kKeyValue})};
  if (!random.one_in(4)) return;
  for (SubmitLoad& load : out.workload)
    if (random.one_in(2)) load.kv_keys = 1 + static_cast<std::uint32_t>(random.below(4));
  out.group.apps.of<core::KeyValuePlan>().on = uses_key_value(out);
}

// Some nodes lie for a while. The others must not be disturbed by it.
void draw_liar(std::uint64_t seed, Scenario& out, Duration begin, Duration calm, const Scale& scale) {
  constexpr std::uint64_t kLiar = 11;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kLiar})};
  if (!random.one_in(scale.liar_one_in)) return;
  const Atom::Who who = random.pick(std::array{Atom::Who::leader, Atom::Who::random, Atom::Who::all});
  const Fault liar{
      .trigger = At{random.span(begin, calm)}, .action = Liar{{{.who = who}}}, .lasts = random.ms(500, 20'000)};
  out.faults.push_back(liar);
}

bool is_strained(std::uint64_t seed) {
  constexpr std::uint64_t kStrained = 12;  // the stream's key
  return Random{core::Rng::stream(seed, core::Purpose::fault, {kStrained})}.one_in(8);
}

}  // namespace

Duration backlog(const Scenario& scenario, Duration until, std::uint64_t bits_per_second) {
  std::uint64_t bits = 0;
  for (const SubmitLoad& load : scenario.workload)
    if (load.start < until)
      bits +=
          static_cast<std::uint64_t>((std::min(load.stop, until) - load.start).ns / load.interval.ns) * load.size * 8;
  return Duration::us(static_cast<std::int64_t>(bits * 1'000 / std::max<std::uint64_t>(bits_per_second / 1'000, 1)));
}

bool has_troubled_minority(std::uint64_t seed) {
  constexpr std::uint64_t kMinority = 21;  // the stream's key
  return Random{core::Rng::stream(seed, core::Purpose::fault, {kMinority})}.one_in(16);
}

bool is_long_run(std::uint64_t seed) {
  constexpr std::uint64_t kLongRun = 43;  // the stream's key
  return Random{core::Rng::stream(seed, core::Purpose::fault, {kLongRun})}.one_in(10);
}

bool aims_at_exchanges(std::uint64_t seed) {
  constexpr std::uint64_t kExchanges = 14;  // the stream's key
  return Random{core::Rng::stream(seed, core::Purpose::fault, {kExchanges})}.one_in(3);
}

Duration rough_detection_time(const core::Timing& timing) {
  if (timing.detector == core::DetectorKind::fixed) return timing.fixed_timeout;
  return timing.heartbeat_interval + timing.phi_acceptable_pause + timing.phi_min_stddev * 6;
}

Scenario draw_scenario(std::uint64_t seed, const Scale& scale) {
  Random random{core::Rng::stream(seed, core::Purpose::fault, {})};
  Scenario out;
  out.name = "swarm-" + std::to_string(seed);
  out.seed = seed;
  out.expect.tolerated = {kMissedFault};  // faults are drawn blindly, and a fix may take their targets away
  const Duration slowest = random.ms(2, random.one_in(2) ? 10 : 80);
  draw_group(random, out.group, scale);
  draw_network(random, out, slowest);
  const bool bulk = random.one_in(12);
  const Duration full_message = bulk ? thin_links(random, out.network) : Duration{};
  draw_timing(random, out.group.timing, slowest + full_message, scale);
  draw_unfit_timer(seed, out.group.timing, (slowest + full_message) * 2);
  const bool outlasted = draw_short_election_timeout(seed, out.group.timing, (slowest + full_message) * 2);
  const core::Timing& timing = out.group.timing;
  out.expect.settle = outlasted ? default_settle(timing) : shortest_settle(timing);
  const Duration calm = random.ms(scale.first_calm_ms, scale.last_calm_ms);
  out.duration = calm + out.expect.settle + timing.election_timeout + timing.hold_timeout + random.ms(1'000, 5'000);
  if (out.group.size() > 2 && calm >= Duration::s(12) && has_troubled_minority(seed)) {
    draw_troubled_minority(random, out, calm);
    core::seal(out.group);
    return out;
  }
  if (out.group.size() > 2 && calm >= Duration::s(12) && is_long_run(seed)) {
    draw_long_run(random, out, calm);
    core::seal(out.group);
    return out;
  }
  if (out.group.size() > 2 && calm >= Duration::s(12) && !bulk && (is_strained(seed) || aims_at_exchanges(seed))) {
    is_strained(seed) ? draw_strain(random, out, calm) : draw_exchanges(random, out, calm);
    draw_forgotten_clients(seed, out, calm);
    core::seal(out.group);
    return out;
  }
  if (out.group.size() > 2 && calm >= Duration::s(12) && bulk && is_strained(seed)) {
    draw_large_state(random, out);
    core::seal(out.group);
    return out;
  }
  bulk ? draw_bulk(random, out, calm) : draw_loads(random, out, calm, scale.haste);
  draw_events(random, out, calm);
  draw_forgotten_clients(seed, out, calm);
  const Duration begin = draw_silence(random, out, scale.haste);
  Flags stays = draw_moves(random, out, calm);
  for (int i = 0; i < scale.draws_of_faults; ++i) draw_all_faults(random, out, begin, calm);
  draw_gray_failures(seed, out, begin, calm);
  draw_liar(seed, out, begin, calm, scale);
  if (const Member replaced = draw_replacements(seed, out, calm); replaced != core::kNobody) stays[replaced] = false;
  const Duration waits = backlog(out, calm, out.network.bits_per_second);
  out.expect.settle = out.expect.settle + waits, out.duration = out.duration + waits;
  const bool clean = draw_calm(random, out, stays, calm);
  draw_dispatch(seed, out, calm, clean, scale);
  draw_lights(seed, out, scale);
  draw_key_value(seed, out);
  core::seal(out.group);
  return out;
}

}  // namespace sim
