#include "sim/judge/ending/own_ends.hpp"

#include <algorithm>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/servers.hpp"

namespace sim {
namespace {

// A file that lets its servers end, or demonstrates a violation, is not failed for the outages besides.
bool lets_servers_end(const Expect& expect) {
  return !expect.violations.empty() || std::ranges::count(expect.tolerated, "server-ended") > 0 ||
         std::ranges::count(expect.tolerated, "crash-loop") > 0;
}

}  // namespace

OwnEnds::OwnEnds(const Scenario& scenario, const Conditions& conditions)
    : scenario_{scenario},
      conditions_{conditions},
      are_judged_{scenario.servers && scenario.servers->restart_after && !lets_servers_end(scenario.expect)} {}

bool OwnEnds::on(const core::Record& record) {
  using core::Kind;
  if (!are_judged_) return false;
  if (record.kind == Kind::fault || record.kind == Kind::heal) on_fault(record);
  if (is_failed_sync(record)) undisturbed_.clear();
  const bool is_own = (record.kind == Kind::crash || record.kind == Kind::restart) && undisturbed_.has(record.node);
  const bool starts = record.kind == Kind::start || record.kind == Kind::restart;
  if (starts && !damaged_.has(record.node) && !conditions_.has_disk_fault(record.node))
    undisturbed_.insert(record.node);
  return is_own;
}

void OwnEnds::on_fault(const core::Record& record) {
  undisturbed_.clear();
  if (record.more == nullptr || !type_of(record, scenario_).has(effect::kDamage)) return;
  for (const Member node : record.more->nodes) damaged_.insert(node);
}

}  // namespace sim
