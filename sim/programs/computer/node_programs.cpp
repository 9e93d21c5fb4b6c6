#include "sim/programs/computer/node_programs.hpp"

#include "core/base/bad_input.hpp"
#include "sim/base/text/words.hpp"
#include "sim/programs/actor/program_actor.hpp"
#include "sim/programs/computer/terminal_text.hpp"
#include "sim/run/record/recorder.hpp"

namespace tools::program {

NodePrograms::NodePrograms(Site& of, Computer& on, core::Member member, core::Rng numbers)
    : site{of}, computer{on}, self{member}, random{numbers}, files_{on.directory(), on.plan().log_files} {
  computer.disk().on_truncation = std::bind_front(&LogFiles::before_truncation, &files_);
  const auto awaits_line = [](const sim::Fault& fault) {
    const auto* when = std::get_if<sim::When>(&fault.trigger);
    return when != nullptr && !when->log.empty();
  };
  if (std::ranges::none_of(site.run.scenario.faults, awaits_line)) return;
  trigger_.awaits = [this](std::string_view line) {
    const core::Details details{.text = plain_text(line)};
    return site.run.parts.recorder.left_until_trigger(
               {.at = site.now(), .kind = core::Kind::log, .node = self, .more = &details}) > 0;
  };
}

NodePrograms::~NodePrograms() {
  computer.disk().on_truncation = nullptr;
  if (first_) computer.set_next_id(first_->next_id());
}

ProgramOptions NodePrograms::options_for(const ServerPlan::Command& command) {
  ProgramOptions options = computer.options_for(command, random.next());
  if (trigger_.awaits) options.line_trigger = &trigger_;
  return options;
}

std::shared_ptr<NodeProcess> NodePrograms::start(const ServerPlan::Command& command, core::Instant now,
                                                 bool on_terminal) try {
  ProgramOptions options = options_for(command);
  options.started = now;
  options.on_terminal = on_terminal;
  options.beside = first_.get();
  std::shared_ptr<NodeProcess> process = start_process(options);
  process->set_wall_clock(wall_clock_ahead_);
  if (!first_) first_ = process;
  return process;
} catch (const ProgramError& error) {
  throw BadInput("bellwether: " + computer.name() + ": " +
                 sim::replaced(error.what(), computer.directory().path() + "/", ""));
}

void NodePrograms::run(core::Instant now) {
  if (!first_) return;
  trigger_.holds = false;
  computer.settle();
  first_->run_machine(now);
}

void NodePrograms::set_wall_clock(core::Duration ahead) {
  wall_clock_ahead_ = ahead;
  if (first_) first_->set_wall_clock(ahead);
}

std::vector<std::string> NodePrograms::take_printed(NodeProcess& process, core::Effects& out) {
  std::vector<std::string> lines = process.take_printed();
  if (process.has_flood()) report_flood(computer.name() + " had printed 64 MB at once; lower its log level", out);
  return lines;
}

bool NodePrograms::log(const std::vector<std::string>& lines, core::Effects& out) {
  bool observed = false;
  for (const std::string& printed : lines) {
    site.printed += cost_of(printed);
    if (site.printed > kMostOutput) {
      report_flood(computer.name() + " and the others had printed 64 MB; lower their log level", out);
      break;
    }
    std::string line = plain_text(printed);
    out.fact({.kind = core::Kind::log, .node = self}, core::Details{.text = line});
    if (!computer.directory().needs_setup()) {
      observed |= site.observer.on_line(self, line, out);
      site.readiness.on_line(site.now(), self, line);
    }
    site.run.output.advise_on(line);
    site.run.output.add_log({self, site.now(), std::move(line)});
  }
  return observed;
}

bool NodePrograms::read_log_files(core::Effects& out) {
  bool observed = false;
  files_.take_lines([&](const std::vector<std::string>& lines) { observed |= log(lines, out); });
  for (std::size_t i = 0; i < computer.plan().log_files.size(); ++i)
    if (files_.has_matched(i)) site.found_files.insert(i);
  return observed;
}

void NodePrograms::report_flood(const std::string& what, core::Effects& out) {
  if (std::exchange(site.run.output.stopped, true)) return;
  stop_node(self, "output-flood", "all nodes were stopped at " + sim::in_seconds(site.now()) + ", since " + what, out);
}

}  // namespace tools::program
