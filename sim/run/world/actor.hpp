// What runs on a simulated machine: a protocol that is given inputs and appends effects. It knows no network, no clock
// and no disk, so faults, traces and judges need to know nothing about it. See core/step/effects.hpp for what the
// effects mean.
#pragma once

#include <string_view>
#include <utility>

#include "core/node/node.hpp"

namespace sim {

class Actor {
 public:
  virtual ~Actor() = default;

  // Inputs. `now` is the time of the machine's monotonic clock and never goes back.
  virtual void start(core::Instant now, core::Effects& out) = 0;  // once, first
  virtual void on_message(core::Instant now, const core::Message& message, core::Effects& out) = 0;
  virtual void on_timers(core::Instant now, core::Effects& out) = 0;  // all that are due by next_timer()
  [[nodiscard]] virtual core::Instant next_timer() const = 0;
  virtual void on_device(core::Instant now, std::string_view report, core::Effects& out) = 0;

  // What not every protocol has. Without it, nothing happens.
  virtual void on_link_down(core::Instant, core::Member /*peer*/, core::Effects&) {}
  virtual void on_own_messages(core::Instant, core::Effects&) {}  // see core::Node
  virtual core::EventId submit(core::Instant, core::Submission&&, core::Effects&) { return {}; }
  virtual void leave(core::Instant, core::Effects&) {}
  virtual void remove(core::Instant, core::Member, core::Effects&) {}
  virtual void operate(core::Instant, std::uint32_t /*fault*/, core::Effects&) {}  // see Machines
  virtual void set_wall_clock(core::Duration /*ahead*/) {}  // how wrong the time of day is; first before start()

  virtual void prefetch() const {}  // see core::Node
  virtual void prefetch(core::Member /*from*/) const {}
  [[nodiscard]] virtual core::Epoch epoch() const { return 0; }
  [[nodiscard]] virtual const core::Node* built_in() const { return nullptr; }
  // As it shows it to its clients. Null: it has no such application, or knows no leader.
  [[nodiscard]] virtual const core::Application* application(std::string_view /*name*/) const { return nullptr; }
};

// The protocol of this project.
class NodeActor : public Actor {
 public:
  NodeActor(const core::Config& config, core::Member self, core::PersistentState disk, core::Rng rng)
      : node_{config, self, std::move(disk), rng, core::policy_of(config.members[self].standby)} {}

  void start(core::Instant now, core::Effects& out) override { node_.start(now, out); }
  void on_message(core::Instant now, const core::Message& message, core::Effects& out) override {
    node_.on_message(now, message, out);
  }
  void on_timers(core::Instant now, core::Effects& out) override { node_.on_timers(now, out); }
  [[nodiscard]] core::Instant next_timer() const override { return node_.next_timer(); }
  void on_device(core::Instant now, std::string_view report, core::Effects& out) override {
    node_.on_device(now, report, out);
  }
  void on_link_down(core::Instant now, core::Member peer, core::Effects& out) override {
    node_.on_link_down(now, peer, out);
  }
  void on_own_messages(core::Instant now, core::Effects& out) override { node_.on_own_messages(now, out); }
  core::EventId submit(core::Instant now, core::Submission&& event, core::Effects& out) override {
    return node_.submit(now, std::move(event), out);
  }
  void leave(core::Instant now, core::Effects& out) override { node_.leave(now, out); }
  void remove(core::Instant now, core::Member member, core::Effects& out) override { node_.remove(now, member, out); }
  void operate(core::Instant now, std::uint32_t, core::Effects& out) override { node_.retire(now, out); }
  [[nodiscard]] const core::Node* built_in() const override { return &node_; }
  void prefetch() const override { node_.prefetch(); }
  void prefetch(core::Member from) const override { node_.prefetch(from); }
  [[nodiscard]] core::Epoch epoch() const override { return node_.epoch(); }
  [[nodiscard]] const core::Application* application(std::string_view name) const override {
    return node_.leader() != core::kNobody ? node_.application(name) : nullptr;
  }
  [[nodiscard]] const core::Node& node() const { return node_; }

 private:
  core::Node node_;
};

}  // namespace sim
