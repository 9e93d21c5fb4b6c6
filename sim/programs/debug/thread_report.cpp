#include "sim/programs/debug/thread_report.hpp"

#include <algorithm>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/kernel/scheduler/waits.hpp"
#include "sim/kernel/state/signal_sending.hpp"
#include "sim/kernel/tracee/memory_map.hpp"
#include "sim/programs/computer/terminal_text.hpp"
#include "sim/programs/debug/detach.hpp"
#include "sim/programs/debug/stack_dumps.hpp"
#include "sim/programs/debug/stack_text.hpp"

namespace tools::program {
namespace {

struct ThreadView {
  pid_t real = 0, shown = 0;
  Address handle = 0;  // its pthread_t
  Address stack = 0;
  std::string state, place;
};

struct ProcessView {
  Process* process;
  std::string title;
  Runtime runtime;
  std::vector<ThreadView> threads{};
  Stacks stacks{};
  std::string dump{};     // by its runtime
  std::string problem{};  // why there are none
};

std::string state_of(Machine& machine, Thread& thread, const Culprit& culprit) {
  if (&thread == culprit.thread) return culprit.does;
  if (thread.awaits<SpinWait>() != nullptr) return "computes without waiting";
  if (thread.awaits<IdleWait>() != nullptr) return "idles in a loop";
  if (!thread.wait || thread.row == nullptr || thread.awaits<TurnWait>() != nullptr) return "is running";
  return wait_text({machine, thread}) + ", in " + std::string{thread.row->name} + "() since " +
         sim::in_seconds(thread.began);
}

ProcessView view_of(Machine& machine, Process& process, const Culprit& culprit) {
  std::string command = read_proc(process.id, "cmdline");
  std::ranges::replace(command, '\0', ' ');
  command.erase(command.find_last_not_of(' ') + 1);
  ProcessView view{&process, "process " + std::to_string(process.shown_id) + ": " + plain_text(command),
                   runtime_of(process)};
  for (const auto& one : machine.threads.all())
    if (one->process == &process)
      view.threads.insert(one.get() == culprit.thread ? view.threads.begin() : view.threads.end(),
                          {one->id, one->shown_id, read_registers(one->id).fs_base, read_registers(one->id).rsp,
                           state_of(machine, *one, culprit), code_place(one->id)});
  return view;
}

// A runtime that exits has printed its own trace, and the stack of a shell says nothing.
bool needs_debugger(const ProcessView& view, const Culprit& culprit) {
  const bool exits = culprit.ends == Culprit::Ends::by_exit && culprit.thread->process == view.process;
  return view.stacks.threads.empty() && view.stacks.others.empty() && !is_shell(*view.process) &&
         (view.runtime == Runtime::native || !exits);
}

void ask_debugger(ProcessView& view) {
  const std::string dump = dump_by_debugger(*view.process);
  view.runtime = Runtime::native;
  view.stacks = read_stacks(Runtime::native, dump);
  if (view.stacks.threads.empty()) view.problem = "  no stacks: " + cut(plain_text(dump), 300) + "\n";
}

Stacks::Stack stack_of(const ProcessView& view, const ThreadView& thread) {
  const auto id = static_cast<std::uint64_t>(view.runtime == Runtime::java ? thread.shown : thread.real);
  const auto found = view.stacks.threads.find(view.runtime == Runtime::python ? thread.handle : id);
  if (found != view.stacks.threads.end()) return found->second;
  return {"", view.problem.empty() ? Frames{} : Frames{thread.place}};
}

// That of the first thread comes first. If it runs a goroutine, it has its frames.
std::vector<Stacks::Stack> titled_stacks(const ProcessView& view) {
  constexpr Address kLargestCall = 512;  // bytes of stack between the innermost frame and the system call
  std::vector<Stacks::Stack> all, others = view.stacks.others;
  for (const ThreadView& thread : view.threads) {
    Stacks::Stack stack = stack_of(view, thread);
    const auto runs = [&](const Stacks::Stack& one) { return one.pointer - thread.stack < kLargestCall; };
    if (const auto goroutine = std::ranges::find_if(others, runs); goroutine != others.end()) {
      stack = *goroutine;
      others.erase(goroutine);
    }
    stack.title =
        "thread " + std::to_string(thread.shown) + (stack.title.empty() ? " " : " " + stack.title + " ") + thread.state;
    all.push_back(std::move(stack));
  }
  all.insert(all.end(), others.begin(), others.end());
  return all;
}

std::string text_of(const ProcessView& view, Shown shown, SourceLines& sources) {
  const std::vector<Stacks::Stack> stacks = titled_stacks(view);
  std::string text = "\n" + sources.with_source(view.title, "") + view.problem + stacks_text(stacks, shown, sources);
  if (shown == Shown::none) return text;
  if (view.runtime == Runtime::native && !view.stacks.threads.empty() && text.find(" | ") == std::string::npos)
    text += "  for source lines, build it with -g\n";
  if (view.runtime == Runtime::java && view.dump.find("\"VirtualThread-") != std::string::npos)
    text += "  virtual threads that wait are not shown: the JVM's dump leaves them out\n";
  return text;
}

// A process that ends cannot be asked any more. Signals come first, because they need the scheduler.
void ask_runtimes(std::vector<ProcessView>& views, Machine& machine, const Debugger::Step& step,
                  const Culprit& culprit) {
  const auto lives = [&](const ProcessView& view) {
    return !view.threads.empty() && (culprit.ends == Culprit::Ends::no || culprit.thread->process != view.process);
  };
  for (ProcessView& view : views)
    if (lives(view)) view.dump = dump_by_runtime(machine, step, *view.process, culprit.thread);
  for (ProcessView& view : views) {
    if (lives(view) && (view.runtime == Runtime::python || view.runtime == Runtime::node))
      view.dump += dump_by_function(view.runtime, view.threads.front().real, view.threads.front().stack);
    view.stacks = read_stacks(view.runtime, view.dump);
  }
}

}  // namespace

std::vector<Process*> processes_to_show(const Machine& machine, const Culprit& culprit) {
  std::vector<Process*> all = machine.threads.processes();
  std::erase_if(all, [](const Process* one) { return one->ended; });
  std::ranges::sort(all, {}, [&](const Process* one) {
    return std::tuple{culprit.thread == nullptr || culprit.thread->process != one, !one->program->on_terminal,
                      is_shell(*one), one->shown_id};
  });
  return all;
}

ThreadReport thread_report(Machine& machine, const Debugger::Step& step, const Culprit& culprit, SourceLines& sources,
                           bool unabridged) {
  std::vector<ProcessView> views;
  for (Process* const process : processes_to_show(machine, culprit))
    views.push_back(view_of(machine, *process, culprit));
  const bool in_call = culprit.thread != nullptr && culprit.ends == Culprit::Ends::no;
  if (in_call) machine.threads.wait(*culprit.thread, {.what = SleepWait{}});
  ask_runtimes(views, machine, step, culprit);
  const DetachedMachine detached{machine};
  ThreadReport report;
  Shown shown = unabridged ? Shown::unabridged : culprit.thread != nullptr ? Shown::first : Shown::own;
  for (ProcessView& view : views) {
    if (shown != Shown::none && needs_debugger(view, culprit)) ask_debugger(view);
    report.text += text_of(view, shown, sources);
    if (shown == Shown::first) shown = Shown::none;
  }
  report.stops_in_library = in_call && !has_own_frame(titled_stacks(views.front()).front(), sources);
  return report;
}

}  // namespace tools::program
