// One node of a shared object, from its start to its crash.
#pragma once

#include "sim/programs/computer/computers.hpp"
#include "tools/programs/hosted/hosted_object.hpp"
#include "tools/programs/hosted/node_saves.hpp"
#include "tools/programs/hosted/run_monitor.hpp"

namespace tools {

// What the actors of a run share, and what outlives them.
struct HostedRun {
  const ComputerRun& run;
  CrashGuard& guard;
  RunMonitor& monitor;

  struct Node {
    NodeSaves saves;
    bool has_timer = false;                          // or a save to wait for, after its last step
    HostedObject* object = nullptr;                  // while it runs
    std::optional<std::string> failed_destructor{};  // why, until that is reported
  };
  std::vector<Node> nodes;
  std::map<std::string, core::Member> first_to_end{};  // by the reason
  std::optional<core::Instant> last_active{};  // when a node last handled a timer, a message or the end of a save

  // As report_of_end(), but each reason is told once.
  core::Details report_end(core::Member node, const std::string& why, const std::string& occasion);
};

class HostedActor final : public sim::Actor {
 public:
  // REQUIRES: `shared` outlives the actor.
  HostedActor(HostedRun& shared, const sim::NodeStart& start);
  ~HostedActor() override;
  HostedActor(const HostedActor&) = delete;
  HostedActor& operator=(const HostedActor&) = delete;

  void start(core::Instant now, core::Effects& out) override;
  void on_message(core::Instant now, const core::Message& message, core::Effects& out) override;
  void on_device(core::Instant now, std::string_view line, core::Effects& out) override;
  void on_timers(core::Instant now, core::Effects& out) override;
  [[nodiscard]] core::Instant next_timer() const override;
  void set_wall_clock(core::Duration ahead) override;

 private:
  using Item = HostedObject::Item;
  using Kind = HostedObject::Kind;
  using Output = HostedObject::Output;

  void step(core::Instant now, const Item& input, core::Effects& out);
  std::optional<std::string> call_handler(core::Instant now, const Item& input);  // returns why the node ends
  void carry_out(core::Instant now, Output output, core::Effects& out);
  void begin_save(Output save, core::Effects& out);
  void record_call(const char* type, const std::string& key, core::Effects& out) const;
  void report_end(const std::string& why, const Item& input, core::Effects& out);
  [[nodiscard]] const std::string& name_of(core::Member node) const { return run_.scenario.group.members[node].name; }

  HostedRun& shared_;
  const ComputerRun& run_;
  core::Member self_;
  HostedRun::Node& own_;
  std::vector<std::string> command_;
  HostedObject node_;
  bool ended_ = false;
  std::vector<Output> own_messages_;
  core::Instant next_timer_ = core::Instant::never();
  core::Instant own_due_ = core::Instant::never();
};

}  // namespace tools
