// The programs on a computer, from a start to a crash: its servers, and the adapter that clients talk to.
#pragma once

#include <deque>
#include <optional>

#include "sim/process/computer/computer.hpp"
#include "sim/process/program_actor.hpp"

namespace tools::program {

class ServerActor final : public sim::Actor {
 public:
  static constexpr std::size_t kMostOutput = 64 << 20;  // bytes, of all servers in a run

  // REQUIRES: site and computer outlive this.
  ServerActor(Site& site, Computer& computer, core::Member self, core::Rng random)
      : site_{site}, computer_{computer}, self_{self}, random_{random} {}
  ~ServerActor() override;
  ServerActor(const ServerActor&) = delete;
  ServerActor& operator=(const ServerActor&) = delete;

  void start(core::Instant now, core::Effects& out) override;
  void on_message(core::Instant now, const core::Message& message, core::Effects& out) override;
  void on_timers(core::Instant now, core::Effects& out) override;
  [[nodiscard]] core::Instant next_timer() const override;
  void on_device(core::Instant now, std::string_view report, core::Effects& out) override;
  void remove(core::Instant now, core::Member member, core::Effects& out) override;
  void set_wall_clock(core::Duration ahead) override;

 private:
  void plan_next_start(core::Instant now);
  void start_in(std::deque<VirtualProcess>& list, const ServerPlan::Command& command, core::Instant now);
  void run_adapter(core::Instant now, core::Effects& out, const auto& step);
  void after_run(core::Instant now, core::Effects& out);
  void take_output(VirtualProcess& process, core::Instant now, core::Effects& out);
  void report_end(std::size_t index, core::Effects& out) const;
  void report_flood(const std::string& what, core::Effects& out);

  Site& site_;
  Computer& computer_;
  core::Member self_;
  core::Rng random_;
  core::Duration wall_clock_ahead_;
  std::deque<VirtualProcess> servers_;
  std::deque<VirtualProcess> commands_;  // of operators, which may end
  core::Instant next_start_ = core::Instant::never();
  std::optional<ProgramActor> adapter_;
  VirtualProcess* first_ = nullptr;  // of these; all share its machine
};

}  // namespace tools::program
