#include "tools/search/fuzz/reach.hpp"

#include "sim/judge/facts/outages.hpp"

namespace tools {
namespace {

using core::Duration;

constexpr sim::FaultEffects kAbsences = sim::effect::kStop | sim::effect::kStopInTurn | sim::effect::kPause |
                                        sim::effect::kCloseLinks | sim::effect::kDelaySyncs;
constexpr const char* kInFirstStart = "a fault during the first start";
constexpr const char* kInRestart = "a fault during a restart";
constexpr const char* kAtLeader = "a fault at an observed leader";
constexpr const char* kOverlap = "overlapping faults";
constexpr std::array kLengths{std::pair{Duration::s(30), "a fault of 30 s"},
                              std::pair{Duration::s(300), "a fault of 5 min"}};
constexpr std::array kBacklogs{std::pair{200U, "a backlog of 200 requests"},
                               std::pair{2'000U, "a backlog of 2000 requests"}};

}  // namespace

Reach::Reach(const sim::Scenario& scenario) : scenario_{scenario}, facts_{scenario}, missed_(scenario.group.size()) {}

void Reach::on(const core::Record& record) {
  using core::Kind;
  has_served_ |= sim::is_served(record);
  if (record.kind == Kind::restart) restarts_[record.node] = record.at;
  if (record.kind == Kind::fault || record.kind == Kind::heal || record.kind == Kind::answer) note_absences(record);
  if (record.kind == Kind::fault) on_fault(record);
  facts_.on(record);
}

void Reach::on_fault(const core::Record& record) {
  const sim::FaultType& type = type_of(record, scenario_);
  if (type.search) reached_[std::string{name_of(*type.search)}] = 1;
  if (const sim::LinkPatch* const patch = patch_of(scenario_.faults.at(record.number).action))
    for (const sim::FaultKind trouble : troubles_of(*patch)) reached_[std::string{name_of(trouble)}] = 1;
  if (!type.has(kAbsences | sim::effect::kFailWrites)) return;
  const Duration start = std::max(scenario_.test->ready_by, Duration::s(1));
  if (!has_served_ && record.at <= core::Instant{} + start) reached_[kInFirstStart] = 1;
  for (const sim::FaultSpan* other : facts_.faults.in_force())
    if (other->type->has(kAbsences) && other->from < record.at && other->due > record.at) reached_[kOverlap] = 1;
  for (const core::Member node : record.more->nodes) {
    if (facts_.terms.leads(node)) reached_[kAtLeader] = 1;
    if (restarts_.contains(node) && record.at - restarts_.at(node) <= Duration::s(1)) reached_[kInRestart] = 1;
  }
}

void Reach::note_absences(const core::Record& record) {
  for (core::Member node = 0; node < missed_.size(); ++node) {
    const auto [from, until] = facts_.faults.last_trouble(node, kAbsences);
    if (sim::is_served(record)) ++missed_[node];
    if (until < record.at) missed_[node] = 0;
    for (const auto& [length, name] : kLengths)
      if (std::min(until, record.at) - from >= length) reached_[name] = 1;
    for (const auto& [requests, name] : kBacklogs)
      if (missed_[node] >= requests) reached_[name] = 1;
  }
}

Counts aims_of(const sim::ProgramSearch& search) {
  const bool is_group = search.given.group.size() > 1;
  Counts aims;
  for (const sim::FaultKind kind : search.kinds)
    if (can_have_effect(kind, search)) aims.emplace(name_of(kind), 0);
  if (kinds_with(search.kinds, kAbsences | sim::effect::kFailWrites).empty()) return aims;
  aims.insert({{kInFirstStart, 0}, {kOverlap, 0}});
  if (!kinds_with(search.kinds, sim::effect::kStop).empty()) aims.emplace(kInRestart, 0);
  if (is_group && search.given.servers) aims.emplace(kAtLeader, 0);
  for (const auto& length : kLengths) aims.emplace(length.second, 0);
  for (const auto& backlog : kBacklogs)
    if (is_group && has_clients(search.given)) aims.emplace(backlog.second, 0);
  return aims;
}

std::string not_reached(const Counts& runs) {
  std::string text;
  const auto add_if_missing = [&](std::string_view aim) {
    const auto found = runs.find(std::string{aim});
    const bool is_missing = found != runs.end() && found->second == 0;
    if (is_missing) text.append(text.empty() ? "not reached: " : ", ").append(aim);
    return is_missing;
  };
  for (const std::string_view kind : sim::kFaultKindNames) add_if_missing(kind);
  for (const char* phase : {kInFirstStart, kInRestart, kAtLeader, kOverlap}) add_if_missing(phase);
  for (const auto& length : kLengths)
    if (add_if_missing(length.second)) break;
  for (const auto& backlog : kBacklogs)
    if (add_if_missing(backlog.second)) break;
  return text;
}

}  // namespace tools
