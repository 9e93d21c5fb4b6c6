// One node of a shared object, from its start to its crash.
#pragma once

#include <bellwether/node.hpp>

#include "sim/process/computer/computers.hpp"
#include "tools/hosted/crash_guard.hpp"

namespace tools {

using SavedValues = std::map<std::string, std::string>;

class HostedActor final : public sim::Actor {
 public:
  // REQUIRES: all but `start` outlive the actor.
  HostedActor(const ComputerRun& run, const sim::NodeStart& start, SavedValues& saved, CrashGuard& guard);
  ~HostedActor() override;
  HostedActor(const HostedActor&) = delete;
  HostedActor& operator=(const HostedActor&) = delete;

  void start(core::Instant now, core::Effects& out) override;
  void on_message(core::Instant now, const core::Message& message, core::Effects& out) override;
  void on_device(core::Instant now, std::string_view line, core::Effects& out) override;
  void on_timers(core::Instant now, core::Effects& out) override;
  [[nodiscard]] core::Instant next_timer() const override { return std::min(next_timer_, own_due_); }

 private:
  using Item = bellwether::abi::Item;
  using Kind = bellwether::abi::Kind;
  struct Output {
    Kind kind;
    std::string text, name;
    core::Member peer;
  };

  void step(core::Instant now, const Item& input, core::Effects& out);
  std::optional<std::string> call_handler(core::Instant now, const Item& input);  // returns why the node ends
  void carry_out(core::Instant now, Output output, core::Effects& out);
  void report_end(const std::string& why, const Item& input, core::Effects& out);
  [[nodiscard]] const std::string& name_of(core::Member node) const { return run_.scenario.group.members[node].name; }

  const ComputerRun& run_;
  core::Member self_;
  SavedValues& saved_;
  CrashGuard& guard_;
  std::vector<std::string> command_;
  const bellwether::abi::Entry& entry_;
  void* node_;  // null after a crash, which may have left it in any state
  bool ended_ = false;
  std::vector<Output> outputs_;  // of the present step
  std::vector<Output> own_messages_;
  core::Instant next_timer_ = core::Instant::never();
  core::Instant own_due_ = core::Instant::never();
};

}  // namespace tools
