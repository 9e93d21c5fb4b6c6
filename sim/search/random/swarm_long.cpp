// Situations that need long to come about, or to show their effect. Independent faults end too soon for them.
#include <algorithm>
#include <numeric>

#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

struct LongRun {
  Random& random;
  Scenario& scenario;
  std::vector<Member> by_rank;  // the highest first

  [[nodiscard]] static Target only(Member member) { return {{.who = Atom::Who::member, .member = member}}; }
  [[nodiscard]] static Target all() { return {{.who = Atom::Who::all}}; }
  [[nodiscard]] Member any_member() const { return by_rank[random.below(by_rank.size())]; }
  [[nodiscard]] Member any_follower() const { return by_rank[1 + random.below(by_rank.size() - 1)]; }
  [[nodiscard]] Target all_but(Member member) const {
    Target others;
    for (const Member other : by_rank)
      if (other != member) others.push_back(only(other).front());
    return others;
  }
  // The first leader has been elected by then.
  [[nodiscard]] Duration begin() const { return scenario.group.timing.answer_timeout * 2 + random.ms(1'000, 3'000); }

  void add(Duration at, Action action, std::optional<Duration> lasts = {}) const {
    scenario.faults.push_back({.trigger = At{at}, .action = std::move(action), .lasts = lasts});
  }
  void add_load(Target from, Duration interval, Duration start, Duration stop, std::uint32_t size = 20) const {
    scenario.workload.push_back(
        {.interval = interval, .from = std::move(from), .start = start, .stop = stop, .size = size});
  }
};

// Each returns when its faults end.

// Each disk is anything from a little slow to stalling. Sometimes a member leaves meanwhile.
Duration slow_disks(const LongRun& run) {
  const Duration end = Duration::s(60);
  const core::Timing& timing = run.scenario.group.timing;
  const Duration claim = std::max(timing.answer_timeout, timing.heartbeat_interval);
  std::size_t spare = (run.by_rank.size() - 1) / 2;
  for (const Member member : run.by_rank) {
    if (member != run.by_rank.front() && run.random.one_in(2)) continue;
    // Within a quorum, the two syncs of a claim must fit into its time.
    const Duration longest = run.random.log_span(timing.heartbeat_interval / 8, spare > 0 ? claim * 2 : claim / 3);
    if (longest > claim / 3) --spare;
    const Latency latency = run.random.one_in(2) ? Latency{Latency::Shape::fixed, longest, {}}
                                                 : Latency{Latency::Shape::uniform, Duration::ms(1), longest};
    run.add(run.random.ms(1, 10'000),
            DiskFault{.what = DiskFault::What::slow, .who = LongRun::only(member), .latency = latency});
  }
  if (run.random.one_in(4))
    run.scenario.membership.push_back({.kind = MembershipChange::Kind::leave,
                                       .who = LongRun::only(run.any_member()),
                                       .at = run.random.ms(10'000, 15'000)});
  run.add_load(LongRun::all(), run.random.ms(100, 500), {}, end);
  return end;
}

// A member returns over a thin and lossy TCP link, and lacks many pieces. Sometimes another one is removed meanwhile.
Duration long_absence(const LongRun& run) {
  const Member absent = run.any_follower();
  const Duration gone = run.begin(), back = gone + run.random.ms(8'000, 15'000), end = back + Duration::s(40);
  run.scenario.transport = TransportModel::tcp;
  LinkPatch link;
  link.latency = Latency{
      Latency::Shape::fixed, run.random.span(Duration::ms(5), run.scenario.group.timing.heartbeat_interval / 5), {}};
  link.loss_ppm = 5'000 + run.random.ppm(15'000);
  link.bits_per_second = static_cast<std::uint64_t>(run.random.between(5, 20)) * 100'000;
  run.scenario.links.push_back({LongRun::all(), LongRun::only(absent), link, true});
  run.scenario.group.snapshot_every = core::Config{}.snapshot_every;
  run.add(gone, Crash{LongRun::only(absent)}, back - gone);
  if (const Member removed = run.any_member(); removed != absent && run.random.one_in(4))
    run.add(back + run.random.ms(500, 3'000), Remove{LongRun::only(removed)});
  run.add_load(run.all_but(absent), (back - gone) / run.random.between(30, 80), gone, back, 10'000);
  run.add_load(run.all_but(absent), run.random.ms(200, 500), {}, end);
  return end;
}

// The highest node returns, and must take over under a load that never ends.
Duration heavy_load(const LongRun& run) {
  const Duration gone = run.begin(), back = gone + run.random.ms(500, 3'000);
  run.scenario.network.bits_per_second = 1'000'000'000;
  run.add(gone, Crash{LongRun::only(run.by_rank.front())}, back - gone);
  run.add_load(LongRun::all(), run.random.ms(30, 100), gone, Duration::forever(), 30'000);
  return back;
}

// The leader's disk loses its last moments, in which only a bare quorum has taken entries. Then the leader starts
// again, or the whole group does, not all at once.
Duration old_disk(const LongRun& run) {
  const core::Timing& timing = run.scenario.group.timing;
  const Member leader = run.by_rank.front();
  const Duration away = run.begin(), copied = away + run.random.ms(100, 2'000),
                 down = copied + run.random.ms(200, 1'500);
  const Duration back = down + run.random.ms(10, 2'000);
  const Duration spread = run.random.one_in(2) ? Duration{} : timing.election_timeout * 3 / 2;
  std::vector<Member> followers{run.by_rank.begin() + 1, run.by_rank.end()};
  for (std::size_t i = followers.size(); i > 1; --i) std::swap(followers[i - 1], followers[run.random.below(i)]);
  const bool whole_group = !run.random.one_in(4);
  for (std::size_t i = 0; i < followers.size(); ++i) {
    const bool lags = i < followers.size() / 2;
    const Duration from = lags ? away : down;
    if (lags || whole_group)
      run.add(from, Crash{LongRun::only(followers[i])}, back - from + run.random.span({}, spread));
  }
  run.add(copied, DiskFault{.what = DiskFault::What::rollback, .who = LongRun::only(leader)});
  run.add(down, Crash{LongRun::only(leader)}, back - down + run.random.span({}, spread));
  const Duration end = back + spread + Duration::s(1);
  run.add_load(LongRun::only(followers.back()), run.random.ms(20, 100), away, down);
  run.add_load(LongRun::all(), run.random.ms(200, 500), end, end + Duration::s(3));
  return end;
}

constexpr std::array kLongRuns{slow_disks,   slow_disks, slow_disks, long_absence,
                               long_absence, heavy_load, old_disk,   old_disk};

}  // namespace

void draw_long_run(Random& random, Scenario& out, Duration calm) {
  out.network.loss_ppm = 0;
  out.links.clear();
  out.group.storage = core::Storage::durable;
  LongRun run{random, out, std::vector<Member>(out.group.size())};
  std::iota(run.by_rank.begin(), run.by_rank.end(), Member{0});
  std::ranges::sort(run.by_rank, [&](Member a, Member b) { return out.group.outranks(a, b); });
  const Duration end = random.pick(kLongRuns)(run);
  run.add(end + Duration::ms(1), Calm{LongRun::all()});
  out.duration = out.duration + end - calm;
  for (SubmitLoad& load : out.workload) load.stop = std::min(load.stop, out.duration);
}

}  // namespace sim
