#include "sim/search/shrinking/generalise.hpp"

#include <algorithm>
#include <map>

#include "sim/judge/facts/run_facts.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/search/shrinking/failure.hpp"
#include "sim/search/shrinking/scenario_cost.hpp"

namespace sim {
namespace {

class RolesInRun final : public core::RecordSink {
 public:
  explicit RolesInRun(const Scenario& scenario) : scenario_{scenario}, facts_{scenario} {}

  void on(const core::Record& record) override {
    const Member leader = facts_.leader();
    if (record.kind == core::Kind::fault && leader != core::kNobody) leader_at_fault.try_emplace(record.number, leader);
    for (std::size_t i = 0; i < scenario_.events.size(); ++i) {
      const PlannedEvent& request = scenario_.events[i];
      const bool is_due = request.at.ns < record.at.ns || (request.at.ns == record.at.ns && is_request(record));
      if (is_due) of_request.try_emplace(i, role_of(request.from));
    }
    facts_.on(record);
  }
  [[nodiscard]] bool needs_messages() const override { return false; }

  std::map<std::uint64_t, Member> leader_at_fault;
  std::map<std::size_t, std::optional<AskedRole>> of_request;

 private:
  static bool is_request(const core::Record& record) { return record.kind == core::Kind::request; }

  [[nodiscard]] std::optional<AskedRole> role_of(Member node) const {
    const Member struck = facts_.node_in(AskedRole::struck);
    const Member leader = facts_.leader();
    if (struck == core::kNobody && leader == core::kNobody) return std::nullopt;
    if (node == struck) return AskedRole::struck;
    return node == leader ? AskedRole::leader : AskedRole::follower;
  }

  const Scenario& scenario_;
  RunFacts facts_;
};

std::vector<Atom*> names_in(Fault& fault) {
  std::vector<Atom*> names;
  for (Target* target : targets_of(fault.action))
    for (Atom& atom : *target)
      if (atom.who == Atom::Who::member) names.push_back(&atom);
  return names;
}

bool has_names(Fault fault) {
  return !names_in(fault).empty();
}

// All names or none. Each `follower` is drawn anew, so two of them would not stay the same node, or different ones.
std::optional<std::vector<Fault>> faults_by_role(std::vector<Fault> faults, const RolesInRun& roles) {
  constexpr FaultEffects kOfAnyNode =
      effect::kStop | effect::kPause | effect::kCloseLinks | effect::kDegradeLinks | effect::kDelaySyncs;
  std::size_t followers = 0;
  for (std::size_t i = 0; i < faults.size(); ++i)
    for (Atom* name : names_in(faults[i])) {
      if (!has_effect(faults[i].action, kOfAnyNode) || !roles.leader_at_fault.contains(i)) return std::nullopt;
      const bool leads = name->member == roles.leader_at_fault.at(i);
      if (!leads) ++followers;
      *name = {.who = leads ? Atom::Who::leader : Atom::Who::follower};
    }
  return followers <= 1 ? std::optional{std::move(faults)} : std::nullopt;
}

// In a file, the name of a node wins over the word for a role.
bool has_role_as_name(const Scenario& scenario) {
  return std::ranges::any_of(scenario.group.members, [](const core::MemberInfo& member) {
    return member.name == "leader" || member.name == "follower" || member.name == "struck";
  });
}

// Inserts a pause before the first moment, and before each that comes at least `least_gap` after the previous one.
Scenario with_pauses(Scenario out, Duration least_gap) {
  constexpr Duration kPause = Duration::s(3);
  std::vector<Duration*> times = times_of_events(out);
  std::erase(times, &out.test->start);
  std::map<Duration, Duration> later;  // by the old time
  for (const Duration* time : times) later.try_emplace(*time);
  for (const Fault& fault : out.faults)
    if (const auto* at = std::get_if<At>(&fault.trigger); at != nullptr && fault.lasts)
      later.try_emplace(at->at + *fault.lasts);
  Duration shift = kPause;
  Duration previous = later.begin()->first;
  for (auto& [time, moved] : later) {
    if (time - previous >= least_gap) shift = shift + kPause;
    moved = time + shift;
    previous = time;
  }
  for (Fault& fault : out.faults)
    if (const auto* at = std::get_if<At>(&fault.trigger); at != nullptr && fault.lasts)
      fault.lasts = later.at(at->at + *fault.lasts) - later.at(at->at);
  for (Duration* time : times) *time = later.at(*time);
  out.duration = out.duration + shift;
  return out;
}

}  // namespace

bool depends_on_run(const Fault& fault) {
  const auto is_role = [](const Atom& atom) { return atom.who != Atom::Who::member && atom.who != Atom::Who::all; };
  Action action = fault.action;
  for (const Target* target : targets_of(action))
    if (std::ranges::any_of(*target, is_role)) return true;
  return std::holds_alternative<When>(fault.trigger);
}

std::optional<Scenario> with_roles(const Scenario& scenario) {
  const bool names_faults = observes_leaders(scenario) && std::ranges::any_of(scenario.faults, has_names);
  const bool knows_roles = observes_leaders(scenario) || std::ranges::any_of(scenario.faults, depends_on_run);
  if (!names_faults && (scenario.events.empty() || !knows_roles)) return std::nullopt;
  if (!scenario.messages.empty() || has_role_as_name(scenario)) return std::nullopt;
  RolesInRun roles{scenario};
  try_out(scenario, scenario.seed, nullptr, std::array<core::RecordSink*, 1>{&roles});
  Scenario out = scenario;
  const std::optional<std::vector<Fault>> faults = faults_by_role(scenario.faults, roles);
  if (!faults && std::ranges::none_of(scenario.faults, depends_on_run)) return std::nullopt;
  out.faults = faults.value_or(scenario.faults);
  for (const auto& [index, role] : roles.of_request) {
    PlannedEvent& request = out.events[index];
    if (request.role || !role) continue;
    request.role = role;
    request.from = 0;
  }
  return out;
}

std::vector<Scenario> with_more_time(const Scenario& scenario) {
  constexpr Duration kLongerThanRace = Duration::ms(100);
  if (has_clients(scenario) ? scenario.events.empty() : scenario.faults.empty()) return {};
  return {with_pauses(scenario, Duration::forever()), with_pauses(scenario, kLongerThanRace),
          with_pauses(scenario, Duration{1})};
}

}  // namespace sim
