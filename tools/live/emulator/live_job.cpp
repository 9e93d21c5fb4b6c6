#include "tools/live/emulator/live_job.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <iostream>
#include <set>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/unplayed.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/run_folder.hpp"
#include "tools/base/terminal.hpp"
#include "tools/live/emulator/live_run.hpp"
#include "tools/runs/trace/jsonl_trace.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// Writes the scenario and the trace beside the recordings, for `bellwether replay`.
class RunFiles {
 public:
  RunFiles(const fs::path& folder, const Job& job)
      : file_((folder / "trace.jsonl").string()), trace_(file_, *job.scenario, job.seed, Mode::live) {
    sim::Scenario scenario = *job.scenario;
    scenario.seed = job.seed;
    OutputFile out((folder / "scenario.yaml").string());
    out.write(scenario_yaml(scenario, "As it was run live."));
    out.commit();
  }
  core::RecordSink& trace() { return trace_; }
  void end(const sim::Outcome& outcome) { trace_.end(outcome); }

 private:
  OutputFile file_;
  JsonlTrace trace_;
};

std::optional<Result> run_live_job(const Job& job, const RunOptions& options,
                                   std::span<core::RecordSink* const> sinks) {
  RunFolder directory("live", options.keep);
  RunFiles files(directory.path(), job);
  std::vector<core::RecordSink*> all_sinks(sinks.begin(), sinks.end());
  all_sinks.push_back(&files.trace());
  const net::Form form = options.json_wire ? net::Form::json : net::Form::binary;
  const auto start = std::chrono::steady_clock::now();
  try {
    sim::Outcome outcome = run_live({job.scenario, job.seed, directory.path(), form}, all_sinks);
    const std::chrono::duration<double> wall = std::chrono::steady_clock::now() - start;
    files.end(outcome);
    if (!outcome.judgement.passed) {
      directory.keep();
      std::cerr << "bellwether: to repeat this run in the simulator: " << options.program << " replay "
                << directory.path().string() << '\n';
    }
    return Result{job, std::move(outcome), wall.count()};
  } catch (const CutShort&) {
    return std::nullopt;
  } catch (const std::runtime_error& error) {
    throw BadInput("bellwether: " + job.scenario->file + ": " + error.what());
  }
}

std::vector<std::string> refusals_of(const sim::Scenario& scenario) {
  if (!scenario.steps.empty())
    return {scenario.file + ": live cannot play `steps`, which order every message and timer; use `run`"};
  std::vector<std::string> refusals;
  const auto refuse = [&](const sim::Fault& fault, const std::string& rest) {
    refusals.push_back(scenario.file + ":" + std::to_string(fault.line) + ":1: live " +
                       std::string{type_of(fault.action).live} + rest);
  };
  const bool plays_none = sim::plays_no_fault_live(scenario);
  for (const sim::Fault& fault : scenario.faults) {
    const sim::FaultType& type = type_of(fault.action);
    if (type.live_refuses)
      refuse(fault, "");
    else if (plays_none && !type.live.empty())
      refuse(fault, ", so it cannot play " + std::string{type.name()} + " or any other fault of this file; use `run`");
  }
  return refusals;
}

// Beyond the default, which every file has.
bool asks_for_loss(const sim::Scenario& scenario) {
  const auto loses = [](const sim::LinkPatch* patch) { return patch != nullptr && patch->loss_ppm > 0U; };
  return scenario.network.loss_ppm > sim::LinkModel{}.loss_ppm ||
         std::ranges::any_of(scenario.links, [&](const auto& link) { return loses(&link.patch); }) ||
         std::ranges::any_of(scenario.faults, [&](const auto& fault) { return loses(sim::patch_of(fault.action)); });
}

}  // namespace

void check_playable(const std::vector<sim::Scenario>& scenarios) {
  std::string complaints;
  std::set<std::string> warnings;  // the variants of a matrix repeat them
  for (const sim::Scenario& scenario : scenarios) {
    if (scenario.test) continue;
    for (const std::string& refusal : refusals_of(scenario)) complaints += (complaints.empty() ? "" : "\n") + refusal;
    for (const std::string& what : sim::unplayed_live(scenario))
      warnings.insert("warning: " + scenario.file + ": " + sim::untested(what).text + "\n");
    if (scenario.transport == sim::TransportModel::messages && asks_for_loss(scenario))
      warnings.insert("note: " + std::string{sim::kLossAboveTcp} + "\n");
  }
  if (!complaints.empty()) throw BadInput(complaints);
  for (const std::string& warning : warnings) print_text(std::cerr, warning);
}

Runner live_runner(const RunOptions& options) {
  return [&options](const Job& job, std::span<core::RecordSink* const> sinks) {
    return run_live_job(job, options, sinks);
  };
}

}  // namespace tools
