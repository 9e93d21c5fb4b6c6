// Emergency dispatch and traffic lights, as one application: ambulances on their way get green lights. It consists of
// the replicated state (Dispatch, Lights), which the delivered events make at every node alike, and of what this node
// alone does for it: commands to its lamps, and proposals (Dispatcher, LightsController).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/app/application.hpp"
#include "core/apps/city/dispatch.hpp"
#include "core/apps/city/dispatcher.hpp"
#include "core/apps/city/lights.hpp"
#include "core/apps/city/lights_controller.hpp"
#include "core/base/member_set.hpp"
#include "core/group/settings.hpp"

namespace core {

// Equal at all nodes that have delivered the same events.
struct CityState {
  Dispatch dispatch;
  Lights lights;

  static CityState of(const CityPlan& plan) { return {.dispatch = {}, .lights = Lights{plan.lights}}; }
  static void fields(auto& m, auto&& visit) { visit("dispatch", m.dispatch), visit("lights", m.lights); }
};

class CityApplication final : public Application {
 public:
  CityApplication(const Config& config, Member self);

  [[nodiscard]] std::unique_ptr<Application> clone() const override { return std::make_unique<CityApplication>(*this); }
  [[nodiscard]] std::string_view name() const override { return "city"; }

  void apply(const Event& event, AppOutput& out) override;
  [[nodiscard]] std::string save() const override;
  bool restore(std::string_view bytes) override;

  void start(AppOutput& out) override;               // sends its lamps their greens again, and asks them to report
  bool on_device(std::string_view report) override;  // a LampReport
  Instant propose(const AppView& view, std::vector<Proposal>& out) override;
  void hash(Hasher& out) const override;

  [[nodiscard]] const CityState& state() const { return state_; }

  static void fields(auto& m, auto&& visit) {
    visit("state", m.state_), visit("dispatcher", m.dispatcher_), visit("lights", m.lights_);
    visit("reports", m.reports_);
  }

 private:
  [[nodiscard]] bool is_late_corridor(const Event& event) const;
  void open_corridors(std::vector<Proposal>& out) const;
  void send_to_own_lamps(const std::vector<LampCommand>& commands, AppOutput& out) const;

  const CityPlan* plan_;
  std::size_t members_;
  Member self_;
  CityState state_;
  Dispatcher dispatcher_;
  LightsController lights_;
  std::vector<LampReport> reports_;  // from lamps, since the last propose()
};

// The state of the city at `node`; null: its group does not run this application.
const CityState* city_of(const auto& node) {
  const Application* const found = node.application("city");
  return found == nullptr ? nullptr : &static_cast<const CityApplication*>(found)->state();
}

}  // namespace core
