// One member of an explored group, live or not, and what a step does to it. Knows nothing of the other members.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "core/base/prefetch.hpp"
#include "core/node/node.hpp"
#include "sim/scenario/step.hpp"

namespace sim {

using TimerSet = std::uint16_t;
constexpr TimerSet set_of(core::Timer timer) {
  return static_cast<TimerSet>(1U << static_cast<unsigned>(timer));
}

// An effect, and what it sends or records.
struct Output {
  core::Effect effect;
  bool is_heartbeat = false;
  std::uint64_t fingerprint = 0;           // of the message or fact; 0: it does not decide what can follow
  const core::Message* message = nullptr;  // null: it sends none
  std::shared_ptr<core::Effects> of;       // all effects of its step: messages, facts and writes are in there

  [[nodiscard]] const core::Record& fact() const { return of->facts()[effect.index]; }
};

struct Process {
  std::optional<core::Node> node;  // empty while it is down
  // Few steps write, so most processes share their disk with others.
  std::shared_ptr<const core::PersistentState> disk;
  bool disk_hangs = false;
  std::vector<Output> held;  // while its disk hangs: effects that wait for the writes before them, oldest first
  std::uint64_t incarnation = 0;
  bool is_newcomer = false;  // it has taken the place of another, and was not asked to leave
  bool disk_may_hang = false, voters_may_change = false;  // in this search; if so, its key has more in it
  core::Instant now;  // its own clock: stands still, except that each timer that runs out moves it far ahead
  TimerSet immediate_timers = 0;  // that were set to run out at once
  TimerSet slow_timers = 0;       // that wait longer than a heartbeat interval
};

// All that a search needs to know of a process while it remembers its steps. One cache line in place of 90.
struct alignas(core::kCacheLine) Outline {
  core::Digest key;             // equal for processes that react in the same way: see state_hasher.hpp
  core::Digest fingerprint;     // equal also if they differ only in times
  std::uint64_t heartbeat = 0;  // fingerprint of the one that it would send now
  const Process* process = nullptr;
  std::uint32_t promised = 0;  // epoch; no search comes near the limit
  // Those at which the node will have something to do, and those of them that are immediate or slow.
  TimerSet timers = 0, immediate_timers = 0, slow_timers = 0;
  std::uint8_t suspected = 0;  // bits of peers
  bool up = false;
  bool disk_hangs = false;
};

// REQUIRES: the process stays where it is, and as it is.
Outline outline_of(const Process& process, core::Member member, const core::Config& config);

// A step, and what it brings to its process.
struct Input {
  Step step;
  const core::Message* message = nullptr;  // that arrives; null: the notice that the peer has crashed
  std::uint64_t fingerprint = 0;           // of that
  core::EventId cause{};                   // of the event that is submitted; number 0: it has none
};

// What the rest of the group gets to see of a step.
struct Reaction {
  std::uint64_t observed = 0;              // fingerprint of all that Ghost judges; 0: there is nothing
  bool crashes = false;                    // after the outputs
  bool cut_short = false;                  // that crash is the one of Step::cut
  bool has_left = false;                   // or the node stops itself, since it has left the group
  bool cuts_log = false;                   // its disk has lost an entry
  std::vector<Output> outputs;             // messages to others, and facts
  std::vector<std::uint8_t> crash_points;  // numbers of effects after which a crash could have cut it short, ascending
  const char* inconsistency = nullptr;     // see Node::inconsistency() and broken_step_rule()
  core::Log log;                           // of the node, if it has begun to lead
};

// Runs the real node.
class ProcessRunner {
 public:
  // REQUIRES: config outlives the runner and its processes.
  ProcessRunner(const core::Config& config, std::uint64_t seed) : config_{config}, seed_{seed} {}

  // Changes `process`. The result is valid until the next call. Throws core::CheckFailed.
  // REQUIRES: the step is enabled, and is neither `lose` nor `delay`.
  const Reaction& take(Process& process, const Input& input);

 private:
  void give(Process& process, const Input& input);
  void start(Process& process, core::Member member, bool forgot);
  void sync(Process& process, const Step& step);
  void run_effects(Process& process, const Step& step, const core::Message* input = nullptr);
  void hold_effects(Process& process, const Step& step);
  void write(Process& process, const core::WriteAheadRecord& record);
  bool execute(Process& process, const Step& step, Output output);
  bool is_cut_here(const Step& step, bool is_crash_point);
  [[nodiscard]] Output output_of(const core::Effect& effect) const;
  void classify_timers(const core::Timers& before, Process& process, const Step& step) const;

  const core::Config& config_;
  std::uint64_t seed_;
  std::shared_ptr<core::Effects> effects_;
  std::shared_ptr<core::PersistentState> written_;  // the disk, if the present step has written
  std::size_t executed_ = 0;                        // effects of the present step
  Reaction reaction_;
};

}  // namespace sim
