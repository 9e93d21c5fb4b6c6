#include "tools/live/emulator/live_run.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <optional>
#include <thread>

#include "net/record/recording_file_reader.hpp"
#include "sim/run/record/recorder.hpp"
#include "sim/run/world/fault_injector.hpp"
#include "sim/run/world/membership.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/run/world/workload.hpp"
#include "sim/scenario/units.hpp"
#include "sim/scenario/unplayed.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/live/emulator/client_processes.hpp"
#include "tools/live/emulator/live_cluster.hpp"
#include "tools/live/emulator/ports.hpp"

namespace tools {
namespace {

using core::Duration;
using core::Instant;
using sim::Due;

constexpr Duration kLate = Duration::ms(20);  // a fault that is applied later than this is reported

std::string whole_ms(Duration duration) {
  return sim::show(Duration::ms(duration.ns / 1'000'000));
}

// Two timelines: `future_` has what the scenario plans, and is at the present time. `past_` follows the records, which
// arrive a little later.
class LiveRun {
 public:
  LiveRun(const LiveRunOptions& options, std::span<core::RecordSink* const> sinks)
      : scenario_{*options.scenario},
        end_{Instant{} + scenario_.duration},
        log_{scenario_.group.size(), scenario_.faults.size(), scenario_.events.size()},
        network_{scenario_, options.seed},
        recorder_{scenario_, past_, sinks},
        merger_{scenario_.group.size(), log_},
        lamps_{scenario_, options.seed, log_, merger_},
        ports_{scenario_.group.size()},
        cluster_{options, ports_.addresses(), network_, log_, merger_, lamps_, recorder_},
        load_clients_{scenario_, future_, cluster_, merger_},
        faults_{scenario_, options.seed, future_, network_, cluster_, load_clients_, merger_, nullptr},
        workload_{scenario_, options.seed, future_, network_, cluster_, load_clients_, nullptr},
        membership_{scenario_, options.seed, future_, cluster_, nullptr},
        traffic_{scenario_, options.seed, future_, cluster_},
        clients_{scenario_, options.seed, ports_.addresses()} {
    recorder_.begin_command(options.seed);
  }

  sim::Outcome run() {
    faults_.schedule();
    workload_.schedule();
    membership_.schedule();
    traffic_.schedule();
    cluster_.start_all();
    while (past_.now() < end_) {
      if (interrupted()) throw CutShort{};
      cluster_.poll();
      clients_.update(log_.now() - Instant{});
      apply_due();
      load_clients_.take_lines();
      process_records();
      std::this_thread::sleep_for(std::chrono::microseconds(500));
    }
    std::vector<std::string> problems = faults_.problems(recorder_);
    problems.insert(problems.end(), cluster_.problems().begin(), cluster_.problems().end());
    const std::uint64_t events = recorder_.count(core::Kind::send) + recorder_.count(core::Kind::recv);
    sim::Outcome outcome = recorder_.end(events, problems, workload_.planned_ids());
    auto& notes = outcome.judgement.notes;
    for (const std::string& what : sim::unplayed_live(scenario_)) notes.push_back(sim::untested(what));
    for (const std::string& late : late_) notes.push_back({late});
    return outcome;
  }

 private:
  void apply_due() {
    Due due;
    while (future_.next(std::min(log_.now(), end_), due)) {
      if (due.kind() == Due::Kind::fault || due.kind() == Due::Kind::heal) note_if_late(due.at);
      apply(due);
    }
  }

  void apply(const Due& due) {
    if (due.kind() == Due::Kind::fault) return faults_.on_due(due);
    if (due.kind() == Due::Kind::heal) return faults_.on_expired(due);
    if (due.kind() == Due::Kind::workload) return workload_.on_due(due);
    if (due.kind() == Due::Kind::traffic) return traffic_.on_due();
    if (due.kind() == Due::Kind::load_client) return load_clients_.on_due(due);
    membership_.on_due(due);
  }

  // Ignores records after the end of the run, as the simulator does.
  void process_records() {
    Due none;
    bool struck = false;
    while (std::optional<OwnedRecord> next = merger_.next()) {
      if (next->record.at > end_) break;
      past_.next(next->record.at, none);
      recorder_.on(next->record);
      if (next->record.kind == core::Kind::crash) break_connections(next->record.node);
      while (recorder_.has_triggered()) {
        const sim::TriggeredFault fired = recorder_.take_triggered();
        note_if_late(next->record.at);
        faults_.on_triggered(fired);
        struck = true;
      }
    }
    if (!struck) log_.release(merger_.complete_until());  // the records of a fault may trigger another
    if (merger_.complete_until() >= end_) past_.next(end_, none);
  }

  void break_connections(core::Member dead) {
    for (core::Member peer = 0; peer < scenario_.group.size(); ++peer)
      if (network_.open(dead, peer)) recorder_.on_link_down({dead, peer});
  }

  void note_if_late(Instant due) {
    const Duration late = log_.now() - due;
    if (late > kLate)
      late_.push_back("a fault due at " + whole_ms(due - Instant{}) + " was applied " + whole_ms(late) + " late");
  }

  const sim::Scenario& scenario_;
  Instant end_;
  sim::Timeline future_, past_;
  SharedMemoryLog log_;
  sim::Network network_;
  sim::Recorder recorder_;
  TraceMerger merger_;
  LiveLamps lamps_;
  Ports ports_;
  LiveCluster cluster_;
  sim::LoadClients load_clients_;
  sim::FaultInjector faults_;
  sim::Workload workload_;
  sim::MembershipDriver membership_;
  sim::Traffic traffic_;
  ClientProcesses clients_;
  std::vector<std::string> late_;  // faults that were applied late, as sentences
};

}  // namespace

sim::Outcome run_live(const LiveRunOptions& options, std::span<core::RecordSink* const> sinks) {
  for (const core::MemberInfo& member : options.scenario->group.members)
    std::filesystem::create_directories(options.folder / member.name);
  sim::Outcome outcome = LiveRun(options, sinks).run();  // all processes have ended now
  for (const auto& entry : std::filesystem::directory_iterator(options.folder))
    if (entry.path().extension() == ".rec") net::close_recording_file(entry.path().string());
  return outcome;
}

}  // namespace tools
