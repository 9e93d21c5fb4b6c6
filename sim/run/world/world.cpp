#include "sim/run/world/world.hpp"

#include <algorithm>

#include "sim/run/stepped/replay_steps.hpp"
#include "sim/run/world/judged_rules.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {

World::World(const Scenario& scenario, std::uint64_t seed, std::span<core::RecordSink* const> sinks,
             DecisionLog* decisions, const Shortcuts& shortcuts)
    : scenario_{scenario},
      shortcuts_{shortcuts},
      network_{scenario, seed},
      recorder_{scenario, timeline_, sinks, shortcuts.digest},
      nodes_{nodes_of(scenario, seed,
                      {timeline_, network_, recorder_, shortcuts.shared_starts, shortcuts.stores_nothing})},
      cluster_{scenario, seed, timeline_, network_, recorder_, *nodes_, decisions},
      load_clients_{scenario, timeline_, cluster_, recorder_},
      faults_{scenario, seed, timeline_, network_, cluster_, load_clients_, recorder_, decisions},
      workload_{scenario, seed, timeline_, network_, cluster_, load_clients_, decisions},
      membership_{scenario, seed, timeline_, cluster_, decisions},
      traffic_{scenario, seed, timeline_, cluster_} {
  recorder_.begin_command(seed, nodes_->directory());
  if (scenario.dispatch) clients_.emplace(scenario, seed, timeline_, cluster_);
  if (const auto most = send_limit_of(scenario)) recorder_.add_sink(send_limit_.emplace(*most));
}

Outcome World::run() try {
  faults_.schedule();
  if (!node_traits(scenario_).serve_requests) workload_.schedule();  // else its clients ask
  membership_.schedule();
  traffic_.schedule();
  if (clients_) clients_->schedule();
  cluster_.start_all();
  run_pending();
  const Duration earliest_end = scenario_.test ? scenario_.test->stop : shortcuts_.ends_at_rest_from;
  for (Duration end = earliest_end;; end = end + scenario_.group.timing.heartbeat_interval) {
    run_until(std::min(end, scenario_.duration));
    if (end >= scenario_.duration || runs_away()) break;
    if (node_traits(scenario_).serve_requests ? nodes_->done()
                                              : recorder_.count(core::Kind::violation) > 0 || recorder_.at_rest())
      break;
    if (scenario_.expect.available_within) nodes_->ask(recorder_.judge().open_outages());
  }
  const std::uint64_t events =
      recorder_.count(core::Kind::send) + recorder_.count(core::Kind::recv) + cluster_.timers_fired();
  const std::vector<std::string> fault_problems = faults_.problems(recorder_);
  if (scenario_.test && !runs_away()) play_overtime();
  runs_away() ? send_limit_->report(scenario_.group, recorder_) : nodes_->end();
  Outcome outcome = recorder_.end(events, fault_problems, workload_.planned_ids());
  cluster_.stop_all();
  nodes_->add_report(outcome);
  return outcome;
} catch (const core::CheckFailed&) {
  recorder_.tell_time();
  throw;
}

void World::run_until(Duration end) {
  const core::Instant last = core::Instant{} + end;
  for (Pacer* const pacer = nodes_->hardware().pacer(); pacer != nullptr && timeline_.now() < last && !runs_away();) {
    run_events(pacer->wait_until(std::min(timeline_.next_at(), last)));
    pacer->take_input();
  }
  run_events(last);
}

void World::run_events(core::Instant end) {
  const bool beyond_cache = scenario_.group.size() > 100;  // the nodes; with fewer, to look ahead gains nothing
  Due due;
  while (!runs_away() && timeline_.next(end, due)) {
    if (beyond_cache) cluster_.prefetch(timeline_.look_ahead());
    dispatch(due);
    run_pending();
  }
}

[[gnu::always_inline]] inline void World::dispatch(const Due& due) {
  switch (due.kind()) {
    case Due::Kind::deliver:
    case Due::Kind::deliver_copy:
    case Due::Kind::link_down:
    case Due::Kind::wake:
    case Due::Kind::sync:
    case Due::Kind::device_report:
      return cluster_.on_event(due);
    case Due::Kind::kernel:
      return cluster_.on_kernel(due);
    case Due::Kind::tcp:
      cluster_.on_tcp(due);
      while (cluster_.take_tcp_input()) run_pending();
      return;
    case Due::Kind::traffic:
      return traffic_.on_due();
    case Due::Kind::device_timer:
      return nodes_->devices().on_timer(due);
    case Due::Kind::fault:
      return faults_.on_due(due);
    case Due::Kind::heal:
      return faults_.on_expired(due);
    case Due::Kind::workload:
      return workload_.on_due(due);
    case Due::Kind::membership:
      return membership_.on_due(due);
    case Due::Kind::client:
      return clients_->on_due(due);
    case Due::Kind::load_client:
      return load_clients_.on_due(due);
  }
}

// Does everything that follows at this instant. A triggered fault takes effect before that step goes on.
void World::run_pending() {
  do {
    while (recorder_.has_triggered()) faults_.on_triggered(recorder_.take_triggered());
  } while (cluster_.run_next() || serve_clients());
}

// False: there was nothing to do.
inline bool World::serve_clients() {
  SimulatedDesks* const desks = cluster_.desks();
  if (desks == nullptr || !desks->has_work()) return false;
  if (!desks->serve_next()) load_clients_.take_lines();
  return true;
}

Outcome replay(const Scenario& scenario, std::uint64_t seed, std::span<core::RecordSink* const> sinks,
               DecisionLog* decisions, const Shortcuts& shortcuts) {
  if (!scenario.steps.empty()) return replay_steps(scenario, seed, sinks);
  Outcome outcome = World(scenario, seed, sinks, decisions, shortcuts).run();
  if (scenario.test) demand_judged_rules(scenario, seed, outcome.judgement);
  return outcome;
}

}  // namespace sim
