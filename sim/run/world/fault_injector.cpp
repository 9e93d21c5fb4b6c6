#include "sim/run/world/fault_injector.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/world/missed_fault.hpp"
#include "sim/scenario/faults.hpp"

namespace sim {

FaultInjector::FaultInjector(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, const Network& network,
                             Machines& machines, LoadClients& clients, core::RecordSink& records,
                             DecisionLog* decisions)
    : scenario_{scenario},
      seed_{seed},
      timeline_{timeline},
      network_{network},
      machines_{machines},
      clients_{clients},
      records_{records},
      decisions_{decisions},
      active_faults_{scenario},
      progress_(scenario.faults.size()) {}

void FaultInjector::schedule() {
  for (std::size_t i = 0; i < scenario_.faults.size(); ++i) {
    const Trigger& trigger = scenario_.faults[i].trigger;
    const auto push = [&](Duration after) {
      timeline_.push({core::Instant{} + after, Due::Kind::fault, 0, 0, static_cast<std::uint32_t>(i)});
    };
    if (const auto* at = std::get_if<At>(&trigger)) push(at->at);
    if (const auto* every = std::get_if<Every>(&trigger); every != nullptr && every->from <= every->until)
      push(every->from);
  }
}

void FaultInjector::on_triggered(const TriggeredFault& triggered) {
  progress_[triggered.fault].it = triggered.it;
  progress_[triggered.fault].triggered = true;
  const When& when = std::get<When>(scenario_.faults[triggered.fault].trigger);
  // What a line says, such as who leads, is recorded first.
  if (when.plus == Duration{} && when.log.empty()) return inject(triggered.fault);
  timeline_.push({timeline_.now() + when.plus, Due::Kind::fault, 0, 0, triggered.fault});
}

void FaultInjector::on_due(const Due& due) {
  const auto* every = std::get_if<Every>(&scenario_.faults[due.arg].trigger);
  if (every != nullptr && due.at + every->every <= core::Instant{} + every->until)
    timeline_.push({due.at + every->every, Due::Kind::fault, 0, 0, due.arg});
  const std::optional<RollingRestartCourse>& rolling = progress_[due.arg].rolling;
  if (rolling && !calm_ && !rolling->is_back(machines_)) return await(due.arg, rolling->awaited());
  inject(due.arg);
}

void FaultInjector::await(std::uint32_t fault, Member member) {
  progress_[fault].rolling->wait_for(member, machines_);
  const Duration wait = std::get<RollingRestart>(scenario_.faults[fault].action).wait;
  timeline_.push({timeline_.now() + wait, Due::Kind::fault, 0, 0, fault});
}

std::optional<Action> FaultInjector::present_action(std::uint32_t fault, const std::vector<NodeStatus>& statuses,
                                                    TargetResolver& targets) {
  const Action& action = scenario_.faults[fault].action;
  const auto* restart = std::get_if<RollingRestart>(&action);
  if (restart == nullptr) return action;
  std::optional<RollingRestartCourse>& rolling = progress_[fault].rolling;
  if (!rolling) rolling.emplace(*restart, targets);
  const Member next = rolling->take_next(statuses);
  return next == core::kNobody ? std::nullopt : std::optional<Action>{restart->stop_of(named({next}))};
}

void FaultInjector::inject(std::uint32_t fault) {
  if (stopped_) return;
  Progress& progress = progress_[fault];
  if (calm_ && !is_use(scenario_.faults[fault].action)) {
    progress.cancelled = true;
    return;
  }
  const std::vector<NodeStatus> statuses = machines_.statuses();
  const core::Rng rng = core::Rng::stream(seed_, core::Purpose::fault, {fault, progress.attempts++});
  TargetResolver targets(scenario_.group, statuses, progress.it, rng);
  const std::optional<Action> action = present_action(fault, statuses, targets);
  if (!action) return;
  ResolvedFault resolved = resolve(*action, targets);
  if (resolved.members.empty()) return;
  if (decisions_ != nullptr) decisions_->injections.push_back({fault, timeline_.now(), std::move(resolved.named)});
  const std::optional<std::uint32_t> handle = begin(fault, *action, resolved);
  const core::Details struck{.nodes = resolved.members, .senders = resolved.senders, .receivers = resolved.receivers};
  schedule_end(fault, struck, handle);
  record(core::Kind::fault, fault, struck);
  ++injections_;
  if (!destroys_state(*action) || damage(std::get<DiskFault>(*action), resolved.members)) ++progress.injections;
  if (!has_effect(*action, effect::kUse | effect::kSignal)) return stop_or_start(*action, resolved.members);
  for (const Member member : resolved.members) machines_.operate(member, fault);
}

// False: none of them has a file that fits.
bool FaultInjector::damage(const DiskFault& fault, const Members& members) {
  const bool of_file = has_effect(fault, effect::kOneFile);
  bool struck = !of_file;
  for (const Member member : members)
    if (of_file)
      struck |= machines_.damage_file(member, fault);
    else
      machines_.damage_disk(member, fault.what);
  return struck;
}

void FaultInjector::schedule_end(std::uint32_t fault, const core::Details& struck,
                                 std::optional<std::uint32_t> handle) {
  const std::optional<Duration> lasts = scenario_.faults[fault].lasts;
  if (!lasts) return;
  Temporary temporary{.fault = fault, .injection = injections_, .victims = {}, .handle = handle, .struck = struck};
  for (const Member member : struck.nodes) temporary.victims.push_back({member, machines_.incarnation(member)});
  timeline_.push({timeline_.now() + *lasts, Due::Kind::heal, 0, 0, static_cast<std::uint32_t>(temporary_.size())});
  temporary_.push_back(std::move(temporary));
  last_end_ = std::max(last_end_, timeline_.now() + *lasts);
}

// Changes links, clocks and disks. Returns a handle by which the change can be undone.
std::optional<std::uint32_t> FaultInjector::begin(std::uint32_t fault, const Action& action, ResolvedFault& resolved) {
  if (has_effect(action, effect::kHeal)) heal_all(resolved.members);
  if (has_effect(action, effect::kCalm)) calm(resolved.members);
  if (has_effect(action, effect::kOnMachine)) {
    const ActiveFaults::Handle handle = active_faults_.begin(fault, resolved.members);
    update_machines(resolved.members);
    return handle;
  }
  if (resolved.links.empty()) return std::nullopt;
  using Kind = LinkChange::Kind;
  const bool patches = has_effect(action, effect::kDegradeLinks);
  return change_links({.kind = patches ? Kind::patch : Kind::close,
                       .number = fault,
                       .links = std::move(resolved.links),
                       .members = {}});
}

void FaultInjector::end(const Action& action, std::uint32_t handle, const Members& members) {
  if (!has_effect(action, effect::kOnMachine)) {
    change_links({.kind = LinkChange::Kind::lift, .number = handle, .links = {}, .members = {}});
    return;
  }
  active_faults_.end(handle);
  update_machines(members);
}

Network::Handle FaultInjector::change_links(const LinkChange& change) {
  clients_.change_links(change);
  return machines_.change_links(change);
}

// Sets the machines to the state that the active faults amount to.
void FaultInjector::update_machines(const Members& members) {
  for (const Member member : members) {
    machines_.set_condition(member, {active_faults_.drift_ppm(member), active_faults_.wall_clock_ahead(member),
                                     active_faults_.disk(member), active_faults_.lies(member)});
  }
}

void FaultInjector::heal_all(const Members& everybody) {
  change_links({.kind = LinkChange::Kind::lift_all, .number = 0, .links = {}, .members = {}});
  active_faults_.end_all();
  update_machines(everybody);
  for (Temporary& temporary : temporary_) temporary.healed = true;
}

void FaultInjector::calm(const Members& members) {
  change_links({.kind = LinkChange::Kind::lift_among, .number = 0, .links = {}, .members = members});
  active_faults_.end_at(members);
  update_machines(members);
  calm_ = true;
}

void FaultInjector::stop_or_start(const Action& action, const Members& members) {
  for (const Member member : members) {
    if (has_effect(action, effect::kStop))
      has_effect(action, effect::kLoseWrites) ? machines_.power_off(member) : machines_.crash(member);
    if (has_effect(action, effect::kStart)) machines_.restart(member);
    if (has_effect(action, effect::kPause)) machines_.pause(member);
    if (has_effect(action, effect::kRemove)) machines_.remove(member);
  }
  if (has_effect(action, effect::kHeal)) revive(members, false);
  if (has_effect(action, effect::kCalm)) revive(members, true);
}

// Resumes paused nodes and, if asked to, restarts crashed ones. A member that has left the group, or has not joined
// yet, is down but not crashed.
void FaultInjector::revive(const Members& members, bool crashed_too) {
  for (const Member member : members) {
    if (crashed_too) machines_.kill_if_terminating(member);
    const ProcessState state = machines_.state(member);
    if (state == ProcessState::paused) machines_.resume(member);
    if (state == ProcessState::down && crashed_too && machines_.present(member)) machines_.restart(member);
  }
}

// `heal: all` has ended every fault but crashes, so a crashed node still restarts here.
void FaultInjector::on_expired(const Due& due) {
  if (calm_) return;
  const Temporary temporary = std::move(temporary_[due.arg]);
  const Action& action = scenario_.faults[temporary.fault].action;
  const bool rolling = has_effect(action, effect::kStopInTurn);
  const bool crash = rolling || has_effect(action, effect::kStop);
  if (temporary.healed && !crash) return;
  if (temporary.handle) end(action, *temporary.handle, temporary.struck.nodes);
  if (decisions_ != nullptr) decisions_->heals.push_back(temporary.injection);
  record(core::Kind::heal, temporary.fault, temporary.struck);
  for (const Victim victim : temporary.victims) {
    if (machines_.incarnation(victim.member) != victim.incarnation) continue;
    if (crash) machines_.kill_if_terminating(victim.member);
    const ProcessState state = machines_.state(victim.member);
    if (crash && state == ProcessState::down) machines_.restart(victim.member);
    if (has_effect(action, effect::kPause) && state == ProcessState::paused) machines_.resume(victim.member);
  }
  if (rolling) await(temporary.fault, temporary.victims.front().member);
}

void FaultInjector::record(core::Kind kind, std::uint32_t fault, core::Details details) {
  details.text = name_of(scenario_.faults[fault].action);
  details.closed = network_.closed();
  core::Record record;
  record.kind = kind;
  record.number = fault;
  record.more = &details;
  records_.on(record);
}

bool FaultInjector::end_within(Duration time) const {
  return !calm_ && last_end_ > timeline_.now() && last_end_ - timeline_.now() <= time;
}

std::vector<std::string> FaultInjector::problems(const Recorder& recorder) const {
  std::vector<std::string> problems;
  for (std::size_t i = 0; i < progress_.size(); ++i) {
    if (progress_[i].cancelled) continue;
    if (progress_[i].injections > 0) {
      const std::optional<RollingRestartCourse>& rolling = progress_[i].rolling;
      if (rolling && !rolling->left().empty())
        problems.push_back(describe_unfinished(scenario_, scenario_.faults[i], rolling->left()));
      if (const std::string why = recorder.why_type_missed(i); !why.empty())
        problems.push_back(place_and_name(scenario_, scenario_.faults[i]) + why);
      continue;
    }
    const MissedFault why{.triggered = progress_[i].triggered,
                          .attempts = progress_[i].attempts,
                          .records = recorder.count_for(static_cast<std::uint32_t>(i))};
    problems.push_back(describe(scenario_, scenario_.faults[i], why));
  }
  return problems;
}

}  // namespace sim
