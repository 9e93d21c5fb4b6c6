// A program on a node: under virtual time (virtual_process.hpp), or on the real kernel (live/).
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/kernel/state/boot.hpp"
#include "sim/kernel/state/layers.hpp"
#include "sim/kernel/state/log_line.hpp"
#include "sim/kernel/state/warnings.hpp"
#include "sim/kernel/tracee/program_error.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools {

class NodeProcess;
class RealKernel;
namespace program {
class Debugger;
class FileTimes;
struct Zygotes;
struct Program;
}  // namespace program

struct ProgramOptions {
  // The program is found as a shell finds it. Relative paths count from the caller's folder: an argument that names an
  // existing file there is passed as an absolute path.
  std::vector<std::string> command;
  std::string name;              // of the node: "n1"
  std::uint64_t seed = 0;        // of all randomness that the program takes, together with the name
  std::filesystem::path folder;  // its working folder, created if missing; survives restarts
  core::Instant started{};       // by its clock
  program::Layers layers{};      // they outlive the process
  // All its variables, as NAME=VALUE. If there are any, neither the caller's variables nor its folder matter.
  std::vector<std::string> environment{};
  bool on_terminal = false;             // stderr is stdout, and no line there is a message
  sim::ThreadSwitches threads{};        // its `node` is not looked at
  std::string executable{};             // where the first word of the command really is; "": there
  std::vector<std::string> writable{};  // the directories of a server: see confinement.hpp
  // It runs on the same machine as this one. Then `threads` and all that follows here are not looked at.
  const NodeProcess* beside = nullptr;
  int first_id = 0;                                      // of the machine's processes; 0: one that no real process has
  std::optional<core::Duration> date{};                  // at Instant{0}, since 1970
  std::shared_ptr<program::FileTimes> file_times{};      // of the folder; null: new ones
  std::shared_ptr<program::Warnings> warnings{};         // null: warnings() has them
  std::function<void(const std::string&)> print_call{};  // gets a line for each system call
  // Gets one in some hundred calls.
  std::function<void(const std::string& thread, std::string_view call)> sample_call{};
  program::Boot* boot = nullptr;  // null: the first
  program::LineTrigger* line_trigger = nullptr;
  program::Debugger* debugger = nullptr;
  // In place of `seed`, which then only schedules its threads. So its start is the same in many runs.
  std::optional<std::uint64_t> shared_seed{};
  program::Zygotes* zygotes = nullptr;  // for a shared seed and a boot; null: it starts afresh
  core::Duration wall_clock_ahead{};    // until set_wall_clock()
  RealKernel* kernel = nullptr;         // null: virtual time
};

class NodeProcess {
 public:
  using LogLine = program::LogLine;
  struct End {
    int code = 0;                        // exit code, if `signal` is 0
    int signal = 0;                      // that killed it
    std::string reason{};                // if the host has stopped it: a clause for its author that follows its name
    std::vector<std::string> refused{};  // the system calls that it was refused
    std::string place{};                 // of an instruction that has failed: "server+0x1139"
    std::vector<std::string> frames{};   // of its native code at a crash, the innermost first
  };

  virtual ~NodeProcess() = default;  // kills its processes

  // From the next run() on, the time of day that it sees is ahead by so much, or behind if that is negative. Sleeps
  // until a time of day that have begun are not affected.
  virtual void set_wall_clock(core::Duration ahead) = 0;

  // For its stdin, without line end. The program gets one line at a time, in the next run().
  virtual void write_line(std::string line) = 0;

  // Runs the machine at this time of its clock, until each thread waits for input or for a later time. Its own clock
  // moves on a little while it works, by up to 100 us in one call; what is left to do then waits until next_wakeup().
  // Returns the complete lines that it has printed, without line ends. A program that prints 16 MB without a line end,
  // or 64 MB in one call, is stopped.
  std::vector<std::string> run(core::Instant now) {
    run_machine(now);
    return take_printed();
  }

  // The two halves of that. The other programs of the machine run too, and may have printed something.
  virtual void run_machine(core::Instant now) = 0;
  virtual std::vector<std::string> take_printed() = 0;
  [[nodiscard]] virtual bool has_run() const = 0;  // since take_printed()
  [[nodiscard]] virtual bool has_flood()
      const = 0;  // it has printed too much at once, and take_printed() returns none of it

  [[nodiscard]] virtual int next_id() const = 0;  // that a process of the machine would get

  // What it has printed without a line end, too.
  virtual std::vector<std::string> take_all_printed() = 0;
  [[nodiscard]] virtual bool has_unfinished_line() const = 0;
  [[nodiscard]] virtual bool waits_for_input() const = 0;  // some thread reads its stdin

  // SIGTERM for its first process. If that is a shell which would just die, for its children instead.
  virtual void terminate() = 0;

  // When to call run() again, if no input comes before; never(): only input can wake it.
  [[nodiscard]] virtual core::Instant next_wakeup() const = 0;

  // Empty while it runs. Its children end with it.
  [[nodiscard]] virtual std::optional<End> ended() const = 0;

  virtual std::vector<LogLine> take_log() = 0;  // what it has written to stderr since the last call

  // What could not be made repeatable or is not simulated, each a sentence for the program's author.
  [[nodiscard]] virtual std::vector<std::string> warnings() const = 0;
};

// What the nodes of a live run stand on.
class RealKernel {
 public:
  virtual ~RealKernel() = default;
  // Of the options, only the command, name, environment and terminal count.
  virtual std::unique_ptr<NodeProcess> launch(const ProgramOptions& options) = 0;
  [[nodiscard]] virtual std::filesystem::path disk_of(core::Member node) const = 0;  // has its directories
  virtual void sync(core::Member node) = 0;
  // How far the timeline now moves in so much real time.
  [[nodiscard]] virtual core::Duration on_timeline(core::Duration real) const = 0;
};

std::unique_ptr<NodeProcess> start_process(const ProgramOptions& options);  // throws ProgramError

}  // namespace tools
