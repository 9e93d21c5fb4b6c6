// A built-in node that shows each of its steps to the audit.
#pragma once

#include "sim/judge/steps/step_audit.hpp"
#include "sim/run/world/actor.hpp"

namespace sim {

class AuditedNode final : public NodeActor {
 public:
  // REQUIRES: the audit outlives it.
  AuditedNode(const core::Config& config, core::Member self, const Disk& disk, core::Rng rng, StepAudit& audit)
      : NodeActor{config, self, disk.synced(), rng}, self_{self}, audit_{audit} {
    audit.on_start(self, disk);
  }

  void start(core::Instant now, core::Effects& out) override {
    step(nullptr, out, [&] { NodeActor::start(now, out); });
  }
  void on_message(core::Instant now, const core::Message& message, core::Effects& out) override {
    step(&message, out, [&] { NodeActor::on_message(now, message, out); });
  }
  void on_timers(core::Instant now, core::Effects& out) override {
    step(nullptr, out, [&] { NodeActor::on_timers(now, out); });
  }
  void on_link_down(core::Instant now, core::Member peer, core::Effects& out) override {
    step(nullptr, out, [&] { NodeActor::on_link_down(now, peer, out); });
  }
  void on_own_messages(core::Instant now, core::Effects& out) override {
    step(nullptr, out, [&] { NodeActor::on_own_messages(now, out); });
  }
  void leave(core::Instant now, core::Effects& out) override {
    step(nullptr, out, [&] { NodeActor::leave(now, out); });
  }
  void remove(core::Instant now, core::Member member, core::Effects& out) override {
    step(nullptr, out, [&] { NodeActor::remove(now, member, out); });
  }
  void operate(core::Instant now, std::uint32_t fault, core::Effects& out) override {
    step(nullptr, out, [&] { NodeActor::operate(now, fault, out); });
  }
  // Submissions and devices lead only to SUBMIT, which is judged where it arrives.

 private:
  void step(const core::Message* input, core::Effects& out, const auto& take) {
    const std::size_t first = out.list().size();
    take();
    audit_.on_step({self_, node(), input, out, first});
  }

  core::Member self_;
  StepAudit& audit_;
};

}  // namespace sim
