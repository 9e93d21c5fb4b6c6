#include "tools/live/replay/rebuild_scenario.hpp"

#include <algorithm>
#include <map>

#include "core/group/names.hpp"
#include "sim/scenario/settle.hpp"
#include "tools/live/replay/by_time.hpp"
#include "tools/live/replay/fit_message_fates.hpp"

namespace tools {
namespace {

using core::Duration;
using core::Instant;
using core::Member;

sim::Target only(Member member) {
  return {{.member = member}};
}

Duration since_start(Instant at) {
  return at - Instant{};
}

// Why the simulator cannot start the group as it was started; "": it can.
std::string obstacle(const std::vector<RecordedRun>& runs, const RecordedGroup& group) {
  const core::Config& config = group.config();
  for (const RecordedRun& run : runs)
    if (run.initial_state.group != runs.front().initial_state.group)
      return run.file + " is of the group '" + run.initial_state.group + "', the others are of '" +
             runs.front().initial_state.group + "'; keep the recordings of each group in a folder of its own";
  for (Member member = 0; member < config.size(); ++member) {
    const auto& of_one = group.runs()[member];
    for (std::size_t i = 1; i < of_one.size(); ++i)
      if (of_one[i].recorded->initial_state.incarnation <= of_one[i - 1].recorded->initial_state.incarnation)
        return of_one[i].recorded->file + " is of a later group than " + of_one[i - 1].recorded->file +
               ", though it has the same name; keep the recordings of each group in a folder of its own";
    if (of_one.empty() && config.members[member].founder)
      return "there is no recording of " + config.members[member].name;
    if (!of_one.empty() && !of_one.front().recorded->fresh)
      return config.members[member].name +
             " began with what an earlier run had left, and only that run's recordings tell what";
  }
  return {};
}

void describe(const std::vector<RecordedRun>& runs, sim::Scenario& scenario) {
  scenario.file.clear();
  scenario.group = runs.front().initial_state.config;
  for (const RecordedRun& run : runs)
    if (const core::Config& own = run.initial_state.config;
        own.digest != scenario.group.digest && own.synonym != scenario.group.digest)
      scenario.own_settings[run.initial_state.self] = own;
  scenario.workload.clear();
  scenario.transport = sim::TransportModel::messages;  // `live` has played the links so
  if (scenario.group.apps.of<core::CityPlan>().lights.intersections > 0 && !scenario.lights) scenario.lights.emplace();
  if (!scenario.dispatch) scenario.group.apps.of<core::CityPlan>().dispatch = {};
  if (!scenario.name.empty()) return;
  scenario.name = runs.front().initial_state.group;
  scenario.expect.settle = sim::default_settle(scenario.group.timing);
}

// If a recording ends too early, the scenario ends there, and expects nothing but the invariants.
void set_duration(const RecordedGroup& group, bool as_run, RebuiltScenario& out) {
  const bool short_of_it = std::any_of(group.runs().begin(), group.runs().end(), [](const auto& of_one) {
    return std::any_of(of_one.begin(), of_one.end(),
                       [](const NodeRun& node_run) { return node_run.end == RunEnd::unknown; });
  });
  if (as_run && !short_of_it) return;
  if (!as_run || since_start(group.end()) < out.scenario.duration) out.scenario.duration = since_start(group.end());
  if (!short_of_it) return;
  const Duration settle = out.scenario.expect.settle;
  out.scenario.expect = {};
  out.scenario.expect.settle = settle;
  out.notes.push_back("a recording ends before its process did; the scenario ends there");
}

void add(std::vector<sim::Fault>& faults, Instant at, sim::Action action) {
  faults.push_back({.trigger = sim::At{since_start(at)}, .action = std::move(action), .lasts = std::nullopt});
}

// A process counts as killed just after its last recorded input, and as restarted at its first.
std::vector<sim::Fault> faults_of(const RecordedGroup& group, const RecordedFaults* recorded, Duration duration) {
  std::vector<sim::Fault> faults;
  if (recorded != nullptr) faults = recorded->faults;
  for (Member member = 0; member < group.runs().size(); ++member) {
    const auto& runs = group.runs()[member];
    for (std::size_t i = 0; i < runs.size(); ++i) {
      if (runs[i].end != RunEnd::killed) continue;
      const Instant killed = group.ended(runs[i]) + Duration{1};
      add(faults, killed, sim::Crash{.who = only(member), .power_off = runs[i].powered_off});
      if (i + 1 == runs.size()) continue;
      const bool durable = group.config().storage == core::Storage::durable;
      using Disk = sim::DiskFault;
      if (durable && runs[i + 1].recorded->forgot)
        add(faults, killed, Disk{.what = Disk::What::corrupt, .who = only(member)});
      add(faults, group.begun(runs[i + 1]), sim::Restart{only(member)});
    }
  }
  const auto time = [](const sim::Fault& fault) { return std::get<sim::At>(fault.trigger).at; };
  sort_by_time(faults, time);
  std::erase_if(faults, [&](const sim::Fault& fault) { return time(fault) > duration; });
  return faults;
}

std::vector<sim::PlannedEvent> events_of(const RecordedGroup& group, Duration duration) {
  std::vector<std::tuple<Duration, Member, const RecordedRun::Submitted*>> all;
  for (Member member = 0; member < group.runs().size(); ++member)
    for (const NodeRun& node_run : group.runs()[member])
      for (const RecordedRun::Submitted& one : node_run.recorded->submitted)
        if (const Duration at = since_start(group.since_start(one.at)); at <= duration && !one.of_city)
          all.emplace_back(at, member, &one);
  sort_by_time(all, [](const auto& one) { return std::get<0>(one); });
  std::vector<sim::PlannedEvent> events;
  std::map<core::EventId, std::uint32_t> places;
  for (const auto& [at, from, one] : all) {
    sim::PlannedEvent event{.name = "e" + std::to_string(events.size() + 1),
                            .from = from,
                            .at = at,
                            .after = {},
                            .size = static_cast<std::uint32_t>(one->size)};
    for (const core::EventId cause : one->depends_on)
      if (const auto place = places.find(cause); place != places.end()) event.after.push_back(place->second);
    std::sort(event.after.begin(), event.after.end());
    if (one->id.number != 0) places[one->id] = static_cast<std::uint32_t>(events.size());
    events.push_back(std::move(event));
  }
  return events;
}

// A member that is no founder joins when it starts, or at the end if it never started. One that has left may join
// again.
std::vector<sim::MembershipChange> membership_of(const RecordedGroup& group, Duration duration) {
  using enum sim::MembershipChange::Kind;
  std::vector<sim::MembershipChange> changes;
  const auto change = [&](sim::MembershipChange::Kind kind, Member member, Instant at) {
    changes.push_back({kind, only(member), std::min(since_start(at), duration)});
  };
  for (Member member = 0; member < group.runs().size(); ++member) {
    const auto& runs = group.runs()[member];
    bool joins = !group.config().members[member].founder;
    if (joins && runs.empty()) change(join, member, Instant{} + duration);
    for (const NodeRun& node_run : runs) {
      if (joins) change(join, member, group.begun(node_run));
      if (!node_run.recorded->leaves.empty())
        change(leave, member, group.since_start(node_run.recorded->leaves.front()));
      joins = node_run.end == RunEnd::left;
    }
  }
  sort_by_time(changes, [](const sim::MembershipChange& one) { return one.at; });
  return changes;
}

// A member is what it was in its first process.
void add_standbys(const RecordedGroup& group, RebuiltScenario& out) {
  const auto is_standby = [](const NodeRun& run) {
    return run.recorded->initial_state.placement == core::PlacementPolicy::standby;
  };
  for (Member member = 0; member < group.runs().size(); ++member) {
    const auto& runs = group.runs()[member];
    if (std::ranges::none_of(runs, is_standby)) continue;
    core::MemberInfo& info = out.scenario.group.members[member];
    info.standby = is_standby(runs.front());
    if (!std::ranges::all_of(runs, is_standby))
      out.notes.push_back(info.name + " was on standby for only a part of the time; a scenario cannot express that");
  }
  for (auto& [member, own] : out.scenario.own_settings)
    own.members[member].standby = out.scenario.group.members[member].standby;
}

// Reports of lamps, cars and ambulances are not in the scenario: the simulator has its own clients.
void note_city(const core::CityPlan& plan, const sim::Scenario& scenario, std::vector<std::string>& notes) {
  if (scenario.lights) notes.emplace_back("the simulator plays its own lamps, and cars that wait at them");
  if (scenario.dispatch) notes.emplace_back("the simulator plays its own cars, ambulances and hospitals");
  if (plan.dispatch.on && !scenario.dispatch)
    notes.emplace_back("emergency dispatch is left out: recordings of nodes do not contain its clients");
}

// The live node had the random numbers that the simulator gives it.
bool same_random_numbers(const RecordedRun& run, std::uint64_t seed) {
  using core::Rng, core::Purpose;
  const auto& initial_state = run.initial_state;
  return initial_state.rng == (initial_state.incarnation == 1
                                   ? Rng::stream(seed, Purpose::node, {initial_state.self})
                                   : Rng::stream(seed, Purpose::node, {initial_state.self, initial_state.incarnation}));
}

}  // namespace

RebuiltScenario rebuild_scenario(const std::vector<RecordedRun>& runs, const sim::Scenario* original,
                                 const RecordedFaults* faults) {
  const RecordedGroup group(runs, faults);
  RebuiltScenario out;
  out.impossible = obstacle(runs, group);
  if (!out.impossible.empty()) return out;
  sim::Scenario& scenario = out.scenario;
  if (original != nullptr) scenario = *original;
  describe(runs, scenario);
  set_duration(group, original != nullptr, out);
  scenario.faults = faults_of(group, faults, scenario.duration);
  scenario.events = events_of(group, scenario.duration);
  scenario.membership = membership_of(group, scenario.duration);
  note_city(runs.front().initial_state.config.apps.of<core::CityPlan>(), scenario, out.notes);
  add_standbys(group, out);
  out.has_messages = std::ranges::all_of(runs, [](const RecordedRun& run) { return run.replayed.compared; });
  if (!out.has_messages) {
    if (original == nullptr) scenario.network.loss_ppm = 0;
    out.notes.emplace_back(
        "the protocol has changed: the scenario has the recorded events and faults, not the fate of each message");
    return out;
  }
  scenario.links.clear();
  const MessageDeliveries messages = message_deliveries_of(group, Instant{} + scenario.duration);
  scenario.network = {.latency = {sim::Latency::Shape::fixed, messages.usual, {}}, .loss_ppm = 0};
  fit_message_fates(scenario, messages, summary_of(runs));
  if (messages.unexplained > 0)
    out.notes.push_back(std::to_string(messages.unexplained) +
                        " connections between running nodes broke or were refused; a scenario cannot express that");
  const auto has_same_numbers = [&](const RecordedRun& run) { return same_random_numbers(run, scenario.seed); };
  if (!std::all_of(runs.begin(), runs.end(), has_same_numbers))
    out.notes.push_back("the random waits before elections differ from the live ones");
  return out;
}

}  // namespace tools
