// The programs on a computer, from a start to a crash: its servers, commands, and the adapter that clients talk to.
#pragma once

#include "sim/programs/actor/program_actor.hpp"
#include "sim/programs/computer/command_adapter.hpp"
#include "sim/programs/computer/operator_commands.hpp"
#include "sim/programs/computer/supervisor.hpp"

namespace tools::program {

class ServerActor final : public sim::Actor {
 public:
  // REQUIRES: site and computer outlive this.
  ServerActor(Site& site, Computer& computer, core::Member self, core::Rng random);
  ~ServerActor() override;
  ServerActor(const ServerActor&) = delete;
  ServerActor& operator=(const ServerActor&) = delete;

  void start(core::Instant now, core::Effects& out) override;
  void on_message(core::Instant now, const core::Message& message, core::Effects& out) override;
  void on_timers(core::Instant now, core::Effects& out) override;
  [[nodiscard]] core::Instant next_timer() const override;
  void on_device(core::Instant now, std::string_view report, core::Effects& out) override;
  void remove(core::Instant now, core::Member member, core::Effects& out) override;
  void operate(core::Instant now, std::uint32_t fault, core::Effects& out) override;
  void set_wall_clock(core::Duration ahead) override { node_.set_wall_clock(ahead); }
  void end(core::Effects& out);  // of the run

 private:
  void run_adapter(core::Instant now, core::Effects& out, const auto& step);
  void after_run(core::Instant now, core::Effects& out);

  Site& site_;
  NodePrograms node_;
  Supervisor supervisor_{node_};
  OperatorCommands commands_{node_};
  CommandAdapter command_adapter_{node_};
  std::shared_ptr<ProgramActor> adapter_;  // null: there is no such program
};

}  // namespace tools::program
