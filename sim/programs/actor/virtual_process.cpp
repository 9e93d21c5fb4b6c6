#include "sim/programs/actor/virtual_process.hpp"

#include <utility>

#if defined(__linux__) && defined(__x86_64__)
#include <sys/wait.h>

#include <atomic>
#include <climits>

#include "core/base/rng.hpp"
#include "sim/base/text/excerpt.hpp"
#include "sim/kernel/files/terminal.hpp"
#include "sim/kernel/scheduler/scheduler.hpp"
#include "sim/kernel/scheduler/zygote.hpp"
#include "sim/kernel/state/calls.hpp"
#include "sim/kernel/state/machine.hpp"
#include "sim/kernel/state/signal_sending.hpp"
#include "sim/kernel/system/file_view.hpp"
#include "sim/kernel/table/call_filter.hpp"
#include "sim/kernel/tracee/launch.hpp"
#include "sim/kernel/tracee/open_files.hpp"
#include "sim/programs/actor/zygotes.hpp"

namespace tools {
namespace {

core::Rng randomness_of(const std::string& name, std::uint64_t seed) {
  std::uint64_t state = core::mix64(seed);
  for (const char letter : name) state = core::mix64(state + static_cast<unsigned char>(letter));
  return core::Rng(state);
}

core::Rng randomness_of(const ProgramOptions& options) {
  return randomness_of(options.name, options.shared_seed.value_or(options.seed));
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
                .clock = program::VirtualClock(options.started),
                .threads = program::ThreadTable(options.first_id != 0 ? options.first_id : draw_process_id(random)),
                .file_times =
                    options.file_times ? options.file_times : std::make_shared<program::FileTimes>(options.folder),
                .order = {options.threads, core::mix64(randomness_of(options.name, options.seed).next())},
                .warnings = options.warnings ? options.warnings : std::make_shared<program::Warnings>(),
                .layers = options.layers,
                .lookup_filter = program::make_added_filter()},
        date_ahead{options.date.value_or(program::VirtualClock::kRealtimeStart) -
                   program::VirtualClock::kRealtimeStart},
        keeps_warnings{!options.warnings},
        shares_start{options.shared_seed.has_value()},
        started_at{options.started} {
    machine.clock.set_date(date_ahead + options.wall_clock_ahead);
    if (options.boot != nullptr) {
      if (!options.boot->at) options.boot->at = options.started;
      machine.clock.set_boot(*options.boot->at);
      machine.boot = options.boot->number;
    }
    if (options.print_call) scheduler.log_calls(program::CallLog{options.print_call});
    scheduler.sample_calls(options.sample_call);
    machine.line_trigger = options.line_trigger;
    machine.debugger = options.debugger;
    if (machine.debugger == nullptr) return;
    machine.debugger->on_start(machine, [this](core::Instant now) {
      run(now);
      return scheduler.next_wakeup();
    });
  }
  ~Host() {
    if (machine.debugger != nullptr) machine.debugger->on_stop(machine);
  }
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  // A shared start depends on nothing else in its run: it is one step, without points at which threads could switch.
  void begin_step(core::Instant now) {
    constexpr core::Duration kLongestStart = core::Duration::ms(5);
    machine.clock.begin(now, shares_start && now == started_at ? kLongestStart : program::VirtualClock::kMaxAhead);
    const std::int64_t points = machine.order.begin_step(now);
    machine.clock.set_points(shares_start && !machine.had_second_thread ? program::ThreadOrder::kNoSwitch : points);
  }

  void run(core::Instant now) {
    begin_step(now);
    machine.file_times->watchers().collect(program::Watchers::kReads);  // the host's, as of log files
    scheduler.run();
    machine.file_times->apply();
    machine.file_times->watchers().collect();
  }

  void remove(program::Program& ended) {
    scheduler.kill_program(ended);
    machine.files.erase(program::key_of(ended.streams.output_status()));
    machine.files.erase(program::key_of(ended.streams.input_status()));
    ended.streams.close();
    files.pop_back();
    const auto is_it = [&](const program::Program& one) { return &one == &ended; };
    machine.past_programs.splice(machine.past_programs.end(), machine.programs,
                                 std::ranges::find_if(machine.programs, is_it));
  }

  program::Program& start(const ProgramOptions& options) {
    files.emplace_back();
    program::Program& started = machine.programs.emplace_back(randomness_of(options), options.on_terminal);
    const program::Streams& streams = started.streams;
    const std::shared_ptr<program::File> output =
        options.on_terminal ? program::make_terminal(started) : std::make_shared<program::OutputFile>(started);
    machine.files[program::key_of(streams.output_status())] = output;
    if (options.on_terminal) machine.files[program::key_of(streams.input_status())] = output;
    const auto filter = program::make_call_filter(program::scope_of(options.layers), machine.debugger != nullptr);
    const program::LaunchOptions launch{.command = options.command,
                                        .folder = options.folder,
                                        .input = streams.input(),
                                        .output = streams.output(),
                                        .log = options.on_terminal ? streams.output() : streams.log(),
                                        .filter = filter,
                                        .environment = options.environment,
                                        .executable = options.executable,
                                        .writable = options.writable};
    // A zygote has loaded the real files.
    const bool may_share =
        options.zygotes != nullptr && (options.layers.view == nullptr || !options.layers.view->has_copies());
    const std::shared_ptr<program::Zygote> zygote = may_share ? zygote_for(options) : nullptr;
    if (!zygote || !zygote->start(machine, scheduler, launch)) scheduler.start(started, program::launch(launch));
    return started;
  }

  int load_files(const ProgramOptions& options, int most) {
    start(options);
    begin_step(options.started);
    return scheduler.load_files(most);
  }

  // Null: it can have none.
  static std::shared_ptr<program::Zygote> zygote_for(const ProgramOptions& options) {
    constexpr int kLeastFiles = 16;  // with fewer, a fresh start is about as fast
    ProgramOptions own{.command = options.command,
                       .name = options.name,
                       .folder = options.folder,
                       .layers = options.layers,
                       .date = options.date,
                       .shared_seed = options.shared_seed};
    std::string key;
    for (const std::string& word : own.command) key += word + '\0';
    const int count = options.zygotes->loaded_files.find(key, [&] {
      return Host{own, randomness_of(own)}.load_files(own, INT_MAX);
    });
    if (count < kLeastFiles) return nullptr;
    key += std::to_string(randomness_of(own).next()) + (own.layers.disk != nullptr ? " disk" : "");

    own.started = options.started;
    own.boot = options.boot;
    own.wall_clock_ahead = options.wall_clock_ahead;
    for (const std::int64_t time : {own.started.ns, own.boot->at.value_or(own.started).ns, own.wall_clock_ahead.ns})
      key += " " + std::to_string(time);
    if (own.started != core::Instant{} && !options.zygotes->has_seen(key)) return nullptr;
    return options.zygotes->processes.find(key, [&] {
      Host host{own, randomness_of(own)};
      const bool loaded = host.load_files(own, count) == count && host.machine.warnings->texts().empty();
      return loaded ? std::make_shared<program::Zygote>(host.machine, own.started) : nullptr;
    });
  }

  std::deque<FileBudget> files;
  program::Machine machine;
  program::Scheduler scheduler{machine};
  core::Duration date_ahead;
  bool keeps_warnings;
  bool shares_start;
  core::Instant started_at;
};

VirtualProcess::VirtualProcess(const ProgramOptions& options)
    : host_(options.beside != nullptr ? static_cast<const VirtualProcess*>(options.beside)->host_
                                      : std::make_shared<Host>(options, randomness_of(options))),
      program_(&host_->start(options)) {}

VirtualProcess::~VirtualProcess() {
  if (host_.use_count() > 1) host_->remove(*program_);
}

void VirtualProcess::set_wall_clock(core::Duration ahead) {
  host_->machine.clock.set_date(host_->date_ahead + ahead);
}

void VirtualProcess::write_line(std::string line) {
  program_->streams.write_line(std::move(line));
}

void VirtualProcess::run_machine(core::Instant now) {
  host_->run(now);
}

std::vector<std::string> VirtualProcess::take_printed() {
  if (!has_run()) return {};
  program::Streams& streams = program_->streams;
  if (!ended() && streams.has_flood()) program_->excess = "had printed 64 MB at once";
  if (!ended() && streams.has_endless_line())
    program_->excess = "had printed 16 MB without a line end (each message is a line: print \\n after it)";
  if (!program_->excess.empty()) host_->scheduler.kill_program(*program_);
  program_->has_run = false;
  if (!program_->on_terminal) streams.read_log(host_->machine.clock.now(), ended().has_value());
  return streams.take_printed(ended().has_value());
}

std::vector<std::string> VirtualProcess::take_all_printed() {
  return program_->streams.take_printed(true);
}

bool VirtualProcess::has_flood() const {
  return program_->streams.has_flood();
}

bool VirtualProcess::has_unfinished_line() const {
  return !program_->streams.unfinished_line().empty();
}

bool VirtualProcess::waits_for_input() const {
  return std::ranges::any_of(host_->machine.threads.waiting(), [&](program::Thread* thread) {
    if (thread->process->program != program_ || thread->awaits<program::FileWait>() == nullptr) return false;
    const program::Descriptor awaited = copy_file(*thread->process, program::Call{host_->machine, *thread}.number(0));
    struct stat file {};
    return fstat(awaited.get(), &file) == 0 &&
           program::key_of(file) == program::key_of(program_->streams.input_status());
  });
}

void VirtualProcess::terminate() {
  program::Machine& machine = host_->machine;
  if (program::Process* const first = machine.threads.find_process(program_->first->shown_id))
    program::terminate(machine, *first);
  machine.woken = true;
}

bool VirtualProcess::has_run() const {
  return program_->has_run;
}

int VirtualProcess::next_id() const {
  return host_->machine.threads.next_id();
}

core::Instant VirtualProcess::next_wakeup() const {
  return host_->scheduler.next_wakeup();
}

std::optional<VirtualProcess::End> VirtualProcess::ended() const {
  if (!program_->first->ended) return std::nullopt;
  const int status = program_->first->status;
  End end{.code = WEXITSTATUS(status), .signal = WTERMSIG(status)};
  if (end.signal != 0 && !program_->excess.empty()) end.reason = "was stopped, since it " + program_->excess;
  end.place = program_->crash_place;
  if (end.signal != 0 || end.code > 128) end.frames = program_->crash_frames;  // a shell exits with 128 + the signal
  end.refused.assign(program_->refused.begin(), program_->refused.end());
  return end;
}

std::vector<VirtualProcess::LogLine> VirtualProcess::take_log() {
  return program_->streams.take_log();
}

std::vector<std::string> VirtualProcess::warnings() const {
  const program::Machine& machine = host_->machine;
  std::vector<std::string> all;
  if (host_->keeps_warnings) all = machine.warnings->texts();
  if (ended() || program_->on_terminal) return all;
  const bool is_idle = waits_for_input() || (!machine.is_server() && next_wakeup() == core::Instant::never());
  if (program_->streams.is_silent() && is_idle)
    all.push_back(machine.name + " has read its input and printed nothing: does it flush its stdout?");
  if (const std::string& text = program_->streams.unfinished_line(); !text.empty())
    all.push_back(machine.name + " has printed text without a line end, so nobody gets it: " + cut(text, 80));
  return all;
}

std::unique_ptr<NodeProcess> start_process(const ProgramOptions& options) {
  if (options.kernel != nullptr) return options.kernel->launch(options);
  return std::make_unique<VirtualProcess>(options);
}

void limit_memory_of_programs(std::uint64_t bytes) {
  program::Watchdog::most_memory = bytes;
}

std::string virtual_time_problem() try {
  const char* const program = std::filesystem::exists("/bin/true") ? "/bin/true" : "true";  // PATH may be narrow
  VirtualProcess({.command = {program}, .name = "test", .folder = std::filesystem::temp_directory_path()});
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
void VirtualProcess::run_machine(core::Instant) {}
void VirtualProcess::terminate() {}
std::vector<std::string> VirtualProcess::take_printed() {
  return {};
}
std::vector<std::string> VirtualProcess::take_all_printed() {
  return {};
}
bool VirtualProcess::has_run() const {
  return {};
}
bool VirtualProcess::has_flood() const {
  return {};
}
bool VirtualProcess::has_unfinished_line() const {
  return {};
}
bool VirtualProcess::waits_for_input() const {
  return {};
}
int VirtualProcess::next_id() const {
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

std::unique_ptr<NodeProcess> start_process(const ProgramOptions&) {
  throw ProgramError(virtual_time_problem());
}

void limit_memory_of_programs(std::uint64_t) {}

std::string virtual_time_problem() {
  return "programs run under virtual time only on Linux with an x86-64 processor; elsewhere, use a container or a "
         "virtual machine of that kind";
}

}  // namespace tools
#endif
