// What a node does for the traffic lights besides the replicated state (lights.hpp): it submits what its own lamps
// report, and as leader it proposes the next call, green or cut. None of this is agreed on. Two conflicting greens
// never meet, because a green is proposed only when all earlier ones at the intersection are over:
//
//   A lamp reports "ready" at time L of its own clock. Its green ends at L + lease at the latest, by that clock.
//   This node learns of that green later than L. It waits until the lamp reports that it is red again; or for the
//   length of the lease by its own clock, stretched by the largest difference in rate between two clocks. Then it waits
//   for all_red. Its own green names the number of the green before. If it has missed one, its event changes nothing.
#pragma once

#include <map>
#include <vector>

#include "core/app/proposals.hpp"
#include "core/apps/city/lights.hpp"

namespace core {

class LightsController {
 public:
  LightsController() = default;
  // `drift`: the largest error in the rate of any clock, in parts per million.
  LightsController(const LightsPlan& plan, std::uint32_t drift);

  // Notes when this node learnt of what is new in the state. Call it before anything is proposed.
  void observe(Instant now, const Lights& state, const LightsPlan& plan);
  // A lamp of this node has reported; appends the events to submit.
  void on_report(const LampReport& report, const Lights& state, const LightsPlan& plan, std::vector<Proposal>& out);
  // Appends a lights.red for each lamp of this node that has already reported the end of its green.
  void propose_red(const Lights& state, std::vector<Proposal>& out) const;
  // For the leader: appends the events to submit now; returns when to call it again.
  Instant propose(Instant now, const Lights& state, const LightsPlan& plan, std::vector<Proposal>& out) const;

  static void fields(auto& m, auto&& visit) { visit("seen", m.seen_), visit("reports", m.reports_); }

 private:
  struct SeenApproach {
    std::uint64_t leased = 0;
    bool open = false;
    Instant clear;  // from then on another phase may be green
    static void fields(auto& m, auto&& visit) {
      visit("leased", m.leased), visit("open", m.open), visit("clear", m.clear);
    }
  };
  struct Seen {
    std::uint64_t calls = 0;
    Instant called;           // when this node learnt of the last call
    std::uint32_t phase = 0;  // of that call
    bool calling = false;     // it has led to no green yet
    bool repeated = false;    // it followed a call of the same phase that led to no green
    std::vector<SeenApproach> approaches;
    static void fields(auto& m, auto&& visit) {
      visit("calls", m.calls), visit("called", m.called), visit("phase", m.phase), visit("calling", m.calling);
      visit("repeated", m.repeated), visit("approaches", m.approaches);
    }
  };

  [[nodiscard]] Duration stretched(Duration span) const;
  static void observe_call(Instant now, const Intersection& at, Seen& seen);
  Instant propose_at(Instant now, std::uint32_t i, const Lights& state, const LightsPlan& plan,
                     std::vector<Proposal>& out) const;
  Instant propose_green(Instant now, std::uint32_t i, const Lights& state, const LightsPlan& plan,
                        std::vector<Proposal>& out) const;
  [[nodiscard]] std::uint32_t phase_after_no_answer(std::uint32_t i, const Lights& state, const LightsPlan& plan) const;

  std::int64_t drift_ = 0;
  std::vector<Seen> seen_;                  // by intersection
  std::map<LampName, LampReport> reports_;  // the latest report of each lamp of this node
};

}  // namespace core
