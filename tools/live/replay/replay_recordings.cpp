#include "tools/live/replay/replay_recordings.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>

#include "sim/base/text/json.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "tools/base/flag_values.hpp"
#include "tools/base/free_name.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/output_place.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/base/status_line.hpp"
#include "tools/base/terminal.hpp"
#include "tools/live/replay/replay_report.hpp"
#include "tools/programs/launch/judging_command.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds kBetweenWords{30};

// The recordings in a folder, by name.
std::vector<std::string> recordings_in(const std::string& folder) {
  std::vector<std::string> files;
  for (const auto& entry : fs::directory_iterator(folder))
    if (entry.path().extension() == ".rec") files.push_back(entry.path().string());
  if (files.empty()) throw BadInput(folder + ": has no recordings (*.rec)");
  std::sort(files.begin(), files.end());
  return files;
}

// Opens all of them before the first one runs, so that all errors are reported at once.
std::vector<net::RecordingReader> open(const std::vector<std::string>& files) {
  std::vector<net::RecordingReader> opened;
  std::string complaints;
  for (const std::string& file : files) {
    try {
      opened.emplace_back(file);
    } catch (const net::EmptyRecording& empty) {
      if (files.size() == 1) throw;
      std::cerr << empty.what() << "; it has no inputs, and is left out\n";
    } catch (const net::BadRecording& bad) {
      complaints += (complaints.empty() ? "" : "\n") + std::string(bad.what());
    }
  }
  if (!complaints.empty()) throw BadInput(complaints);
  if (opened.empty()) throw BadInput("bellwether: none of the recordings has any inputs");
  return opened;
}

std::vector<RecordedRun> run_all(std::vector<net::RecordingReader>& recordings) {
  StatusLine line(kBetweenWords);
  std::vector<RecordedRun> runs;
  for (net::RecordingReader& recorded : recordings) {
    const auto pause = [&] {
      if (interrupted()) throw CutShort{};
      if (line.due())
        line.show(recorded.path() + ": " + std::to_string(100 * recorded.position() / recorded.size()) + " %");
    };
    runs.push_back(replay_recording(recorded, pause));
  }
  return runs;
}

// The scenario and the trace that `live` writes beside its recordings.
struct OriginalRun {
  std::optional<sim::Scenario> scenario;
  std::optional<RecordedFaults> faults;

  explicit OriginalRun(const fs::path& folder) {
    std::error_code ignored;
    const std::string file = (folder / "scenario.yaml").string(), trace = (folder / "trace.jsonl").string();
    if (fs::exists(file, ignored)) scenario = load_scenario(file);
    if (scenario && fs::exists(trace, ignored)) faults = recorded_faults_in(trace, *scenario);
  }
};

std::string comment_on(const std::vector<RecordedRun>& runs, bool has_messages) {
  return "Made of " + std::to_string(runs.size()) + " recordings of live nodes" +
         (has_messages ? ": every message arrives when it did." : ".");
}

fs::path usual_place(const ReplayOptions& options) {
  return fs::path(options.recordings.front()) / "replay.yaml";
}

std::string place_for(const ReplayOptions& options) {
  return options.out.empty() ? free_name(usual_place(options)).string() : options.out;
}

void replay_group(const std::vector<RecordedRun>& runs, const ReplayOptions& options, GroupReplay& group) {
  const OriginalRun beside(options.recordings.front());
  group.rebuilt =
      rebuild_scenario(runs, beside.scenario ? &*beside.scenario : nullptr, beside.faults ? &*beside.faults : nullptr);
  if (!group.rebuilt.impossible.empty()) return;
  sim::Scenario& scenario = group.rebuilt.scenario;
  group.out = place_for(options);
  OutputFile file(group.out);
  file.write(scenario_yaml(scenario, comment_on(runs, group.rebuilt.has_messages)));
  file.commit();
  if (options.out.empty()) group.out = drop_if_repeated(usual_place(options), group.out);
  scenario.file = group.out;
  if (!scenario.expect.command.empty()) attach_command(scenario, Mode::sim);
  RunSummarySink summary(scenario.group.size());
  std::vector<core::RecordSink*> sinks{&summary};
  group.result = run_job({&scenario, scenario.seed}, sinks);
  if (!group.result) throw CutShort{};
  group.live = summary_of(runs);
  group.again = summary.summary();
}

void print(const std::vector<RecordedRun>& runs, const std::optional<GroupReplay>& group,
           const ReplayOptions& options) {
  if (options.json) {
    Json document{{"lives", Json::array()}, {"group", nullptr}};
    for (const RecordedRun& run : runs) document["lives"].push_back(run_json(run));
    if (group) document["group"] = group_json(*group);
    std::cout << json_text(document, 2) << '\n';
    return;
  }
  const Style style = Style::of_stdout();
  for (const RecordedRun& run : runs) print_text(std::cout, run_text(run, style));
  if (group) print_text(std::cout, group_text(*group, style, options.program));
}

Inputs inputs_in(const std::string& folder) {
  Inputs inputs{"the recorded run", {folder + "/scenario.yaml", folder + "/trace.jsonl"}};
  for (const std::string& file : recordings_in(folder)) inputs.paths.insert(inputs.paths.end(), {file, file + ".tail"});
  return inputs;
}

ExitCode replay_all(const ReplayOptions& options) {
  const std::string& first = options.recordings.front();
  std::error_code ignored;
  const bool folder = fs::is_directory(first, ignored);
  if (folder && options.recordings.size() > 1) throw BadInput("bellwether: name one folder, or some of its files");
  if (!folder && !options.out.empty()) wrong_usage("-o: a scenario needs all recordings of a group; name their folder");
  if (options.node_only && !options.out.empty()) wrong_usage("-o: with --node-only no scenario is written");
  if (folder && !options.node_only) prepare_outputs({{"-o", place_for(options)}}, inputs_in(first), options.json);
  std::vector<net::RecordingReader> recordings = open(folder ? recordings_in(first) : options.recordings);
  const std::vector<RecordedRun> runs = run_all(recordings);
  const bool equal =
      std::none_of(runs.begin(), runs.end(), [](const RecordedRun& run) { return run.replayed.difference; });
  std::optional<GroupReplay> group;
  if (folder && equal && !options.node_only) replay_group(runs, options, group.emplace());
  print(runs, group, options);
  const bool fails = group && group->result && !group->result->outcome.judgement.passed;
  return equal && !fails ? ExitCode::held : ExitCode::failed;
}

}  // namespace

ExitCode replay(const ReplayOptions& options) {
  catch_interrupts();
  try {
    return replay_all(options);
  } catch (const net::BadRecording& bad) {
    throw BadInput(bad.what());
  } catch (const CutShort&) {
    std::cerr << "bellwether: interrupted; nothing is kept\n";
    return ExitCode::interrupted;
  }
}

}  // namespace tools
