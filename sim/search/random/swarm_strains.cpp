// Scenarios that test `progress` sharply. Where faults overlap and links lose messages, much of a run is exempt, and a
// delay of a few seconds passes. Here the links lose nothing, a light load runs throughout, and one thing goes wrong.
#include "core/apps/key_value/key_value_plan.hpp"
#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

struct Strain {
  Random& random;
  Scenario& scenario;
  Duration begin, end;

  [[nodiscard]] static Target word(Atom::Who who) { return {{.who = who}}; }
  [[nodiscard]] Member any_member() const { return static_cast<Member>(random.below(scenario.group.size())); }
  [[nodiscard]] static Target only(Member member) { return {{.who = Atom::Who::member, .member = member}}; }
  // From `least` to `most` percent of the silence after which a node is suspected.
  [[nodiscard]] Duration detections(std::int64_t least, std::int64_t most) const {
    const Duration time = rough_detection_time(scenario.group.timing) / 100;
    return random.span(time * least, time * most);
  }
  // Without a length it lasts until the end.
  void add(Duration at, Action action, Duration lasts = Duration::forever()) const {
    if (at < end)
      scenario.faults.push_back({.trigger = At{at}, .action = std::move(action), .lasts = std::min(lasts, end - at)});
  }
  void add_load(Duration interval, Duration stop, std::uint32_t size) const {
    const Target from = random.one_in(3) ? word(Atom::Who::all) : only(any_member());
    scenario.workload.push_back({.interval = interval, .from = from, .start = begin, .stop = stop, .size = size});
  }
};

// The leader is silent for almost too long, and then for good.
void faltering_leader(const Strain& strain) {
  const Duration silence = strain.detections(40, 90);
  strain.add(strain.begin, Isolate{Strain::word(Atom::Who::leader)}, silence);
  strain.add(strain.begin + silence + strain.detections(10, 60), Isolate{Strain::word(Atom::Who::leader)});
}

// Others restart and stop while the silence of the leader is being noticed.
void troubled_failover(const Strain& strain) {
  strain.add(strain.begin, Pause{Strain::word(Atom::Who::leader)});
  for (std::size_t left = 1 + strain.random.below(strain.scenario.group.size() / 2 + 1); left > 0; --left)
    strain.add(strain.begin + strain.detections(50, 100), Crash{Strain::only(strain.any_member())},
               strain.random.ms(10, 200));
}

// One candidate after the other falls silent in the middle of its claim.
void failing_claimants(const Strain& strain) {
  const std::size_t nodes = strain.scenario.group.size();
  for (std::uint64_t nth = 1, left = (nodes - 1) / 2; left > 0; --left, nth += nodes - 1) {
    const When claim{.kind = core::Kind::send, .nth = nth, .plus = strain.random.ms(1, 3), .type = "CLAIM"};
    strain.scenario.faults.push_back({.trigger = claim, .action = Pause{Strain::word(Atom::Who::it)}, .lasts = {}});
  }
}

// The leader's links carry most of the load, but not all of it.
void saturated_leader(const Strain& strain) {
  constexpr std::uint32_t kSize = 15'000;
  const std::int64_t interval_ms = strain.random.between(130, 250);
  strain.add_load(Duration::ms(interval_ms), strain.end, kSize);
  LinkPatch thin;
  thin.bits_per_second =
      static_cast<std::uint64_t>(strain.random.between(40, 90) * kSize * 80 / interval_ms / 1'000 * 1'000);
  strain.add(strain.begin, LinkFault{Strain::word(Atom::Who::leader), Strain::word(Atom::Who::all), thin});
}

// Many small events overtake each other on thin links.
void shuffled_burst(const Strain& strain) {
  strain.scenario.network.reorder_ppm = 100'000 + strain.random.ppm(300'000);
  strain.scenario.network.bits_per_second = 4'000'000;
  strain.add_load(strain.random.ms(2, 3), strain.begin + strain.random.ms(1'500, 3'000), 100 + strain.random.ppm(80));
}

// A large event takes long over a slow link. Later that link is closed for a moment.
void loss_after_large_event(const Strain& strain) {
  const Member member = strain.any_member();
  const auto size = static_cast<std::uint32_t>(strain.random.between(100'000, 500'000));
  strain.scenario.events.push_back({.name = "large", .from = member, .at = strain.begin, .after = {}, .size = size});
  LinkPatch slow;
  slow.latency = Latency{Latency::Shape::fixed, strain.random.ms(100, 600), {}};
  const Duration lasts = strain.random.span(Duration::s(1), (strain.end - strain.begin) / 2);
  strain.add(strain.begin, LinkFault{Strain::only(member), Strain::word(Atom::Who::all), slow, true}, lasts);
  const Duration later = strain.begin + lasts + strain.random.ms(500, 2'000);
  strain.add(later, Isolate{Strain::only(member)}, strain.random.ms(50, 300));
  strain.scenario.workload.front().stop = later;
  strain.scenario.events.push_back({.name = "small", .from = member, .at = later + Duration::ms(1), .after = {}});
}

constexpr std::array kStrains{faltering_leader, troubled_failover, failing_claimants,
                              saturated_leader, shuffled_burst,    loss_after_large_event};

void lasting_partition(const Strain& strain) {
  strain.add(strain.begin, ShapedPartition{strain.random.one_in(2) ? Shape::bridge : Shape::ring});
}

// Some links of one member, often the highest.
void lasting_cuts(const Strain& strain) {
  const core::Config& group = strain.scenario.group;
  Member member = strain.any_member();
  if (!strain.random.one_in(3))
    for (Member other = 0; other < group.size(); ++other)
      if (group.outranks(other, member)) member = other;
  Cut cut{Strain::only(member), {}, strain.random.one_in(3)};
  for (Member other = 0; other < group.size(); ++other)
    if (other != member && (cut.to.empty() || !strain.random.one_in(3))) cut.to.push_back(Strain::only(other).front());
  if (strain.random.one_in(2)) std::swap(cut.from, cut.to);
  strain.add(strain.random.one_in(3) ? Duration::ms(1) : strain.begin, std::move(cut));
}

void lasting_slow_leader(const Strain& strain) {
  const Target leader = Strain::word(Atom::Who::leader);
  const Latency latency{Latency::Shape::fixed, strain.detections(20, 80), {}};
  LinkPatch slow;
  slow.latency = latency;
  if (strain.scenario.group.storage == core::Storage::durable && strain.random.one_in(2))
    strain.add(strain.begin, DiskFault{.what = DiskFault::What::slow, .who = leader, .latency = latency});
  else
    strain.add(strain.begin, LinkFault{leader, Strain::word(Atom::Who::all), slow, strain.random.one_in(2)});
}

// These outlast every exemption.
constexpr std::array kLastingStrains{lasting_partition, lasting_cuts, lasting_slow_leader};
constexpr Duration kLasting = Duration::s(60);

}  // namespace

void draw_strain(Random& random, Scenario& out, Duration end) {
  out.network.loss_ppm = 0;
  out.links.clear();
  const bool lasting = random.one_in(4);
  if (lasting) {
    out.duration = out.duration + kLasting - end;
    end = kLasting;
  }
  const Target all = Strain::word(Atom::Who::all);
  out.workload = {{.interval = random.ms(100, 500), .from = all, .start = {}, .stop = end, .size = 20}};
  const Duration begin = out.group.timing.answer_timeout + random.ms(300, 2'000);
  (lasting ? random.pick(kLastingStrains) : random.pick(kStrains))({random, out, begin, end});
  out.faults.push_back({.trigger = At{end + Duration::ms(1)}, .action = Calm{all}, .lasts = {}});
}

void draw_large_state(Random& random, Scenario& out) {
  const auto keys = static_cast<std::uint32_t>(random.between(16, 60));
  const auto size = static_cast<std::uint32_t>(random.between(3'000, 9'000));
  const Duration filled = Duration::s(5) + Duration::ms(200) * keys;
  out.network.loss_ppm = 0;
  out.network.bits_per_second = static_cast<std::uint64_t>(random.between(10, 30)) * 100'000;
  out.links.clear();
  out.group.snapshot_every = 2 + random.below(8);
  out.group.apps.of<core::KeyValuePlan>().on = true;
  out.duration = filled + out.expect.settle + out.group.timing.election_timeout + Duration::s(20);
  const Strain strain{random, out, Duration::s(5), out.duration};
  const Target all = Strain::word(Atom::Who::all);
  out.workload = {{.interval = Duration::ms(200),
                   .from = all,
                   .start = strain.begin,
                   .stop = filled,
                   .size = size,
                   .kv_keys = keys,
                   .kv_fill = true},
                  {.interval = random.ms(100, 300), .from = all, .start = filled, .stop = out.duration, .size = 20}};
  strain.add(strain.begin, Crash{Strain::only(strain.any_member())}, filled - strain.begin);
  out.faults.push_back({.trigger = At{filled + Duration::ms(1)}, .action = Calm{all}, .lasts = {}});
}

}  // namespace sim
