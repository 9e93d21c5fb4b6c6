#include "sim/programs/debug/stack_dumps.hpp"

#include <sys/syscall.h>

#include <csignal>

#include "core/base/bad_input.hpp"
#include "sim/kernel/files/plain_files.hpp"
#include "sim/kernel/state/signal_sending.hpp"
#include "sim/kernel/state/signals.hpp"
#include "sim/kernel/tracee/elf_file.hpp"
#include "sim/kernel/tracee/launch.hpp"
#include "sim/kernel/tracee/memory_map.hpp"
#include "sim/programs/computer/computers.hpp"
#include "sim/programs/debug/function_calls.hpp"

namespace tools::program {
namespace {

// v8::Isolate::GetCurrent(), v8::Message::PrintCurrentStackTrace(Isolate*, std::ostream&, ...) and std::cerr.
constexpr std::string_view kCurrentIsolate = "_ZN2v87Isolate10GetCurrentEv",
                           kPrintJavaScript = "_ZN2v87Message22PrintCurrentStackTraceEPNS_7IsolateERSo",
                           kErrorStream = "_ZSt4cerr";

// In the format of faulthandler. The task that runs is on the stack of its thread.
constexpr const char* kPrintTasks = R"py(exec(r"""
import gc, posix, sys
gc.disable()
asyncio = sys.modules.get("asyncio")
for task in gc.get_objects() if asyncio else []:
    step = task.get_coro() if issubclass(type(task), asyncio.Task) else None
    frames = ""
    while getattr(step, "cr_frame", None) and not step.cr_running:
        code = step.cr_code
        frames = f'  File "{code.co_filename}", line {step.cr_frame.f_lineno} in {code.co_name}\n' + frames
        step = step.cr_await
    if frames:
        posix.write(2, f"\ntask {task.get_name()} is suspended\n{frames}".encode())
""", {}))py";

// Takes what is written to stdout and stderr, wherever they lead. Python and Go would end after their dump.
class DumpReader final : public Debugger {
 public:
  DumpReader(const Process& process, const Thread* held)
      : process_{process}, held_stack_{held != nullptr ? held->stopped.rsp : 0} {}

  void on_start(Machine& /*machine*/, Step /*step*/) override {}
  void on_stop(const Machine& /*machine*/) override {}
  void on_fatal_signal(const Call& /*call*/, int /*signal*/) override { complete = true; }
  std::optional<Outcome> on_call(const Call& call) override {
    if (&call.process() != &process_) return std::nullopt;
    if (call.thread.stopped.rsp == held_stack_) return Wait{.what = SleepWait{}};
    if (call.which() == SYS_exit_group || (call.which() == SYS_tgkill && call.number(2) == SIGABRT)) {
      complete = true;
      call.process().stopped = true;
      return Wait{.what = ContinueWait{}, .interruptible = false};
    }
    if (call.which() != SYS_write || (call.number(0) != STDOUT_FILENO && call.number(0) != STDERR_FILENO))
      return std::nullopt;
    const std::string written = written_text(call).value_or("");
    text += written;
    if (written.starts_with("Heap")) complete = true;  // Java's last part
    return Answer{std::ssize(written)};
  }

  std::string text;
  bool complete = false;

 private:
  const Process& process_;
  Address held_stack_;
};

// The process knows its libraries by the names that they have on the node.
std::string library_directories(pid_t process) {
  std::set<std::string> directories;
  for (const Mapping& one : read_mappings(process))
    if (one.path.starts_with('/')) directories.insert(std::filesystem::path{one.path}.parent_path());
  std::string path;
  for (const std::string& one : directories) path += one + ":";
  return path;
}

}  // namespace

Runtime runtime_of(const Process& process) {
  const ElfFile executable{"/proc/" + std::to_string(process.id) + "/exe"};
  for (const ElfFile::Section& section : executable.sections())
    if (section.name.ends_with(".gopclntab")) return Runtime::go;
  for (const Mapping& one : read_mappings(process.id)) {
    const std::string name = std::filesystem::path{one.path}.filename();
    if (name == "libjvm.so") return Runtime::java;
    if (name.starts_with("python3") || name.starts_with("libpython3")) return Runtime::python;
  }
  return find_symbol(process.id, kPrintJavaScript) != 0 ? Runtime::node : Runtime::native;
}

std::string dump_by_runtime(Machine& machine, const Debugger::Step& step, Process& process, const Thread* held) {
  constexpr core::Duration kLongest = core::Duration::s(2);
  const Runtime runtime = runtime_of(process);
  const int signal = runtime == Runtime::java ? SIGQUIT : SIGABRT;
  if (runtime == Runtime::native || runtime == Runtime::node || disposition_of(process.id, signal) == Disposition::ends)
    return "";
  for (Process* const one : machine.threads.processes()) one->stopped = one != &process;
  machine.line_trigger = nullptr;
  DumpReader reader{process, held};
  Debugger* const owner = std::exchange(machine.debugger, &reader);
  send_signal(machine, process, signal_from(machine, process, signal));
  for (core::Instant now = machine.clock.now(), end = now + kLongest; !reader.complete && now < end;) {
    const core::Instant next = step(now);
    now = std::max(next, machine.clock.now() + core::Duration::us(1));
  }
  machine.debugger = owner;
  return reader.text;
}

std::string dump_by_function(Runtime runtime, pid_t thread, Address stack) {
  FunctionCalls functions{thread, stack};
  if (runtime == Runtime::python && functions.call("Py_IsInitialized").value_or(0) != 0 &&
      functions.call("PyGILState_Ensure"))
    functions.call("PyRun_SimpleStringFlags", {functions.push(kPrintTasks)});
  if (runtime != Runtime::node) return functions.written();
  if (const Address isolate = functions.call(kCurrentIsolate).value_or(0); isolate != 0)
    functions.call(kPrintJavaScript, {isolate, find_symbol(thread, kErrorStream)});
  return "thread " + std::to_string(thread) + "\n" + functions.written();
}

std::string dump_by_debugger(const Process& process) try {
  const std::string id = std::to_string(process.id);
  std::vector<std::string> words{"eu-stack", "-s", "-i", "-n", "40", "-p", id};
  if (is_on_path("gdb")) {
    words = {"gdb", "-nx", "-batch", "-p", id, "-ex", "thread apply all -c backtrace 40"};
    for (const std::string setting : {"debuginfod enabled off", "auto-load off", "filename-display absolute"})
      words.insert(words.end(), {"-iex", "set " + setting});
    words.insert(words.end(), {"-iex", "set solib-search-path " + library_directories(process.id)});
  }
  if (!is_on_path(words.front())) return "install gdb, or elfutils";
  return run_command(words, "/", [] {}).output;
} catch (const BadInput&) {
  return "the debugger has not answered";
}

}  // namespace tools::program
