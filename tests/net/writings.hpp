// Records as a node would write them to its store, drawn at random.
#pragma once

#include <memory>

#include "core/base/rng.hpp"
#include "core/store/persistent_state.hpp"

namespace tests {

inline core::EventRef event(std::uint64_t number, core::Member member = 1) {
  return std::make_shared<const core::Event>(
      core::Event{core::EventId::of(member, number), {core::EventId::of(0, 3)}, "message", {"\0\xFF", 2}, {}});
}

// Draws random records as a node would write them, and keeps the expected state.
class Writings {
 public:
  explicit Writings(std::uint64_t seed) : rng_{seed} {}

  core::WriteAheadRecord next() { return applied(draw()); }
  core::WriteAheadRecord next_event() { return applied(core::EventAccepted{event(expected_.last_number + 1)}); }
  core::WriteAheadRecord next_promise() { return applied(core::PromiseMade{++epoch_, 0}); }
  [[nodiscard]] const core::PersistentState& expected() const { return expected_; }

 private:
  core::WriteAheadRecord applied(core::WriteAheadRecord record) {
    expected_.apply(record);
    return record;
  }
  core::WriteAheadRecord draw() {
    const core::Log& log = expected_.log;
    switch (rng_.below(10)) {
      case 0:
        return core::PromiseMade{++epoch_, static_cast<core::Member>(rng_.below(3))};
      case 1:
        return core::TakeoverBackoffSet{core::Duration::ms(static_cast<std::int64_t>(rng_.below(900)))};
      case 2:
        return core::MemoryLost{static_cast<core::Member>(2 * rng_.below(2)), 2 + rng_.below(9)};
      case 3:
        return core::Recovered{};
      case 4:
        return core::EventsDecided{rng_.below(expected_.last_number + 1)};
      case 5:
        return snapshot();
      case 6:
      case 7:
        return core::EventAccepted{event(expected_.last_number + 1)};
      default: {
        core::LogWritten written;
        const core::Seq room = log.size() - log.base().seq;
        core::Seq seq = log.base().seq + 1 + (rng_.below(4) == 0 ? rng_.below(room + 1) : room);
        for (std::uint64_t left = 1 + rng_.below(4); left > 0; --left)
          written.entries.push_back({seq++, epoch_, event(seq, 0)});
        return written;
      }
    }
  }
  core::WriteAheadRecord snapshot() {
    const core::Log& log = expected_.log;
    const bool received = rng_.below(3) == 0;
    const core::Point at = received ? core::Point{epoch_, log.size() + 5} : log.last();
    core::Snapshot state{
        .at = at.seq == 0 ? core::Point{epoch_, 1} : at, .voters = core::MemberSet::all(3), .clients = {}};
    state.clients.apply(*event(1));
    const core::Seq kept = received ? 0 : rng_.below(log.size() - log.base().seq + 1);
    return core::SnapshotTaken{core::keep(state), received ? at : log.point_at(log.size() - kept)};
  }

  core::Rng rng_;
  core::Epoch epoch_ = 1;
  core::PersistentState expected_;
};

}  // namespace tests
