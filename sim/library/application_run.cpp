#include "sim/library/application_run.hpp"

#include "sim/hunt/shrink.hpp"
#include "sim/library/replica_check.hpp"
#include "sim/world/workload.hpp"

namespace sim {
namespace {

class UserEvents final : public EventContent {
 public:
  explicit UserEvents(const bellwether::EventSource& source) : source_{source} {}

  void draw(core::Rng rng, core::Submission& submission) const override {
    bellwether::Event event = source_(rng.next());
    submission.type = std::move(event.type);
    submission.payload = std::move(event.payload);
  }

 private:
  const bellwether::EventSource& source_;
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
  seal(scenario);
  ApplicationRun run;
  try {
    core::RecordSink* const sinks[] = {&check};
    run.outcome = replay(scenario, scenario.seed, sinks);
    run.failure = failure_of(scenario, *run.outcome);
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
  return shrink(scenario, oracle).scenario;
}

}  // namespace sim
