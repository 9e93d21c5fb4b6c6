// Passes that make times earlier, closer together and rounder.
#include <algorithm>
#include <array>
#include <set>
#include <tuple>

#include "sim/scenario/late_faults.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"
#include "sim/search/shrinking/shrink_passes.hpp"

namespace sim {
namespace {

constexpr std::size_t kMostTimes = 200;
constexpr std::array kSteps{Duration::s(10),   Duration::s(5),    Duration::s(2),    Duration::s(1),
                            Duration::ms(500), Duration::ms(200), Duration::ms(100), Duration::ms(50),
                            Duration::ms(20),  Duration::ms(10),  Duration::ms(5),   Duration::ms(1)};

Duration down(Duration time, Duration step) {
  return {time.ns - time.ns % step.ns};
}

Duration up(Duration time, Duration step) {
  return down(time + step - Duration{1}, step);
}

// Moves everything from `from` on, and the end, to an earlier time. The end stays at a whole second.
Scenario earlier(Scenario scenario, Duration from, Duration by) {
  for (Duration* moment : times_of_events(scenario))
    if (*moment >= from) *moment = *moment - by;
  scenario.duration = up(scenario.duration - by, Duration::s(1));
  return scenario;
}

std::vector<Duration> distinct_moments(Scenario scenario) {
  std::set<Duration> distinct;
  for (const Duration* moment : times_of_events(scenario)) distinct.insert(*moment);
  return {distinct.begin(), distinct.end()};
}

// Round numbers on both sides of a time: the roundest first, and the smaller ones first among equally round ones.
std::vector<Duration> round_near(Duration time) {
  std::vector<Duration> out;
  for (const Duration step : kSteps)
    for (const Duration round : {down(time, step), up(time, step)})
      if (round != time && std::find(out.begin(), out.end(), round) == out.end()) out.push_back(round);
  std::sort(out.begin(), out.end(), [](Duration a, Duration b) {
    return std::tuple{roughness(a), a} < std::tuple{roughness(b), b};
  });
  return out;
}

// For durations: the same, preceded by shorter ones with a single digit.
std::vector<Duration> round_spans(Duration time) {
  std::vector<Duration> out = round_near(time);
  std::erase_if(out, [](Duration round) { return round == Duration{}; });
  for (const Duration step : kSteps)
    if (step < time && roughness(step) <= roughness(time)) out.insert(out.begin(), step);
  return out;
}

template <class Round>
Scenario with_rounded_moments(Scenario scenario, Round round) {
  for (Duration* moment : times_of_events(scenario)) *moment = std::min(round(*moment), scenario.duration);
  return scenario;
}

void round_together(ShrinkSearch& search) {
  std::vector<Scenario> candidates;
  for (const Duration step : kSteps) {
    candidates.push_back(with_rounded_moments(search.best(), [=](Duration at) { return down(at, step); }));
    candidates.push_back(with_rounded_moments(search.best(), [=](Duration at) { return down(at + step / 2, step); }));
    candidates.push_back(with_rounded_moments(search.best(), [=](Duration at) { return up(at, step); }));
  }
  search.adopt_one_of(candidates);
}

// Events at the same time stay together.
void round_moments(ShrinkSearch& search) {
  for (const Duration moment : distinct_moments(search.best())) {
    const std::vector<Duration> round = round_near(moment);
    search.adopt_first(round.size(), [&](std::size_t i) {
      return with_rounded_moments(search.best(), [&](Duration at) { return at == moment ? round[i] : at; });
    });
  }
}

// Rounds each time alone. `times_of` returns the times in a scenario, `round_for` the numbers to try.
void round_each(ShrinkSearch& search, std::vector<Duration*> (*times_of)(Scenario&),
                std::vector<Duration> (*round_for)(Duration)) {
  Scenario copy = search.best();
  for (std::size_t k = 0; k < times_of(copy).size(); ++k) {
    const std::vector<Duration> round = round_for(*times_of(copy)[k]);
    const auto taken = search.adopt_first(round.size(), [&](std::size_t i) {
      Scenario changed = search.best();
      *times_of(changed)[k] = round[i];
      return changed;
    });
    if (taken) copy = search.best();
  }
}

// All times and durations in one run. False: not even whole milliseconds will do.
bool round_at_once(ShrinkSearch& search) {
  for (const Duration step : {Duration::s(1), Duration::ms(100), Duration::ms(1)}) {
    Scenario out = with_rounded_moments(search.best(), [=](Duration at) { return down(at + step / 2, step); });
    for (Duration* span : durations_of(out))
      if (*span > Duration{}) *span = up(*span, step);
    if (cost_of(out) == cost_of(search.best())) return true;
    out.duration = up(out.duration + (out.test->stop - search.best().test->stop), step);
    end_in_test(out);
    if (search.adopt_equal(out)) return true;
  }
  return false;
}

}  // namespace

void shorten_gaps(ShrinkSearch& search) {
  search.begin("shorter gaps");
  std::vector<Duration> moments = distinct_moments(search.best());
  if (moments.size() > kMostTimes) return;
  // What still fails in overtime seldom depends on a fraction of a second, and each try starts all programs.
  const bool is_coarse =
      search.best().expect.overtime && search.time_of_failure() > core::Instant{} + search.best().duration;
  Duration before;
  for (std::size_t i = 0; i < moments.size(); ++i) {
    const Duration gap = moments[i] - before;
    const auto shorter = [&](std::size_t step) -> std::optional<Scenario> {
      const Duration left = step == 0 ? Duration{} : kSteps[kSteps.size() - step];
      if (search.saves_runs() && (left < Duration::s(2) || left * 4 > gap)) return std::nullopt;
      if (is_coarse && roughness(left) > 0) return std::nullopt;
      if (left >= gap || gap - left >= search.best().duration) return std::nullopt;
      return earlier(search.best(), moments[i], gap - left);
    };
    if (search.adopt_first(kSteps.size() + 1, shorter)) moments = distinct_moments(search.best());
    if (i < moments.size()) before = moments[i];
  }
}

void round_end(ShrinkSearch& search) {
  for (const Duration step : {Duration::s(1), Duration::ms(100), Duration::ms(1)}) {
    Scenario out = search.best();
    const Duration stop = out.test->stop;
    if (has_clients(out)) out.test->stop = up(stop, step);
    out.duration = up(out.duration + (out.test->stop - stop), step);
    if (size_of(out).sends > size_of(search.best()).sends * 3 / 2) continue;
    if (out.duration == search.best().duration || search.adopt_equal(out)) return;
  }
}

void round_times(ShrinkSearch& search) {
  search.begin("round times");
  if (search.saves_runs() && round_at_once(search)) return;
  round_together(search);
  Scenario copy = search.best();
  if (times_of_events(copy).size() > kMostTimes) return;
  round_moments(search);
  round_each(search, times_of_events, round_near);
  round_each(search, durations_of, round_spans);
}

}  // namespace sim
