#include "sim/process/virtual_process.hpp"

#include <utility>

#if defined(__linux__) && defined(__x86_64__)
#include <sys/wait.h>

#include <atomic>

#include "core/base/rng.hpp"
#include "sim/process/files/plain_files.hpp"
#include "sim/process/kernel/calls.hpp"
#include "sim/process/kernel/machine.hpp"
#include "sim/process/scheduler/scheduler.hpp"
#include "sim/process/table/call_filter.hpp"
#include "sim/process/tracee/launch.hpp"
#include "sim/process/tracee/open_files.hpp"
#include "sim/text/excerpt.hpp"

namespace tools {
namespace {

core::Rng randomness_of(const ProgramOptions& options) {
  std::uint64_t state = core::mix64(options.seed);
  for (const char letter : options.name) state = core::mix64(state + static_cast<unsigned char>(letter));
  return core::Rng(state);
}

// Some programs make it a part of their seed, so it differs from node to node. It is higher than any id that the kernel
// gives, so that the two cannot be mistaken for each other.
pid_t draw_process_id(core::Rng& random) {
  constexpr std::uint64_t kHighestReal = 1 << 22;
  return static_cast<pid_t>(kHighestReal + 1 + random.below(1 << 22));
}

}  // namespace

// The host's descriptors for one program. To run out of them in the middle of a run would change what the program sees.
class FileBudget {
 public:
  FileBudget() {
    constexpr std::uint64_t kEach = 10, kOthers = 32;
    const std::uint64_t most = allow_many_files().rlim_max;
    if (++programs * kEach + kOthers <= most) return;
    throw ProgramError("too many open files: the limit of " + std::to_string(most) + " (ulimit -Hn) is enough for " +
                       std::to_string(--programs) + " programs at a time; raise it, or use a lower -j or fewer nodes");
  }
  ~FileBudget() { --programs; }
  FileBudget(const FileBudget&) = delete;
  FileBudget& operator=(const FileBudget&) = delete;

 private:
  static inline std::atomic<std::uint64_t> programs = 0;
};

class VirtualProcess::Host {
 public:
  explicit Host(const ProgramOptions& options, core::Rng random)
      : machine{.name = options.name,
                .random = random,
                .clock = program::VirtualClock(options.started),
                .streams = {},
                .threads = program::ThreadTable(draw_process_id(random)),
                .timers = {},
                .idle = {},
                .file_times = program::FileTimes(options.folder),
                .order = {options.threads, core::mix64(randomness_of(options).next())},
                .warnings = {},
                .layers = options.layers,
                .lookup_filter = program::make_added_filter(),
                .on_terminal = options.on_terminal},
        scheduler(machine,
                  program::launch({.command = options.command,
                                   .folder = options.folder,
                                   .input = machine.streams.input(),
                                   .output = machine.streams.output(),
                                   .log = options.on_terminal ? machine.streams.output() : machine.streams.log(),
                                   .filter = program::make_call_filter(program::scope_of(options.layers)),
                                   .environment = options.environment})) {
    machine.files[program::key_of(machine.streams.output_status())] = std::make_shared<program::OutputFile>();
  }

  // What it has done beyond a limit; "": nothing.
  [[nodiscard]] std::string excess() const {
    if (scheduler.took_too_much_memory())
      return "took more than " + std::to_string(program::Watchdog::most_memory >> 20) + " MB of memory";
    if (scheduler.status()) return "";
    if (machine.streams.has_endless_line())
      return "had printed 16 MB without a line end (each message is a line: print \\n after it)";
    return machine.streams.has_flood() ? "had printed 64 MB at once" : "";
  }

  FileBudget files;
  program::Machine machine;
  program::Scheduler scheduler;
  std::string stopped_because;  // by the host; see End::reason
  bool has_run = false;
};

VirtualProcess::VirtualProcess(const ProgramOptions& options)
    : host_(std::make_unique<Host>(options, randomness_of(options))) {}
VirtualProcess::~VirtualProcess() = default;

void VirtualProcess::set_wall_clock(core::Duration ahead) {
  host_->machine.clock.set_date(ahead);
}

void VirtualProcess::write_line(std::string line) {
  host_->machine.streams.write_line(std::move(line));
}

std::vector<std::string> VirtualProcess::run(core::Instant now) {
  program::Machine& machine = host_->machine;
  machine.clock.begin(now);
  machine.clock.set_points(machine.order.begin_step(now));
  host_->has_run = !ended() && host_->scheduler.run();
  machine.file_times.apply();
  if (std::string excess = host_->excess(); !excess.empty()) {
    host_->scheduler.kill_all();
    host_->stopped_because = "was stopped, since it " + std::move(excess);
  }
  if (!machine.on_terminal) machine.streams.read_log(machine.clock.now(), ended().has_value());
  return machine.streams.take_printed(ended().has_value());
}

bool VirtualProcess::has_run() const {
  return host_->has_run;
}

void VirtualProcess::wake() {
  host_->machine.woken = true;
}

core::Instant VirtualProcess::next_wakeup() const {
  return host_->scheduler.next_wakeup();
}

std::optional<VirtualProcess::End> VirtualProcess::ended() const {
  const std::optional<int> status = host_->scheduler.status();
  if (!status) return std::nullopt;
  if (WIFSIGNALED(*status)) return End{.signal = WTERMSIG(*status), .reason = host_->stopped_because};
  return End{.code = WEXITSTATUS(*status)};
}

std::vector<VirtualProcess::LogLine> VirtualProcess::take_log() {
  return host_->machine.streams.take_log();
}

std::vector<std::string> VirtualProcess::warnings() const {
  const program::Machine& machine = host_->machine;
  std::vector<std::string> all = machine.warnings;
  if (ended() || machine.on_terminal) return all;
  if (machine.streams.is_silent())
    all.push_back(machine.name + " has read its input and printed nothing: does it flush its stdout?");
  if (const std::string& text = machine.streams.unfinished_line(); !text.empty())
    all.push_back(machine.name + " has printed text without a line end, so nobody gets it: " + cut(text, 80));
  return all;
}

void limit_memory_of_programs(std::uint64_t bytes) {
  program::Watchdog::most_memory = bytes;
}

std::string virtual_time_problem() try {
  VirtualProcess({.command = {"true"}, .name = "test", .folder = std::filesystem::temp_directory_path()});
  return "";
} catch (const ProgramError& error) {
  return error.what();
} catch (const std::filesystem::filesystem_error&) {
  return "TMPDIR is no folder; name one, or unset it";
}

}  // namespace tools

#else

namespace tools {

class VirtualProcess::Host {};

VirtualProcess::VirtualProcess(const ProgramOptions&) {
  throw ProgramError(virtual_time_problem());
}
VirtualProcess::~VirtualProcess() = default;
void VirtualProcess::set_wall_clock(core::Duration) {}
void VirtualProcess::write_line(std::string) {}
std::vector<std::string> VirtualProcess::run(core::Instant) {
  return {};
}
core::Instant VirtualProcess::next_wakeup() const {
  return core::Instant::never();
}
std::optional<VirtualProcess::End> VirtualProcess::ended() const {
  return std::nullopt;
}
std::vector<VirtualProcess::LogLine> VirtualProcess::take_log() {
  return {};
}
std::vector<std::string> VirtualProcess::warnings() const {
  return {};
}

void limit_memory_of_programs(std::uint64_t) {}

std::string virtual_time_problem() {
  return "programs run under virtual time only on Linux with an x86-64 processor; elsewhere, use a container or a "
         "virtual machine of that kind";
}

}  // namespace tools
#endif
