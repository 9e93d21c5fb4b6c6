#include "tools/live/replay/replay_report.hpp"

#include <array>
#include <cstdio>

#include "core/group/names.hpp"
#include "net/record/describe.hpp"
#include "sim/base/text/json.hpp"
#include "sim/base/text/words.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/runs/report/findings.hpp"
#include "tools/runs/report/verdict_json.hpp"

namespace tools {
namespace {

// "4.731 s"
std::string in_seconds(core::Duration span) {
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.6g s", static_cast<double>(span.ns) / 1e9);
  return text.data();
}

std::string place_of(const RecordedRun& run, const net::Difference& difference) {
  return "input " + std::to_string(difference.input) + " (" + difference.input_text + ", " +
         in_seconds(difference.at - run.replayed.begun) + " after the first)";
}

std::string difference_text(const RecordedRun& run, const net::Difference& difference) {
  const std::string now = difference.now.empty() ? "nothing" : difference.now;
  const std::string then = difference.then.empty() ? "nothing more" : difference.then;
  const bool both = !difference.now.empty() && !difference.then.empty();
  return "    at " + place_of(run, difference) + ", output " + std::to_string(difference.output) + ":\n" +
         "    the node makes " + now + "; recorded is " + then + (both ? ", and not the same" : "") + "\n";
}

std::string similarity_text(const GroupReplay& group) {
  const std::size_t live = deliveries(group.live), same = same_deliveries(group.live, group.again);
  return std::to_string(same) + " of " + std::to_string(live) + " live deliveries in the same order" +
         (group.live.leaders == group.again.leaders ? ", and the same leaders" : ", but other leaders") + "; " +
         std::to_string(group.again.received) + " messages received, live " + std::to_string(group.live.received);
}

}  // namespace

std::string run_text(const RecordedRun& run, const Style& style) {
  const net::ReplayResult& replayed = run.replayed;
  std::string text = style.mark(!replayed.difference) + " " + style.bold(run.file) + ": " +
                     core::name_of(run.initial_state.config, run.initial_state.self) + ", " +
                     in_seconds(replayed.ended - replayed.begun) + ", " + sim::counted(replayed.inputs, "input") +
                     ", " + sim::counted(replayed.outputs, "output") +
                     (replayed.difference ? " equal, then one is not"
                      : replayed.compared ? ", all equal"
                                          : "; outputs are not compared: the protocol has changed since");
  if (replayed.ending != net::Ending::whole) text += "; " + net::describe(replayed.ending);
  text += "\n";
  return replayed.difference ? text + difference_text(run, *replayed.difference) : text;
}

std::string group_text(const GroupReplay& group, const Style& style, const std::string& program) {
  if (!group.result) return "  The group is not replayed: " + group.rebuilt.impossible + ".\n";
  const sim::Scenario& scenario = group.rebuilt.scenario;
  const bool passed = group.result->outcome.judgement.passed;
  std::string text = style.mark(passed) + " " + style.bold(scenario.name) +
                     " in the simulator: " + (passed ? "passes" : style.red("fails")) + "\n" +
                     findings(*group.result, style, "    ");
  if (group.rebuilt.has_messages) text += "    as live  " + similarity_text(group) + "\n";
  for (const std::string& note : group.rebuilt.notes) text += "    note     " + note + "\n";
  text += "    again    " + repeat_command(program, {&scenario, scenario.seed}) + "\n";
  if (!passed) text += "    smaller  " + shell_word(program) + " shrink " + shell_word(group.out) + "\n";
  return text;
}

Json run_json(const RecordedRun& run) {
  const net::ReplayResult& replayed = run.replayed;
  Json difference;
  if (replayed.difference)
    difference = {{"input", replayed.difference->input},
                  {"given", replayed.difference->input_text},
                  {"after_ns", (replayed.difference->at - replayed.begun).ns},
                  {"output", replayed.difference->output},
                  {"now", replayed.difference->now},
                  {"then", replayed.difference->then}};
  return {{"file", run.file},
          {"node", core::name_of(run.initial_state.config, run.initial_state.self)},
          {"incarnation", run.initial_state.incarnation},
          {"inputs", replayed.inputs},
          {"outputs", replayed.outputs},
          {"seconds", static_cast<double>((replayed.ended - replayed.begun).ns) / 1e9},
          {"ending", net::describe(replayed.ending)},
          {"compared", replayed.compared},
          {"difference", difference}};
}

Json group_json(const GroupReplay& group) {
  if (!group.result) return {{"impossible", group.rebuilt.impossible}};
  return {{"scenario", group.out},
          {"compared", group.rebuilt.has_messages},
          {"deliveries", deliveries(group.live)},
          {"same_deliveries", same_deliveries(group.live, group.again)},
          {"same_leaders", group.live.leaders == group.again.leaders},
          {"received", group.again.received},
          {"received_live", group.live.received},
          {"notes", group.rebuilt.notes},
          {"result", verdict_json(*group.result)}};
}

}  // namespace tools
