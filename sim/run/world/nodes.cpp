#include "sim/run/world/nodes.hpp"

#include <algorithm>

#include "sim/run/record/recorder.hpp"
#include "sim/run/world/audited_node.hpp"
#include "sim/run/world/programs.hpp"
#include "sim/run/world/simulated_lamps.hpp"
#include "sim/run/world/simulated_outside.hpp"
#include "sim/run/world/uncaught_exceptions.hpp"

namespace sim {
namespace {

class BuiltInNodes final : public Nodes {
 public:
  BuiltInNodes(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, core::RecordSink& records)
      : scenario_{scenario}, seed_{seed}, lamps_{scenario, seed, timeline, records}, audit_{scenario, records} {}

  // The first process of a member draws from the member's random stream, each later one from a stream of its own.
  std::unique_ptr<Actor> start(const NodeStart& start) override {
    const core::Rng rng = start.incarnation == 1
                              ? core::Rng::stream(seed_, core::Purpose::node, {start.member})
                              : core::Rng::stream(seed_, core::Purpose::node, {start.member, start.incarnation});
    const auto own = scenario_.own_settings.find(start.member);
    const core::Config& config = own == scenario_.own_settings.end() ? scenario_.group : own->second;
    return std::make_unique<AuditedNode>(config, start.member, start.disk, rng, audit_);
  }
  Devices& devices() override { return lamps_; }
  Hardware& hardware() override { return hardware_; }

 private:
  const Scenario& scenario_;
  std::uint64_t seed_;
  SimulatedLamps lamps_;
  StepAudit audit_;
  Hardware hardware_;
};

class ProgramNodes final : public Nodes {
 public:
  ProgramNodes(std::unique_ptr<Programs> programs, const Scenario& scenario, const RunParts& run)
      : programs_{std::move(programs)},
        outside_{programs_->outside(), run.timeline, run.recorder},
        scenario_{scenario} {
    run.recorder.add_sink(exceptions_);
  }

  std::unique_ptr<Actor> start(const NodeStart& start) override { return programs_->start(start); }
  Devices& devices() override { return outside_; }
  Hardware& hardware() override { return programs_->hardware(); }
  [[nodiscard]] bool done() const override { return programs_->done(); }
  [[nodiscard]] std::string directory() const override { return programs_->directory(); }
  void ask(const Questions& questions) override { outside_.ask(questions); }
  void begin_overtime(const Aftermath& aftermath) override { outside_.begin_overtime(aftermath); }
  [[nodiscard]] bool are_starting() const override { return programs_->are_starting(); }
  void end_time() override { programs_->end_time(); }
  bool have_questions() override { return outside_.has_questions(); }
  void end() override {
    outside_.end();
    programs_->end();
  }
  void add_report(Outcome& outcome) override {
    outcome.programs = programs_->report();
    exceptions_.add_warnings(scenario_.group, outcome);
    for (const Note& note : outcome.programs.notes) outcome.judgement.notes.push_back(note);
    std::vector<RuleAccount>& rules = outcome.judgement.rules;  // it has those that were violated
    for (const RuleAccount& rule : outcome.programs.rules)
      if (std::ranges::find(rules, rule.name, &RuleAccount::name) == rules.end()) rules.push_back(rule);
  }

 private:
  std::unique_ptr<Programs> programs_;
  SimulatedOutside outside_;
  const Scenario& scenario_;
  UncaughtExceptions exceptions_;
};

}  // namespace

std::unique_ptr<Nodes> nodes_of(const Scenario& scenario, std::uint64_t seed, const RunParts& run) {
  if (!scenario.test) return std::make_unique<BuiltInNodes>(scenario, seed, run.timeline, run.recorder);
  core::check(scenario.test->launcher != nullptr, "a test has programs");
  return std::make_unique<ProgramNodes>(scenario.test->launcher->begin(scenario, seed, run), scenario, run);
}

}  // namespace sim
