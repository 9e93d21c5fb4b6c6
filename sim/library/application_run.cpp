#include "sim/library/application_run.hpp"

#include "core/group/names.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/library/history_recorder.hpp"
#include "sim/library/replica_check.hpp"
#include "sim/run/world/workload.hpp"
#include "sim/search/shrinking/concrete.hpp"
#include "sim/search/shrinking/shrink.hpp"

namespace sim {
namespace {

class UserEvents final : public EventContent {
 public:
  explicit UserEvents(const bellwether::EventSource& source) : source_{source} {}

  void draw(core::Rng rng, Member /*from*/, core::Instant /*now*/, core::Submission& submission) const override {
    bellwether::Event event = source_(rng.next());
    submission.type = std::move(event.type);
    submission.payload = std::move(event.payload);
  }

 private:
  const bellwether::EventSource& source_;
};

// The random number of an event follows from its time, so it stays the same when shrinking leaves other events out.
class CausalEvents final : public EventContent {
 public:
  CausalEvents(const bellwether::HistoryTest::Source& source, const Scenario& scenario,
               const bellwether::RunHistory& history)
      : source_{source}, scenario_{scenario}, history_{history} {}

  void draw(core::Rng /*rng*/, Member from, core::Instant now, core::Submission& submission) const override {
    const std::int64_t time = (now - core::Instant{}).ns;
    const std::uint64_t turn = drawn_at_[time]++;
    core::Rng rng =
        core::Rng::stream(scenario_.seed, core::Purpose::workload, {static_cast<std::uint64_t>(time), turn, 2});
    const std::string node = core::name_of(scenario_.group, from);
    bellwether::EventWithCauses event = source_({rng.next(), node, time, history_});
    submission.type = std::move(event.type);
    submission.payload = std::move(event.payload);
    for (const std::string& cause : event.causes) {
      if (!history_.index.contains(cause))
        throw ApplicationFailure{"bad_cause", "the source names the cause " + shown(cause) + " at " + node +
                                                  ", but no earlier event has that id"};
      submission.depends_on.push_back(core::event_named(scenario_.group, cause).value());
    }
  }

 private:
  const bellwether::HistoryTest::Source& source_;
  const Scenario& scenario_;
  const bellwether::RunHistory& history_;
  mutable std::map<std::int64_t, std::uint64_t> drawn_at_;  // events, by time
};

class ApplicationOracle final : public TestOracle {
 public:
  ApplicationOracle(const Failure& wanted, std::uint64_t seed, const ApplicationTest& test)
      : wanted_{wanted}, seed_{seed}, test_{test} {}

  std::optional<std::size_t> first_failing(const std::vector<Scenario>& candidates) override {
    for (std::size_t i = 0; i < candidates.size() && !cancelled(); ++i) {
      if (candidates[i].seed != seed_) continue;
      const ApplicationRun run = run_application(candidates[i], test_);
      applied_ += run.applied;
      if (run.failure && is_same(wanted_, *run.failure)) return i;
    }
    return std::nullopt;
  }
  void progress(const std::string& /*pass*/, const Scenario& /*smallest*/) override {}
  [[nodiscard]] bool cancelled() const override { return applied_ > kMostApplied; }

 private:
  static constexpr std::uint64_t kMostApplied = 200'000;  // events: the user's test waits meanwhile

  const Failure& wanted_;
  std::uint64_t seed_;
  const ApplicationTest& test_;
  std::uint64_t applied_ = 0;
};

}  // namespace

ApplicationRun run_application(Scenario scenario, const ApplicationTest& test) {
  ReplicaCheck check{scenario.group, test.app, test.invariant};
  scenario.group.apps.of<CheckedPlan>().check = &check;
  if (test.events) scenario.event_content = std::make_shared<UserEvents>(test.events);
  ApplicationRun run;
  if (test.history.source)
    scenario.event_content = std::make_shared<CausalEvents>(test.history.source, scenario, run.history);
  seal(scenario);
  HistoryRecorder recorder{scenario.group, run.history};
  std::vector<core::RecordSink*> sinks{&check};
  if (test.needs_history()) sinks.push_back(&recorder);
  try {
    Outcome outcome = replay(scenario, scenario.seed, sinks);
    run.failure = failure_of(scenario, outcome);
    const std::string complaint = !run.failure && test.history.property ? test.history.property(run.history) : "";
    if (complaint.empty())
      run.outcome = std::move(outcome);
    else
      run.failure = {"property", outcome.end, complaint};
  } catch (const ApplicationFailure& failure) {
    run.failure = {failure.name, check.now(), failure.detail};
  } catch (const core::CheckFailed& failed) {
    run.failure = {"check", check.now(), failed.what()};
  } catch (const std::exception& error) {
    run.failure = {"exception", check.now(), error.what()};
  }
  run.applied = check.applied();
  run.changed_state = check.state_has_changed();
  return run;
}

Scenario shrink_for_application(const Scenario& scenario, const Failure& failure, const ApplicationTest& test) {
  ApplicationOracle oracle{failure, scenario.seed, test};
  if (!test.needs_history() || !scenario.steps.empty()) return shrink(scenario, oracle).scenario;
  // Single events and faults can be left out one by one, and on a plain network that does not disturb the others.
  std::vector<Scenario> starts(2, concrete(scenario, scenario.seed, Concrete::faults));
  starts.front().network = plain_network();
  starts.front().links.clear();
  const std::optional<std::size_t> start = oracle.first_failing(starts);
  return shrink(start ? starts[*start] : scenario, oracle).scenario;
}

}  // namespace sim
