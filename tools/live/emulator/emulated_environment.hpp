// What the scenario simulates around a node of a live run: the links, the drift of its clock, and the faults of its
// disk. Faults change them; the changes come through the shared memory log.
#pragma once

#include <chrono>
#include <optional>
#include <utility>

#include "net/port/clock.hpp"
#include "sim/hardware/machine/clock.hpp"
#include "sim/hardware/network/latency_table.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/run/world/forgery.hpp"
#include "tools/live/emulator/environment_change.hpp"
#include "tools/live/emulator/shared_memory_log.hpp"

namespace tools {

class EmulatedEnvironment final : public net::Clock {
 public:
  // REQUIRES: scenario and log outlive it.
  EmulatedEnvironment(const sim::Scenario& scenario, std::uint64_t seed, core::Member self, const SharedMemoryLog& log);

  // Waits while the nodes are held, then applies the new changes. To be called before any other function is used.
  void update();
  // The rate of the node's clock has changed since the last call.
  bool take_clock_change() { return std::exchange(clock_changed_, false); }

  // For each change of the links since the last call that lets messages arrive sooner.
  std::vector<sim::SoonerArrivals> take_sooner() { return std::exchange(sooner_, {}); }

  [[nodiscard]] core::Instant run_time() const { return log_.now(); }
  [[nodiscard]] std::chrono::steady_clock::time_point machine_time_of(core::Instant run_time) const;
  // The node's own clock, which may drift.
  [[nodiscard]] core::Instant now() const override;
  [[nodiscard]] core::Instant to_machine_time(core::Instant shown) const override;

  [[nodiscard]] sim::Network& network() { return network_; }
  // What follows this message, if its sender lies.
  [[nodiscard]] std::optional<core::Message> forgery_after(const core::Message& message) const {
    return liars_.has(message.from) ? sim::forgery_after(message, self_, scenario_.group) : std::nullopt;
  }
  [[nodiscard]] bool is_silent(core::Member peer) const { return silent_.has(peer); }
  [[nodiscard]] bool disk_full() const { return disk_.full; }
  [[nodiscard]] bool disk_hangs() const { return disk_.hangs; }
  // How much longer than the real disk the emulated one takes for the next sync.
  core::Duration draw_disk_latency();
  // The names of its single events, if an item of `messages` may ask for them.
  [[nodiscard]] std::vector<std::string> carried_by(const core::Message& message) const;

 private:
  void apply(const sim::LinkChange& change);
  void apply(const ClockChange& change);
  void apply(const DiskChange& change);
  void apply(const LiarChange& change) { change.lies ? liars_.insert(change.member) : liars_.erase(change.member); }
  void apply(const SilenceChange& change) {
    change.silent ? silent_.insert(change.member) : silent_.erase(change.member);
  }

  const sim::Scenario& scenario_;
  core::Member self_;
  const SharedMemoryLog& log_;
  std::size_t position_ = 0;  // in the changes of the log
  bool started_ = false;      // the changes from before this process started are applied
  bool clock_changed_ = false;
  sim::Network network_;
  std::vector<sim::SoonerArrivals> sooner_;
  sim::Clock clock_;
  DiskChange disk_;
  core::MemberSet liars_{scenario_.group.size()};
  core::MemberSet silent_{scenario_.group.size()};
  core::Rng disk_rng_;
  std::optional<sim::LatencyTable> usual_, slow_;  // extra latency of a sync; slow_ has precedence
};

}  // namespace tools
