#include "core/apps/city/dispatcher.hpp"

#include <algorithm>
#include <utility>

#include "core/apps/city/events.hpp"

namespace core {
namespace {

// One pass over all crashes. A unit that an earlier proposal of this pass allocates is not free any more.
class ProposalPass {
 public:
  ProposalPass(const Dispatch& state, const Proposals& under_way, std::vector<Proposal>& out)
      : state_{state}, under_way_{under_way}, out_{out} {}

  void propose_next(const std::string& id, const CarCrash& crash) {
    const Unit* const ambulance = state_.unit(UnitKind::ambulance, crash.ambulance);
    const Unit* const hospital = state_.unit(UnitKind::hospital, crash.hospital);
    const bool lost = (ambulance != nullptr && !ambulance->here()) || (hospital != nullptr && !hospital->here());
    if (lost && crash.step <= DispatchStep::transporting) return propose(id, crash, DispatchStep::released);
    switch (crash.step) {
      case DispatchStep::reported:
      case DispatchStep::queued:
      case DispatchStep::released:
        if (const auto* const nearest = nearest_of(UnitKind::ambulance, crash.at); nearest != nullptr)
          return allot(id, crash, DispatchStep::ambulance_allocated, *nearest);
        if (crash.step == DispatchStep::reported) propose(id, crash, DispatchStep::queued);
        return;
      case DispatchStep::ambulance_allocated:
        if (const auto* const nearest = nearest_of(UnitKind::hospital, crash.at); nearest != nullptr)
          allot(id, crash, DispatchStep::hospital_allocated, *nearest);
        return;
      case DispatchStep::hospital_allocated:
        return propose(id, crash, DispatchStep::dispatched);
      case DispatchStep::at_hospital:
        if (ambulance == nullptr || !ambulance->here()) propose(id, crash, DispatchStep::completed);
        return;
      default:
        return;  // the ambulance reports the next step
    }
  }

 private:
  // The nearest unit that is free; null: there is none.
  const Dispatch::Units::value_type* nearest_of(UnitKind kind, const GeoPoint& place) const {
    const Dispatch::Units::value_type* nearest = nullptr;
    for (const auto& unit : state_.units(kind)) {
      if (!can_take(kind, unit.first, unit.second)) continue;
      const auto distance = distance_squared(unit.second.at, place);
      if (nearest == nullptr || distance < distance_squared(nearest->second.at, place)) nearest = &unit;
    }
    return nearest;
  }

  bool can_take(UnitKind kind, const std::string& name, const Unit& unit) const {
    const auto takes = [&](const Proposal& proposal) { return proposal.takes == name; };
    const auto taken = std::count_if(out_.begin(), out_.end(), takes) + under_way_.that_take(name);
    return kind == UnitKind::ambulance ? unit.free() && taken == 0 : unit.here() && unit.beds_free() > taken;
  }

  void propose(const std::string& id, const CarCrash& crash, DispatchStep step) {
    out_.push_back({id, {}, event_of(StepTaken{id, step, crash.ambulance, {}}, {crash.cause})});
  }

  // The step depends on the event that freed the unit, too.
  void allot(const std::string& id, const CarCrash& crash, DispatchStep step, const Dispatch::Units::value_type& unit) {
    const bool ambulance = step == DispatchStep::ambulance_allocated;
    StepTaken event{id, step, ambulance ? unit.first : crash.ambulance, ambulance ? "" : unit.first};
    std::vector<EventId> causes{crash.cause};
    if (unit.second.cause != crash.cause) causes.push_back(unit.second.cause);
    out_.push_back({id, unit.first, event_of(event, std::move(causes))});
  }

  const Dispatch& state_;
  const Proposals& under_way_;
  std::vector<Proposal>& out_;
};

}  // namespace

void Dispatcher::observe(Instant now, const MemberSet& reachable, std::size_t members) {
  for (Member server = 0; server < members; ++server) {
    if (reachable.has(server))
      lost_since_.erase(server);
    else
      lost_since_.try_emplace(server, now);
  }
}

void Dispatcher::propose(Instant now, const Dispatch& state, const DispatchPlan& plan, const Proposals& under_way,
                         std::vector<Proposal>& out) const {
  for (const UnitKind kind : {UnitKind::ambulance, UnitKind::hospital})
    remove_lost_units(now, state, plan, kind, under_way, out);
  ProposalPass pass(state, under_way, out);
  for (const auto& [age, id] : state.by_age())
    if (!under_way.has(id)) pass.propose_next(id, *state.crash(id));
}

void Dispatcher::remove_lost_units(Instant now, const Dispatch& state, const DispatchPlan& plan, UnitKind kind,
                                   const Proposals& under_way, std::vector<Proposal>& out) const {
  for (const auto& [name, unit] : state.units(kind)) {
    const auto lost = lost_since_.find(unit.server);
    const std::string about = "unit " + name;
    if (lost == lost_since_.end() || now < lost->second + plan.patience() || under_way.has(about)) continue;
    out.push_back({about, {}, event_of(UnitGone{name, kind, unit.session})});
  }
}

}  // namespace core
