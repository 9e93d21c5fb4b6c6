#include "sim/programs/debug/breakpoint.hpp"

#include <sys/syscall.h>

#include <cstring>

#include "core/base/bad_input.hpp"
#include "core/group/names.hpp"
#include "sim/base/text/words.hpp"
#include "sim/kernel/table/call_table.hpp"
#include "sim/programs/computer/end_report.hpp"
#include "sim/programs/computer/terminal_text.hpp"
#include "sim/programs/debug/detach.hpp"
#include "sim/programs/debug/thread_report.hpp"
#include "sim/run/record/recorder.hpp"

namespace tools {
namespace {

using program::Call;
using program::Culprit;
using program::Machine;

Culprit culprit_of(program::Thread& thread, const program::VisibleCall& call) {
  using Kind = program::VisibleCall::Kind;
  const std::string number = std::to_string(call.number);
  if (call.kind == Kind::write) return {&thread, "prints"};
  if (call.kind == Kind::send) return {&thread, "sends to " + call.receiver};
  if (call.kind == Kind::exit) return {&thread, "exits with code " + number, Culprit::Ends::by_exit};
  const char* const name = sigabbrev_np(call.number);
  return {&thread, "gets SIG" + (name != nullptr ? name : number), Culprit::Ends::by_signal};
}

// Only in a debugged run does it stop the thread: see make_call_filter().
bool is_log_write(const Call& call) {
  return scope_of(call.layers()) == program::Scope::program && call.argument(0) == STDERR_FILENO &&
         (call.which() == SYS_write || call.which() == SYS_writev);
}

class BreakpointWatch final : public program::Debugger, public core::RecordSink {
 public:
  BreakpointWatch(Breakpoint breakpoint, ComputerRun run, Computers& computers)
      : point_{std::move(breakpoint)}, run_{std::move(run)}, computers_{computers} {}

  void on_start(Machine& machine, Step step) override {
    if (point_.node == core::kNobody || point_.node == member_of(machine))
      nodes_[member_of(machine)] = {&machine, std::move(step)};
  }
  void on_stop(const Machine& machine) override { nodes_.erase(member_of(machine)); }

  std::optional<program::Outcome> on_call(const Call& call) override {
    constexpr std::uint64_t kMostInARow = 100'000;  // then time has to pass
    if (watches(call)) on_visible(call, visible_call(call));
    log_writes_in_a_row_ = is_log_write(call) ? log_writes_in_a_row_ + 1 : 0;
    if (log_writes_in_a_row_ == 0 || log_writes_in_a_row_ > kMostInARow) return std::nullopt;
    ++log_writes_;
    return program::MakeCall{};
  }

  void on_fatal_signal(const Call& call, int signal) override {
    if (watches(call)) on_visible(call, visible_signal(call, signal));
  }

  void on(const core::Record& record) override {
    if (record.kind == core::Kind::violation && record.more->text == point_.at_violation) stop();
    check_time();
  }

  // Nothing has happened to the nodes between the breakpoint's time and now.
  void check_time() {
    if (now() > point_.at) stop();
  }

  void stop(const Culprit& culprit = {}) {
    if (point_.on_call || std::exchange(stopped_, true)) return;
    if (point_.call && culprit.thread == nullptr)
      point_.print("the replay has not made that call; `run --twice` tells where two runs differ\n");
    const std::string time = sim::in_seconds(std::min(now(), point_.at));
    if (nodes_.empty())
      throw BadInput("bellwether: nothing runs" +
                     (point_.node == core::kNobody ? "" : " on " + name_of(run_.scenario.group, point_.node)) + " at " +
                     time + "; choose another --at or --node");
    for (auto& [member, node] : nodes_) {
      point_.print("\n" + node.machine->name + " at " + time +
                   (culprit.thread != nullptr ? ": " + culprit.thread->name() + " " + culprit.does : "") + "\n");
      if (!point_.command.empty()) throw DebugEnded{run_command_on(member, culprit)};
      program::SourceLines sources{here(), computers_.files_of(member).directory};
      if (culprit.ends != Culprit::Ends::no) print_last_output(member, *culprit.thread->process->program, sources);
      if (!point_.goes_on.empty()) point_.print("\nits output goes on:\n");
      for (const std::string& line : point_.goes_on) point_.print(sources.with_source(line, "  "));
      const program::ThreadReport report = thread_report(*node.machine, node.step, culprit, sources, point_.unabridged);
      point_.print(report.text);
      if (report.stops_in_library && point_.goes_on.empty())
        point_.print("\nNo source of yours is on the stack of this call. " + point_.other_places);
    }
    if (!point_.unabridged) point_.print("\n--all shows all stacks, with the frames of libraries\n");
    throw DebugEnded{};
  }

 private:
  struct Node {
    Machine* machine = nullptr;
    Step step;
  };

  [[nodiscard]] core::Instant now() const { return run_.parts.timeline.now(); }
  [[nodiscard]] core::Member member_of(const Machine& machine) const {
    return member_named(run_.scenario.group, machine.name).value_or(core::kNobody);
  }
  [[nodiscard]] std::filesystem::path here() const {
    return run_.scenario.servers ? std::filesystem::path{run_.scenario.servers->here} : std::filesystem::current_path();
  }

  [[nodiscard]] bool watches(const Call& call) const {
    return point_.on_call || (point_.call && now() >= point_.at && member_of(call.machine) == point_.node);
  }

  void on_visible(const Call& call, std::optional<program::VisibleCall> seen) {
    if (!seen) return;
    if (is_log_write(call)) seen->log_writes = log_writes_;
    if (point_.on_call) return point_.on_call({member_of(call.machine), now(), std::move(*seen)});
    if (seen == point_.call) stop(culprit_of(call.thread, *seen));
  }

  void print_last_output(core::Member member, program::Program& ending, program::SourceLines& sources) {
    constexpr std::size_t kMost = 60;
    std::vector<std::string> lines = program::recent_lines(run_.output, member, now());
    ending.streams.read_log(now(), true);
    for (const program::LogLine& line : ending.streams.take_log()) lines.push_back(line.text);
    if (ending.on_terminal) std::ranges::copy(ending.streams.take_printed(true), std::back_inserter(lines));
    if (!lines.empty()) point_.print("\nthe end of its output:\n");
    for (std::size_t i = lines.size() - std::min(lines.size(), kMost); i < lines.size(); ++i)
      point_.print(sources.with_source(program::plain_text(lines[i]), "  "));
  }

  int run_command_on(core::Member member, const Culprit& culprit) {
    const Machine& machine = *nodes_.at(member).machine;
    const std::string directory = computers_.files_of(member).directory;
    const std::vector<program::Process*> processes = processes_to_show(machine, culprit);
    for (const program::Process* one : processes)
      point_.print("  " + one->name + "[" + std::to_string(one->shown_id) + "] has the real pid " +
                   std::to_string(one->id) + "\n");
    std::vector<std::string> words = point_.command;
    for (std::string& word : words) {
      if (!processes.empty()) word = sim::replaced(word, "{pid}", std::to_string(processes.front()->id));
      word = sim::replaced(word, "{dir}", directory);
    }
    const program::DetachedMachine detached{machine};
    return program::run_on_terminal(words, directory);
  }

  Breakpoint point_;
  ComputerRun run_;
  Computers& computers_;
  std::map<core::Member, Node> nodes_;  // those that run and are of interest
  std::uint64_t log_writes_ = 0, log_writes_in_a_row_ = 0;
  bool stopped_ = false;
};

}  // namespace

std::function<void()> set_breakpoint(const Breakpoint& breakpoint, const ComputerRun& run, Computers& computers) {
  const auto watch = std::make_shared<BreakpointWatch>(breakpoint, run, computers);
  run.output.debugger = watch.get();
  run.output.on_step = [watch, before = run.output.on_step] {
    if (before) before();
    watch->check_time();
  };
  run.parts.recorder.add_sink(*watch);
  return [watch] { watch->stop(); };
}

}  // namespace tools
