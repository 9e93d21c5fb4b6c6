#include "sim/process/debug/stack_dumps.hpp"

#include <elf.h>
#include <sys/syscall.h>

#include <csignal>
#include <fstream>

#include "core/base/bad_input.hpp"
#include "sim/process/computer/computers.hpp"
#include "sim/process/files/plain_files.hpp"
#include "sim/process/kernel/signal_sending.hpp"
#include "sim/process/kernel/signals.hpp"
#include "sim/process/tracee/launch.hpp"
#include "sim/process/tracee/memory_map.hpp"

namespace tools::program {
namespace {

std::string section_names(const std::string& executable) {
  constexpr std::uint64_t kMostBytes = 1 << 16;
  std::ifstream file{executable, std::ios::binary};
  const auto bytes = [&](std::uint64_t offset, std::uint64_t size) {
    std::string text(std::min(size, kMostBytes), '\0');
    file.seekg(static_cast<std::streamoff>(offset)).read(text.data(), std::ssize(text));
    return text;
  };
  const auto head = value_in<Elf64_Ehdr>(bytes(0, sizeof(Elf64_Ehdr)));
  const auto names =
      value_in<Elf64_Shdr>(bytes(head.e_shoff + (head.e_shstrndx * sizeof(Elf64_Shdr)), sizeof(Elf64_Shdr)));
  return bytes(names.sh_offset, names.sh_size);
}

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
  if (section_names("/proc/" + std::to_string(process.id) + "/exe").find(".gopclntab") != std::string::npos)
    return Runtime::go;
  for (const Mapping& one : read_mappings(process.id)) {
    const std::string name = std::filesystem::path{one.path}.filename();
    if (name == "libjvm.so") return Runtime::java;
    if (name.starts_with("python3") || name.starts_with("libpython3")) return Runtime::python;
  }
  return Runtime::native;
}

std::string dump_by_runtime(Machine& machine, const Debugger::Step& step, Process& process, const Thread* held) {
  constexpr core::Duration kLongest = core::Duration::s(2);
  const Runtime runtime = runtime_of(process);
  const int signal = runtime == Runtime::java ? SIGQUIT : SIGABRT;
  if (runtime == Runtime::native || disposition_of(process.id, signal) == Disposition::ends) return "";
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
