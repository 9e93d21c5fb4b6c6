// Gray failures: nodes, disks and links that work, but badly, or not all the time. Each hits one member, so the others
// could go on as if nothing had happened: the invariant `progress` notices when they do not.
#include <algorithm>
#include <array>

#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

using Who = Atom::Who;

// One gray failure in the making. The same member is hit by most of them.
struct GrayFailure {
  Random& random;
  Scenario& scenario;
  Duration begin, end;
  Member favourite;

  [[nodiscard]] Target victim() const {
    if (random.one_in(3)) return {{.who = random.pick(std::array{Who::leader, Who::leader, Who::highest})}};
    return {{.who = Who::member, .member = random.one_in(4) ? any_member() : favourite}};
  }
  [[nodiscard]] Member any_member() const { return static_cast<Member>(random.below(scenario.group.size())); }
  [[nodiscard]] bool has_disks() const { return scenario.group.storage == core::Storage::durable; }

  void add(Duration at, Action action, std::optional<Duration> lasts) const {
    scenario.faults.push_back({.trigger = At{at}, .action = std::move(action), .lasts = lasts});
  }
  // From some time on until the end, or for a while.
  void add_long(Action action) const {
    const Duration at = random.span(begin, end - Duration::ms(1));
    add(at, std::move(action), random.one_in(2) ? end - at : random.span(Duration::ms(1), end - at));
  }
  // Again and again, with some seconds in between.
  void add_repeated(Action action) const {
    const Duration lasts = random.ms(500, 5'000);
    const Duration every = lasts + random.ms(1'000, 9'000);
    scenario.faults.push_back(
        {.trigger = Every{every, random.span(begin, end), end}, .action = std::move(action), .lasts = lasts});
  }
};

void slow_disk(const GrayFailure& gray) {
  if (!gray.has_disks()) return;
  const Duration longest =
      std::max(gray.scenario.group.timing.answer_timeout, gray.scenario.group.timing.heartbeat_interval);
  const Latency latency{Latency::Shape::fixed, gray.random.span(Duration::ms(50), longest), {}};
  gray.add_long(DiskFault{.what = DiskFault::What::slow, .who = gray.victim(), .latency = latency});
}

void hanging_disk(const GrayFailure& gray) {
  if (!gray.has_disks()) return;
  const DiskFault hang{.what = DiskFault::What::hang, .who = gray.victim()};
  gray.random.one_in(2) ? gray.add_long(hang) : gray.add_repeated(hang);
}

void bad_link(const GrayFailure& gray, const LinkPatch& patch) {
  gray.add_long(LinkFault{gray.victim(), {{.who = Who::all}}, patch, !gray.random.one_in(3)});
}

void thin_link(const GrayFailure& gray) {
  LinkPatch patch;
  patch.bits_per_second = 1'000 * static_cast<std::uint64_t>(gray.random.between(50, 1'000));
  bad_link(gray, patch);
}

void slow_link(const GrayFailure& gray) {
  LinkPatch patch;
  patch.latency = Latency{Latency::Shape::fixed, gray.random.ms(50, 1'500), {}};
  bad_link(gray, patch);
}

void long_pauses(const GrayFailure& gray) {
  gray.random.one_in(3) ? gray.add_long(Pause{gray.victim()}) : gray.add_repeated(Pause{gray.victim()});
}

void cut_off_repeatedly(const GrayFailure& gray) {
  gray.add_repeated(Isolate{gray.victim()});
}

// An event that takes a while on the links.
void big_event(const GrayFailure& gray) {
  const std::string name = "big" + std::to_string(gray.scenario.events.size() + 1);
  gray.scenario.events.push_back({.name = name,
                                  .from = gray.any_member(),
                                  .at = gray.random.span(gray.begin, gray.end),
                                  .after = {},
                                  .size = static_cast<std::uint32_t>(gray.random.between(100'000, 1'000'000))});
}

// A member that lacks much of the log is back when the leader dies.
void away_for_long(const GrayFailure& gray) {
  Random& random = gray.random;
  const Duration back = random.span(gray.begin + (gray.end - gray.begin) / 2, gray.end);
  const Duration gone = random.span(gray.begin, back - Duration::ms(1));
  gray.add(gone, Crash{{{.who = Who::member, .member = gray.favourite}}}, back - gone);
  // So much that the member has to fetch for a while, and no more than a quarter of what a link carries.
  const std::uint64_t most = gray.scenario.network.bits_per_second / 4 / 8;  // bytes a second
  const std::int64_t interval_ms = random.between(50, 200);
  const std::uint64_t size = std::min<std::uint64_t>(20'000, most * static_cast<std::uint64_t>(interval_ms) / 1'000);
  gray.scenario.workload.push_back({.interval = Duration::ms(interval_ms),
                                    .from = {{.who = Who::all}},
                                    .start = gone,
                                    .stop = gray.end,
                                    .size = static_cast<std::uint32_t>(size)});
  gray.add(std::min(gray.end, back + random.ms(0, 1'500)), Crash{{{.who = Who::leader}}}, random.ms(500, 8'000));
}

// A member finds a damaged disk when it starts again. An old copy is not drawn here: the protocol does not survive
// each.
void lost_data(const GrayFailure& gray) {
  if (!gray.has_disks()) return;
  const Target who{{.who = Who::member, .member = gray.favourite}};
  const Duration at = gray.random.span(gray.begin, gray.end);
  gray.add(at, Crash{who}, gray.random.ms(50, 5'000));
  gray.add(at, DiskFault{.what = DiskFault::What::corrupt, .who = who}, std::nullopt);
}

constexpr std::array kGray{slow_disk,          hanging_disk, thin_link,     slow_link, long_pauses,
                           cut_off_repeatedly, big_event,    away_for_long, lost_data};

}  // namespace

void draw_gray_failures(std::uint64_t seed, Scenario& out, Duration begin, Duration end) {
  constexpr std::uint64_t kGrayFailures = 5;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kGrayFailures})};
  if (out.group.size() < 3 || !random.one_in(3)) return;
  if (random.one_in(2)) out.network.loss_ppm = 0;  // then `progress` has narrow bounds
  const GrayFailure gray{random, out, begin, end, static_cast<Member>(random.below(out.group.size()))};
  for (std::int64_t left = random.between(1, 3); left > 0; --left) random.pick(kGray)(gray);
}

}  // namespace sim
