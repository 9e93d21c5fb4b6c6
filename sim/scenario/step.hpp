// Single steps of a small group without time: what can happen next, in any order. The explorer searches through them,
// and a file can list them under `steps`.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/step/timer.hpp"

namespace sim {

// The largest group that can be explored, or run by steps.
constexpr std::size_t kMostExplored = 4;

struct Step {
  enum class Kind : std::uint8_t {
    deliver,    // the oldest message from `peer` reaches `node`, or the notice that `peer` has crashed
    fire,       // `timer` of `node` expires
    submit,     // an event is submitted at `node`
    lose,       // the oldest message from `peer` to `node` is lost
    duplicate,  // the same message arrives, and will arrive once more
    suspect,    // `node` suspects `peer`, as after a broken connection
    delay,      // messages on their way from `peer` to `node` arrive after all others
    crash,      // `node` crashes
    restart,    // `node` restarts with what is on its disk
    hang,       // writes of `node` are not synced from now on
    sync,       // ... and now they are
    leave,      // `node` begins to leave the group; then it stops, and joins anew if it restarts
    replace,    // a new member with an empty disk takes the place of `node`, which is down and has no vote
  } kind{};
  core::Member node = 0;
  core::Member peer = core::kNobody;
  core::Timer timer{};
  // `node` crashes after so many effects of the step, if can_be_cut(); 0: it does not crash
  std::uint8_t cut = 0;

  friend bool operator==(const Step&, const Step&) = default;
};

// The timers that steps can fire. The others belong to the failure detector; `suspect` replaces them.
inline constexpr std::array kFired{core::Timer::heartbeat,    core::Timer::candidacy, core::Timer::round,
                                   core::Timer::claim,        core::Timer::hold,      core::Timer::progress,
                                   core::Timer::reclaim,      core::Timer::recover,   core::Timer::submit,
                                   core::Timer::claim_repeat, core::Timer::nack,      core::Timer::replicate};

// The kind's key in a file.
constexpr std::string_view name_of(Step::Kind kind) {
  constexpr std::array<std::string_view, 13> names{"deliver", "fire",  "submit", "lose",    "duplicate",
                                                   "suspect", "delay", "crash",  "restart", "hang",
                                                   "sync",    "leave", "replace"};
  return names[static_cast<std::size_t>(kind)];
}

// The kinds that a file can have. `delay` is only for the search: in a file, the order of the steps says it.
inline constexpr std::array kPlannedKinds{Step::Kind::deliver, Step::Kind::fire,      Step::Kind::submit,
                                          Step::Kind::lose,    Step::Kind::duplicate, Step::Kind::suspect,
                                          Step::Kind::crash,   Step::Kind::restart,   Step::Kind::hang,
                                          Step::Kind::sync,    Step::Kind::leave,     Step::Kind::replace};

constexpr bool concerns_message(Step::Kind kind) {
  return kind == Step::Kind::deliver || kind == Step::Kind::lose || kind == Step::Kind::duplicate;
}

// `node` can crash in the middle of the step.
constexpr bool can_be_cut(Step::Kind kind) {
  return kind != Step::Kind::lose && kind != Step::Kind::delay && kind != Step::Kind::crash &&
         kind != Step::Kind::restart && kind != Step::Kind::hang && kind != Step::Kind::replace;
}

// When steps are replayed in the simulator, each comes so long after the one before, and the end after the last.
constexpr core::Duration kPerStep = core::Duration::ms(1);
constexpr core::Duration time_of(std::size_t steps) {
  return kPerStep * static_cast<std::int64_t>(steps + 1);
}

// A step as in a file.
struct PlannedStep {
  Step step;
  // The type of the message that is delivered, lost or duplicated: a constant text, a note for the reader; may be "".
  std::string_view what{};
};

}  // namespace sim
