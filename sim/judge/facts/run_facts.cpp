#include "sim/judge/facts/run_facts.hpp"

#include <algorithm>

#include "sim/scenario/node_traits.hpp"

namespace sim {

using core::Kind;
using core::kNobody;

RunFacts::RunFacts(const Scenario& given)
    : scenario{given}, faults{given}, conditions{given, faults}, nodes{given.group.size()}, terms{given.group.size()} {}

void RunFacts::on(const core::Record& record) {
  switch (record.kind) {
    case Kind::fault:
    case Kind::heal:
      return on_fault(record);
    case Kind::start:
    case Kind::restart:
    case Kind::crash:
    case Kind::pause:
    case Kind::resume:
    case Kind::role:
      if (record.node < scenario.group.size()) on_node(record);
      return;
    case Kind::leader:
      if (record.node < scenario.group.size()) terms.on(record);
      return;
    case Kind::request:
      return requests.on_request(record);
    case Kind::answer:
      return requests.on_answer(record);
    default:
      return;
  }
}

void RunFacts::on_fault(const core::Record& record) {
  record.kind == Kind::fault ? faults.on_fault(record, leader()) : faults.on_heal(record);
  const auto sets_conditions = [](const FaultSpan* span) {
    return span->type->has(effect::kDegradeLinks | effect::kOnMachine);
  };
  const bool begins_one = record.kind == Kind::fault && sets_conditions(&faults.all().back());
  if (begins_one || std::ranges::any_of(faults.just_ended(), sets_conditions)) conditions.update();
  for (Member node = 0; node < scenario.group.size(); ++node) {
    nodes.set_disk(node, conditions.hangs(node), conditions.delays_syncs(node), record.at);
    update_running_leader(node, record.at);
  }
}

void RunFacts::on_node(const core::Record& record) {
  const Member node = record.node;
  nodes.on(record);
  if (record.kind == Kind::crash) faults.on_crash(node, record.at);
  if (record.kind == Kind::start || record.kind == Kind::restart)
    faults.on_start(node, record.at, nodes.crashed_at(node));
  if (record.kind != Kind::pause && record.kind != Kind::resume) terms.on(record);
  update_running_leader(node, record.at);
}

// A built-in node whose disk hangs cannot step down, as if it were paused.
void RunFacts::update_running_leader(Member node, core::Instant at) {
  const bool is_held =
      nodes.state(node) == NodeState::paused || (nodes.hangs(node) && node_traits(scenario).have_roles);
  running_leaders.set(node, terms.leads(node) && !is_held, at);
}

Member RunFacts::leader() const {
  Member best = kNobody;
  for (const Member node : terms.leaders())
    if (nodes.runs(node) && (best == kNobody || terms.epoch_of(node) > terms.epoch_of(best))) best = node;
  return best;
}

Member RunFacts::node_in(AskedRole role) const {
  if (role == AskedRole::struck) return last_struck();
  const Member leading = leader();
  if (role == AskedRole::leader) return leading;
  const Member struck = last_struck();
  for (Member node = 0; node < scenario.group.size(); ++node)
    if (nodes.runs(node) && node != leading && node != struck) return node;
  return kNobody;
}

// A fault singles out its only node, or else the only sender or receiver of its links.
Member RunFacts::last_struck() const {
  for (auto span = faults.all().rbegin(); span != faults.all().rend(); ++span) {
    if (span->type->has(effect::kUse | effect::kStart | effect::kEndOthers)) continue;
    for (const Members* struck : {&span->nodes, &span->senders, &span->receivers})
      if (struck->size() == 1) return struck->front();
  }
  return kNobody;
}

}  // namespace sim
