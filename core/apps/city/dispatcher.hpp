// The leader's part of emergency dispatch: it proposes the next step of each crash, the oldest crash first, with the
// nearest free ambulance and then the nearest free bed (equally near: the first by name). Proposals are not agreed on;
// one takes effect when its event is delivered and still fits the state.
#pragma once

#include <vector>

#include "core/app/proposals.hpp"
#include "core/apps/city/dispatch.hpp"
#include "core/apps/city/plan.hpp"
#include "core/base/member_set.hpp"

namespace core {

class Dispatcher {
 public:
  // `reachable`: the members that this node receives messages from, itself included.
  void observe(Instant now, const MemberSet& reachable, std::size_t members);

  // Appends the events to submit now. `under_way`: proposals that are not decided yet; none is made twice.
  void propose(Instant now, const Dispatch& state, const DispatchPlan& plan, const Proposals& under_way,
               std::vector<Proposal>& out) const;

  static void fields(auto& m, auto&& visit) { visit("lost_since", m.lost_since_); }

 private:
  void remove_lost_units(Instant now, const Dispatch& state, const DispatchPlan& plan, UnitKind kind,
                         const Proposals& under_way, std::vector<Proposal>& out) const;

  std::map<Member, Instant> lost_since_;  // unreachable servers, and since when
};

}  // namespace core
