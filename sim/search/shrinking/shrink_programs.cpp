// Passes for tests of programs. A run takes a hundred times as long as one of this project's nodes, so these passes try
// first what the test has found out: which requests contradict each other, and which messages were lost meanwhile.
#include <algorithm>
#include <set>
#include <utility>

#include "core/json/json.hpp"
#include "sim/run/world/replay.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/search/random/swarm.hpp"
#include "sim/search/shrinking/failure.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"
#include "sim/search/shrinking/shrink_passes.hpp"

namespace sim {
namespace {

constexpr Duration kSecond = Duration::s(1);

struct LostMessage {
  core::Link link;
  core::Instant at;
};

struct LostMessages : core::RecordSink {
  void on(const core::Record& record) override {
    if (record.kind == core::Kind::drop) all.push_back({{record.peer, record.node}, record.at});
  }
  std::vector<LostMessage> all;
};

// What a run of the test has shown.
struct Observed {
  ProgramReport report;
  std::vector<LostMessage> lost;
};

Observed observe(const Scenario& scenario) {
  LostMessages lost;
  core::RecordSink* const sinks[] = {&lost};
  Outcome outcome = replay(scenario, scenario.seed, sinks);
  return {std::move(outcome.programs), std::move(lost.all)};
}

// The test with these requests in place of random ones. The last reads come by themselves.
Scenario with_requests(Scenario scenario, const Observed& run, const std::vector<std::size_t>& which) {
  scenario.events.clear();
  for (const std::size_t i : which) {
    const ClientRequest& request = run.report.requests[i];
    if (request.last) continue;
    PlannedEvent event{.name = {}, .from = request.node, .at = request.begin - core::Instant{}, .after = {}};
    event.request = request.body;
    scenario.events.push_back(std::move(event));
  }
  scenario.test->interval = TestLoad{}.interval;
  scenario.test->rate_at.clear();
  scenario.test->stop_writes.reset();
  scenario.test->chain = 1;
  return scenario;
}

std::vector<std::size_t> all_requests(const Observed& run) {
  std::vector<std::size_t> all(run.report.requests.size());
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = i;
  return all;
}

// Only the nodes of these requests, a perfect network, and one cut: of the first link between them that has lost a
// message after the first request. nullopt: none has.
std::optional<Scenario> with_one_cut(const Scenario& scenario, const Observed& run,
                                     const std::vector<std::size_t>& which) {
  std::set<Member> concerned;
  for (const std::size_t i : which) concerned.insert(run.report.requests[i].node);
  const core::Instant begin = run.report.requests[which.front()].begin;
  const auto lost = std::find_if(run.lost.begin(), run.lost.end(), [&](const LostMessage& message) {
    return message.at >= begin && concerned.contains(message.link.from) && concerned.contains(message.link.to);
  });
  if (lost == run.lost.end()) return std::nullopt;
  const auto second = [](core::Instant at) { return Duration{at.ns - at.ns % kSecond.ns}; };
  Scenario out = without_trouble(with_requests(scenario, run, which));
  const auto end = [](core::Member member) { return Target{{.who = Atom::Who::member, .member = member}}; };
  out.faults.push_back({.trigger = At{second(begin)},
                        .action = Cut{end(lost->link.from), end(lost->link.to)},
                        .lasts = second(lost->at) + kSecond - second(begin)});
  std::vector<Member> others;
  for (std::size_t i = 0; i < scenario.group.size(); ++i)
    if (!concerned.contains(static_cast<Member>(i))) others.push_back(static_cast<Member>(i));
  return without_nodes(out, others);
}

std::size_t outages_at_end(const Scenario& scenario) {
  const bool has_calm = any_fault(scenario, effect::kCalm);
  std::size_t count = 0;
  for (const Fault& fault : scenario.faults) {
    if (!takes_nodes_away(fault.action) && !has_effect(fault.action, effect::kFailWrites | effect::kDelaySyncs))
      continue;
    const bool stays = std::holds_alternative<When>(fault.trigger) ? !fault.lasts && !has_calm
                                                                   : in_force(scenario, fault, scenario.duration);
    if (stays) count += std::max<std::size_t>(1, nodes_of(fault.action).size());
  }
  return count;
}

bool fails_before_end(ShrinkSearch& search) {
  return search.time_of_failure() < core::Instant{} + search.best().duration;
}

}  // namespace

Harshness harshness_of(const Scenario& scenario) {
  if (!scenario.test) return {};
  return {.early = first_trouble(scenario) < scenario.test->ready_by,
          .outages = outages_at_end(scenario),
          .nodes = scenario.group.size()};
}

std::vector<Scenario> with_listed_requests(const Scenario& scenario) {
  if (!has_clients(scenario)) return {};
  const Observed run = observe(scenario);
  std::vector<Scenario> lists{with_requests(scenario, run, all_requests(run))};
  for (const auto& [rule, which] : run.report.contradictions) lists.push_back(with_requests(scenario, run, which));
  std::erase_if(lists, [](const Scenario& list) { return list.events.empty(); });
  return lists;
}

void list_requests(ShrinkSearch& search) {
  constexpr std::size_t kShortList = 20;
  const std::size_t listed = search.best().events.size();
  if (!has_clients(search.best()) || (listed > 0 && listed <= kShortList) || search.over()) return;
  search.begin("single requests");
  const Observed run = observe(search.best());
  for (const auto& [rule, which] : run.report.contradictions) {
    if (which.empty()) continue;
    const std::optional<Scenario> smallest = with_one_cut(search.best(), run, which);
    if (smallest && !smallest->events.empty() && search.adopt_equal(*smallest)) return;
    const Scenario few = with_requests(search.best(), run, which);
    if (!few.events.empty() && search.adopt_one_of({few})) return;
  }
  if (listed > 0) return;
  const Scenario all = with_requests(search.best(), run, all_requests(run));
  if (search.saves_runs() || all.events.empty())
    search.adopt_one_of({all});
  else
    search.adopt_equal(all);  // the run may have more requests than its rate suggests
}

// A cause that was acknowledged in this run may still be on its way in that of a fixed program, which may have no
// buffer.
void leave_out_causes(ShrinkSearch& search) {
  if (!judges_order(*search.best().test)) return;
  Scenario out = search.best();
  bool had_any = std::exchange(out.test->chain, 1) > 1;
  for (PlannedEvent& event : out.events) {
    core::Json body = core::Json::parse(event.request);
    had_any = !std::exchange(body["depends_on"], core::Json::array()).empty() || had_any;
    event.request = body.dump_lossy();
  }
  if (had_any) search.adopt_equal(out);
}

void thin_test(ShrinkSearch& search) {
  if (!search.best().events.empty()) return;
  if (search.saves_runs() && !has_clients(search.best()) && fails_before_end(search)) return stop_at_failure(search);
  search.begin("fewer requests");
  const auto thinner = [&](std::size_t i) -> std::optional<Scenario> {
    if (i % 2 == 0 && !has_clients(search.best())) return std::nullopt;
    Scenario out = search.best();
    TestLoad& test = *out.test;
    const std::int64_t factor = std::int64_t{8} >> i / 2;  // 8, 4, 2
    const Duration less = (test.stop - test.start) * (factor - 1) / factor;
    if (i % 2 == 0) {
      test.interval = test.interval * factor;
      for (RateChange& change : test.rate_at) change.interval = change.interval * factor;
    } else {
      test.stop = test.stop - less;
      out.duration = out.duration - less;
    }
    return out;
  };
  while (search.adopt_first(6, thinner)) {
  }
}

}  // namespace sim
