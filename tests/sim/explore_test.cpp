// The exhaustive search: it visits every state once, reports what it has not visited, and finds violations.
#include <catch2/catch.hpp>

#include <algorithm>
#include <map>

#include "sim/search/states/search.hpp"
#include "tools/search/check/worker_threads.hpp"

namespace {

using sim::Bounds;

core::Config group_of(std::size_t n, core::Quorum quorum = core::Quorum::majority) {
  core::Config config;
  for (std::size_t i = 0; i < n; ++i) config.members.push_back({"n" + std::to_string(i + 1), {0, i + 1}});
  config.quorum = quorum;
  return config;
}

Bounds nothing_wrong() {
  return {.crashes = 0,
          .losses = 0,
          .duplicates = 0,
          .suspicions = 0,
          .submits = 0,
          .late = Bounds::kAny,
          .anytime = true,
          .epochs = 2};
}

constexpr sim::SearchLimits kUnreduced{.sleep_sets = false, .merge_steps = false, .remember_steps = false};

struct Report : sim::SearchFigures {
  bool exhausted = false;
  std::optional<sim::Counterexample> found;
};

Report explore(const core::Config& config, const Bounds& bounds, const sim::SearchLimits& limits = {},
               sim::Workers&& workers = {}) {
  sim::Search search(config, bounds, 1, limits, workers);
  while (search.run(1'000'000)) {
  }
  return {search.figures(), search.exhausted(), search.counterexample()};
}

core::Config random_group(core::Rng& rng, std::size_t members) {
  core::Config config = group_of(members, rng.below(2) == 0 ? core::Quorum::none : core::Quorum::majority);
  config.takeover = static_cast<core::Takeover>(rng.below(3));
  config.members.front().rank = static_cast<std::int64_t>(rng.below(2));
  return config;
}

// Both models take the same random steps. Returns the first after which they differ; empty: there is none.
std::string walk(sim::Model& one, sim::Model& other, sim::State a, sim::State b, core::Rng& rng) {
  for (int i = 0; i < 150 && !a.ghost->violation() && one.within_bounds(a); ++i) {
    std::vector<sim::Step> steps;
    sim::enabled_steps(a, steps);
    sim::Step step = steps[rng.below(steps.size())];
    (void)one.apply_checked(a, step);
    if (const auto cuts = one.crash_points(); !cuts.empty() && a.left.allow(&Bounds::crashes) && rng.below(8) == 0)
      step.cut = cuts[rng.below(cuts.size())];
    if (!sim::is_enabled(a, step)) continue;
    a = one.apply_checked(a, step), b = other.apply_checked(b, step);
    const bool same = a.fingerprint() == b.fingerprint() && a.ghost->key() == b.ghost->key() &&
                      a.processes[step.node]->key == b.processes[step.node]->key &&
                      std::ranges::equal(one.crash_points(), other.crash_points());
    if (!same) return std::string{name_of(step.kind)} + " " + std::string{name_of(step.timer)};
  }
  return "";
}

Bounds random_bounds(core::Rng& rng, std::size_t members) {
  const auto up_to = [&](unsigned most) { return static_cast<unsigned>(rng.below(most + 1)); };
  Bounds bounds{.crashes = up_to(1),
                .losses = up_to(1),
                .duplicates = up_to(1),
                .suspicions = up_to(2),
                .submits = 1 + up_to(1),
                .hangs = up_to(1),
                .leaves = up_to(1),
                .late = up_to(1),
                .together = members == 2 ? 3U : 2U};
  if (up_to(3) == 0) bounds.late = Bounds::kAny, bounds.anytime = true, bounds.epochs = 2, --bounds.together;
  return bounds;
}

}  // namespace

TEST_CASE("sleep sets leave out no state, and merged steps none at rest") {
  const core::Config three = group_of(3), two = group_of(2);
  const auto compare = [](const core::Config& config, Bounds bounds) {
    CAPTURE(config.size(), bounds.crashes, bounds.losses, bounds.suspicions, bounds.submits);
    const Report all = explore(config, bounds, kUnreduced);
    const Report some = explore(config, bounds, {.merge_steps = false});
    const Report merged = explore(config, bounds);
    CHECK(all.exhausted);
    CHECK(some.exhausted);
    CHECK(merged.exhausted);
    CHECK(merged.at_rest == all.at_rest);
    CHECK(merged.states < all.states);
    CHECK(some.states == all.states);
    CHECK(some.steps <= all.steps);
    if (config.size() > 2) CHECK(some.steps < all.steps);  // of two, each takes what the other puts
    CHECK(all.states > 200);
  };
  Bounds bounds = nothing_wrong();
  bounds.submits = 2;
  compare(three, bounds);
  bounds.submits = 1, bounds.losses = 1;
  compare(three, bounds);
  bounds.duplicates = 1;
  compare(three, bounds);
  bounds = nothing_wrong();
  bounds.suspicions = 1, bounds.losses = 1;
  compare(three, bounds);
  bounds.losses = 0, bounds.crashes = 1;
  compare(two, bounds);
}

TEST_CASE("with and without reductions, 200 random configurations have the same verdict", "[survey]") {
  core::Rng rng{22};
  int violated = 0;
  for (int i = 0; i < 200;) {
    const core::Config config = random_group(rng, rng.below(4) == 0 ? 3 : 2);
    const Bounds bounds = random_bounds(rng, config.size());
    sim::SearchLimits small = kUnreduced;
    small.states = 4'000;
    const Report all = explore(config, bounds, small);
    if (!all.exhausted && !all.found) continue;  // not small
    const Report some = explore(config, bounds);
    ++i;
    CAPTURE(i);
    CHECK(some.exhausted == all.exhausted);
    CHECK(some.found.has_value() == all.found.has_value());
    violated += all.found ? 1 : 0;
  }
  CHECK(violated >= 20);
  CHECK(violated <= 180);
}

// If this fails after a change of the core, a field that decides something is missing from fields() or is skipped.
TEST_CASE("a step that is remembered does what the real node does", "[long]") {
  core::Rng rng{7};
  for (int i = 0; i < 24; ++i) {
    core::Config config = random_group(rng, 2 + rng.below(3));
    if (i % 3 == 0) config.timing.election_timeout = core::Duration::s(1);
    if (i % 4 == 0) config.snapshot_every = 2;
    Bounds bounds = random_bounds(rng, config.size());
    bounds.together = Bounds::kAny, bounds.epochs = 4;
    sim::Model remembers(config, bounds, 1, sim::Remember::yes), computes(config, bounds, 1, sim::Remember::no);
    const sim::State first = remembers.initial_state();
    std::size_t computed = 0;
    for (int run = 0; run < 100; ++run) {
      CAPTURE(i, run);
      REQUIRE(walk(remembers, computes, first, computes.initial_state(), rng) == "");
      computed += computes.processes();
      computes.forget_all_but({});
    }
    CHECK(remembers.processes() < computed / 2);
  }
}

TEST_CASE("a search that forgets its steps again and again finds the same") {
  const Bounds bounds{.crashes = 1, .losses = 1, .suspicions = 2, .submits = 2, .together = 2};
  const Report all = explore(group_of(3), bounds), forgetful = explore(group_of(3), bounds, {.processes = 1});
  CHECK(all.states > 1'000);
  CHECK(static_cast<const sim::SearchFigures&>(all) == forgetful);
  const core::Config splits = group_of(3, core::Quorum::none);
  const Report found = explore(splits, {}), found_again = explore(splits, {}, {.processes = 1});
  CHECK(found.states > 200);
  CHECK(found.found.value().path == found_again.found.value().path);
}

TEST_CASE("an exception in a worker thread reaches the caller") {
  tools::WorkerThreads workers{3};
  CHECK_THROWS_AS(workers.run(100, [](std::size_t) { throw std::range_error("a job"); }), std::range_error);
}

TEST_CASE("figures and counterexample do not depend on the number of threads") {
  const Bounds bounds{.crashes = 1, .losses = 0, .suspicions = 2, .submits = 1, .together = 2};
  for (const core::Quorum quorum : {core::Quorum::majority, core::Quorum::none}) {
    const Report one = explore(group_of(3, quorum), bounds);
    const Report three = explore(group_of(3, quorum), bounds, {}, tools::WorkerThreads{3});
    CHECK((one.found || one.states > 500));
    CHECK(static_cast<const sim::SearchFigures&>(one) == three);
    REQUIRE(one.found.has_value() == (quorum == core::Quorum::none));
    if (one.found) CHECK(one.found->path == three.found.value().path);
  }
}

TEST_CASE("each shard does a part of the search, and one of them finds a violation") {
  const Bounds bounds{.crashes = 1, .losses = 1, .suspicions = 0, .submits = 1, .together = 2};
  const Bounds splits{.crashes = 0, .losses = 0, .suspicions = 2, .submits = 1};
  const Report whole = explore(group_of(3), bounds);
  std::uint64_t at_rest = 0;
  int found = 0;
  for (std::uint32_t shard = 0; shard < 4; ++shard) {
    const sim::SearchLimits limits{.shard = shard, .shards = 4, .split_at = 2};
    const Report part = explore(group_of(3), bounds, limits);
    CHECK(part.exhausted);
    CHECK(part.at_rest < whole.at_rest);
    at_rest += part.at_rest;
    found += explore(group_of(2, core::Quorum::none), splits, limits).found ? 1 : 0;
  }
  CHECK(at_rest >= whole.at_rest);
  CHECK(found > 0);
}

TEST_CASE("the number of reachable states of a small group is pinned") {
  const core::Config config = group_of(3);
  Bounds bounds = nothing_wrong();
  bounds.late = 0, bounds.anytime = false, bounds.crashes = 1, bounds.submits = 1, bounds.epochs = 3;
  const Report first = explore(config, bounds, kUnreduced), again = explore(config, bounds, kUnreduced);
  CHECK(first.exhausted);
  CHECK(first.states == again.states);
  CHECK(first.states == 2'298);
  bounds.late = 1;
  CHECK(explore(config, bounds, kUnreduced).states > 2 * first.states);
}

TEST_CASE("the number of external events in one run has a bound of its own") {
  const core::Config config = group_of(3);
  Bounds bounds = nothing_wrong();
  bounds.late = 0, bounds.anytime = false, bounds.crashes = 1, bounds.submits = 2;
  const std::uint64_t all = explore(config, bounds, kUnreduced).states;
  const auto with = [&](unsigned together) {
    bounds.together = together;
    return explore(config, bounds, kUnreduced).states;
  };
  CHECK(bounds.total() == 3);
  CHECK(with(3) == all);
  CHECK(with(2) < all);
  CHECK(with(1) < with(2));
  // A crash alone and the submissions alone share only the quiet in the beginning, which each has.
  Bounds crash = bounds, submit = bounds;
  crash.submits = 0, submit.crashes = 0, submit.submits = 1;
  crash.together = submit.together = Bounds::kAny;
  CHECK(with(1) < explore(config, crash, kUnreduced).states + explore(config, submit, kUnreduced).states);
  CHECK(with(1) > explore(config, crash, kUnreduced).states);
}

TEST_CASE("a search that was cut off says so", "[long]") {
  const core::Config config = group_of(3);
  Bounds bounds = nothing_wrong();
  bounds.crashes = 1;
  const Report whole = explore(config, bounds);
  REQUIRE(whole.exhausted);
  CHECK(whole.frontier == 0);
  const Report few = explore(config, bounds, {.states = 1'000});
  CHECK_FALSE(few.exhausted);
  CHECK(few.frontier > 0);
  const Report shallow = explore(config, bounds, {.depth = 6});
  CHECK_FALSE(shallow.exhausted);
  CHECK(shallow.frontier > 0);
  CHECK(shallow.states < whole.states);
}

TEST_CASE("steps of all kinds occur") {
  const core::Config config = group_of(3);
  const Bounds bounds{
      .crashes = 1, .losses = 1, .duplicates = 1, .suspicions = 1, .submits = 1, .hangs = 1, .leaves = 1, .late = 1};
  sim::Model model(config, bounds, 1, sim::Remember::no);
  std::map<sim::Step::Kind, int> seen;
  sim::State state = model.initial_state();
  for (int i = 0; i < 4'000; ++i) {
    std::vector<sim::Step> steps;
    sim::enabled_steps(state, steps);
    for (const sim::Step& step : steps) ++seen[step.kind];
    state = i % 40 == 39 || steps.empty() ? model.initial_state()
                                          : model.apply(state, steps[static_cast<std::size_t>(i * 7) % steps.size()]);
  }
  CHECK(seen.size() == 12);  // all there are
}

TEST_CASE("a node that leaves loses its vote and stops, and has one again after a restart") {
  const core::Config config = group_of(3);
  sim::Model model(config, {.crashes = 0, .losses = 0, .suspicions = 0, .submits = 0, .leaves = 1}, 1,
                   sim::Remember::yes);
  sim::State state = model.apply(model.initial_state(), {.kind = sim::Step::Kind::leave, .node = 0});
  const auto go_on_until = [&](auto&& holds) {
    std::vector<sim::Step> steps;
    for (std::size_t i = 0; i < 1'000 && !holds(); ++i, steps.clear()) {
      sim::enabled_steps(state, steps);
      state = model.apply(state, steps[i % steps.size()]);
    }
    return holds();
  };
  REQUIRE(go_on_until([&] { return !state.up(0); }));
  CHECK(state.node(2).voters().count() == 2);
  CHECK(go_on_until([&] {
    return state.up(0) && state.node(0).role() == core::Role::follower && state.node(2).voters().count() == 3;
  }));
  CHECK_FALSE(state.ghost->violation());
}

TEST_CASE("the search finds a violation in a group without a quorum") {
  const core::Config config = group_of(3, core::Quorum::none);
  Bounds bounds = nothing_wrong();
  bounds.suspicions = 2, bounds.submits = 2, bounds.epochs = 3, bounds.late = 0, bounds.anytime = false;
  const Report report = explore(config, bounds, {.states = 2'000'000});
  REQUIRE(report.found.has_value());
  CHECK_FALSE(report.exhausted);

  // The path leads there again.
  sim::Model model(config, bounds, 1, sim::Remember::no);
  sim::State state = model.initial_state();
  for (const sim::Step& step : report.found->path) {
    REQUIRE_FALSE(state.ghost->violation().has_value());
    REQUIRE(sim::is_enabled(state, step));
    state = model.apply(state, step);
  }
  REQUIRE(state.ghost->violation().has_value());
  CHECK(state.ghost->violation()->invariant == report.found->violation.invariant);
}
