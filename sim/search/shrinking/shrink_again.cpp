// Shrinks races. Without any one request, all later messages have other delays, and the race is gone although that
// request had no part in it. So this pass draws smaller scenarios, each with a seed of its own, until one has the race.
// It adds no fault and no delay that the failing scenario did not have, since a right protocol might not survive them.
#include <algorithm>
#include <bit>
#include <span>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/mean_latency.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/search/random/random.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"
#include "sim/search/shrinking/shrink_passes.hpp"

namespace sim {
namespace {

// The search begins above `many` parts, and ends at `few`: a still smaller scenario may fail only with a rare seed.
struct Goal {
  std::size_t many, few;
  std::size_t most_misses;  // draws in a row; without `--time`, the limit of work usually comes first
};
constexpr Goal kOfSharedObjects{.many = 5, .few = 3, .most_misses = 20'000};
constexpr Goal kOfProcesses{.many = 10, .few = 10, .most_misses = 1'000};

// From 1 to `most`; each doubling is equally likely.
std::size_t draw_count(Random& random, std::size_t most) {
  const std::size_t least = std::size_t{1} << random.below(static_cast<std::uint64_t>(std::bit_width(most)));
  return std::min<std::size_t>(most, least + random.below(least));
}

// `count` neighbours. Often they are the last ones, which come just before the failure.
std::span<const Part> draw_neighbours(Random& random, const Parts& parts, std::size_t count) {
  const std::size_t last = parts.size() - count;
  return std::span{parts}.subspan(random.one_in(2) ? last : random.below(last + 1), count);
}

Parts all_but(Parts parts, std::span<const Part> kept) {
  std::erase_if(parts,
                [&](const Part& part) { return kept.front().index <= part.index && part.index <= kept.back().index; });
  return parts;
}

// Some neighbours, or all but them.
Parts draw_parts(Random& random, const Parts& parts) {
  if (parts.empty()) return {};
  const std::span<const Part> some = draw_neighbours(random, parts, draw_count(random, parts.size()));
  return random.one_in(3) ? Parts{some.begin(), some.end()} : all_but(parts, some);
}

Parts troubles_of(const Scenario& scenario) {
  Parts faults = parts_of(scenario, PartKind::fault);
  std::erase_if(faults, [&](const Part& part) {
    return has_effect(scenario.faults[part.index].action, effect::kUse | effect::kCalm);
  });
  return faults;
}

// Only a few requests, which follow each other within a few latencies; some go to other nodes.
Scenario with_one_collision(Random& random, const Scenario& scenario) {
  constexpr std::int64_t kMostRequests = 6;
  const Parts requests = parts_of(scenario, PartKind::event);
  const std::size_t count = std::min(requests.size(), static_cast<std::size_t>(random.between(2, kMostRequests)));
  Scenario out = without(scenario, all_but(requests, draw_neighbours(random, requests, count)));
  const Duration latency = mean_of(out.network.latency);
  const Duration longest_gap = random.log_span(latency, latency * 8);
  Duration at = out.events.front().at;
  for (PlannedEvent& request : out.events) {
    request.at = at;
    at = at + random.span({}, longest_gap);
    if (!request.role && random.one_in(2)) request.from = static_cast<Member>(random.below(out.group.size()));
  }
  return out;
}

Scenario without_some_stretch(Random& random, const Scenario& scenario) {
  const Duration stop = scenario.test->stop;
  const Duration from = random.one_in(2) ? Duration{} : random.span({}, stop);
  return without_stretch(scenario, from, random.span(from, stop));
}

Scenario draw_smaller(std::span<const Scenario> origins, const LinkModel& network, std::uint64_t seed) {
  constexpr std::uint64_t kSmaller = 13;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kSmaller})};
  Scenario out = origins[random.below(origins.size())];
  out.seed = seed;
  if (!random.one_in(4)) out.network = network;
  if (random.one_in(2)) out = without(out, draw_parts(random, troubles_of(out)));
  if (!out.events.empty() && random.one_in(2)) return with_one_collision(random, out);
  if (random.one_in(2)) out = without(out, draw_parts(random, parts_of(out, PartKind::event)));
  if (random.one_in(3)) out = without_some_stretch(random, out);
  return out;
}

}  // namespace

bool search_again(ShrinkSearch& search, const LinkModel& network) {
  const Goal goal = node_traits(search.best()).make_calls ? kOfProcesses : kOfSharedObjects;
  const auto parts = [&] { return size_of(search.best()).parts(); };
  const std::size_t at_first = parts();
  if (at_first <= goal.many) return false;
  search.renew_work();
  for (std::uint64_t seed = 1; parts() > goal.few && !search.over();) {
    search.begin("other seeds");
    std::vector<Scenario> origins = with_listed_requests(search.best());
    origins.push_back(search.best());
    origins.push_back(with_own_ends(search.best()));
    const auto smaller = [&](std::size_t i) -> std::optional<Scenario> {
      Scenario drawn = draw_smaller(origins, network, seed + i);
      return size_of(drawn).parts() < parts() ? std::optional{std::move(drawn)} : std::nullopt;
    };
    const std::optional<std::size_t> found = search.adopt_first(goal.most_misses, smaller);
    if (!found) break;
    seed += *found + 1;
    stop_at_failure(search);
  }
  return parts() < at_first;
}

}  // namespace sim
