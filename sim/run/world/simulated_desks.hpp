// The members' ends of the connections of the loads' clients. A paused node reads its lines when it resumes, also those
// of clients that have left it meanwhile: so late copies arise.
#pragma once

#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "sim/run/world/desk.hpp"
#include "sim/run/world/step_runner.hpp"

namespace sim {

class SimulatedDesks final : public core::RecordSink, private Desk::Port {
 public:
  // REQUIRES: all outlive the desks.
  SimulatedDesks(const Scenario& scenario, const Timeline& timeline, const std::vector<SimulatedHost>& hosts,
                 StepRunner& steps);

  void on_start(Member member);
  void on_stop(Member member, bool power_off);
  void on_resume(Member member);
  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }

  // See Machines.
  void send(Member member, ClientLine&& line) { lines_.emplace_back(member, std::move(line)); }
  std::vector<MemberLine>& told() { return told_; }
  [[nodiscard]] bool is_without_power(Member member) const { return places_[member].is_without_power; }

  [[nodiscard]] bool has_work() const { return !lines_.empty() || !told_.empty() || !with_snapshot_.empty(); }
  // Reads one line, which may begin a step of its node. False: there is none. REQUIRES: no step is in progress.
  bool serve_next();
  [[nodiscard]] bool has_waiting_clients(Member member) const { return places_[member].desk->has_waiting_clients(); }

 private:
  using Lines = std::deque<std::pair<Member, ClientLine>>;
  struct Place {
    std::optional<Desk> desk;  // while its process lives
    Lines unread;              // while that is paused
    bool is_without_power = false;
  };

  core::EventId submit(Member member, core::Submission&& event) override {
    return steps_.accept(member, std::move(event));
  }
  void tell(MemberLine&& line) override { told_.push_back(std::move(line)); }
  void reset_connections(Member member);

  const Scenario& scenario_;
  const Timeline& timeline_;
  const std::vector<SimulatedHost>& hosts_;
  StepRunner& steps_;
  std::vector<Place> places_;  // by member
  Lines lines_;
  std::vector<MemberLine> told_;
  std::vector<Member> with_snapshot_;  // these have just received one
};

}  // namespace sim
