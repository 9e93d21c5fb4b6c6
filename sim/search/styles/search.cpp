#include "sim/search/styles/search.hpp"

#include <algorithm>

#include "core/group/settings.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/request_rates.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/search/random/swarm_parts.hpp"
#include "sim/search/shrinking/failure.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"
#include "sim/search/styles/draft.hpp"
#include "sim/search/styles/last_writes.hpp"
#include "sim/search/styles/lasting_faults.hpp"
#include "sim/search/styles/link_troubles.hpp"
#include "sim/search/styles/troubles.hpp"

namespace sim {
namespace {

// What a style needs of the search.
using Need = unsigned;
constexpr Need kFile = 1, kCuts = 2, kBadLinks = 4, kStops = 8, kMessages = 16, kFirstStart = 32, kRandomLoad = 64,
               kAnswers = 128, kLines = 256, kCalls = 512, kDiskErrors = 1024, kDamage = 2048, kOperator = 4096,
               kStalls = 8192, kTimedFaults = 16384, kAbsences = 32768, kLeaders = 65536, kCheapRuns = 131072,
               kLaterSaves = 262144, kMinorities = 524288, kHangs = 1048576;

struct Style {
  const char* name;
  void (*draw)(Draft&);
  unsigned needs;
  int for_programs, for_servers;  // runs in each round; the cheaper a style, the more
  bool three_nodes = false;       // if their number is free
};

constexpr std::array kStyles{
    Style{"chain", draw_chain, kTimedFaults, 6, 3},
    Style{"answers", draw_stops_at_answers, kStops | kAnswers, 2, 2},
    Style{"calls", draw_stops_at_calls, kStops | kCalls, 2, 4},
    Style{"variation", draw_variation, kFile, 4, 1},
    Style{"rotation", draw_rotation, kCuts | kBadLinks | kMessages, 4, 1, true},
    Style{"bridge", draw_bridge, kCuts | kBadLinks | kMessages, 8, 1, true},
    Style{"race", draw_race, kBadLinks | kMessages, 6, 1, true},
    Style{"chase", draw_chase, kCuts | kMessages, 4, 1},
    Style{"pursuit", draw_pursuit, kCuts | kBadLinks | kMessages, 2, 1, true},
    Style{"messages", draw_stops_at_messages, kStops | kMessages, 4, 1},
    Style{"lines", draw_faults_at_lines, kLines | kTimedFaults, 2, 2},
    Style{"pauses", draw_pauses, kStalls, 2, 2},
    Style{"disk errors", draw_disk_errors, kDiskErrors | kCalls, 8, 8},
    Style{"damage", draw_damage, kDamage, 8, 16},
    Style{"operations", draw_operations, kOperator, 0, 8},
    Style{"start", draw_first_start, kFirstStart, 4, 3},
    Style{"overlaps", draw_overlaps, kTimedFaults, 3, 3},
    Style{"absence", draw_absence, kAbsences, 1, 1, true},
    Style{"flood", draw_flood, kAbsences | kMessages | kRandomLoad, 1, 1, true},
    Style{"succession", draw_succession, kCuts | kMessages | kLeaders | kRandomLoad, 10, 1},
    Style{"saves", draw_faults_in_saves, kLaterSaves, 16, 0},
    Style{"shifts", draw_shifts, kLaterSaves | kHangs | kMinorities, 12, 0, true},
    Style{"stale saves", draw_stale_saves, kLaterSaves | kHangs | kMinorities | kLeaders, 24, 0, true},
    Style{"short", draw_short_run, kBadLinks | kMessages | kCheapRuns, 60, 0}};

unsigned needs_met(const ProgramSearch& search) {
  const Scenario& given = search.given;
  const Probe& probe = search.probe;
  const auto allows = [&](FaultEffects any) {
    return std::ranges::any_of(kinds_with(search.kinds, any),
                               [&](FaultKind kind) { return can_have_effect(kind, search); });
  };
  const bool has_timed_faults = allows(effect::kCloseLinks | effect::kDegradeLinks | effect::kPause | effect::kClock |
                                       effect::kStop | effect::kDelaySyncs);
  const bool may_fail_start = given.servers && given.servers->restart_after && allows(effect::kFailWrites);
  const bool talk = !probe.messages.empty();
  const std::map<Need, bool> facts{
      {kFile, !given.file.empty()},
      {kCuts, search.kinds.contains(FaultKind::partition)},
      {kBadLinks, search.kinds.contains(FaultKind::link)},
      {kStops, gentlest_stop(search.kinds).has_value()},
      {kStalls, allows(effect::kDelaySyncs) || (allows(effect::kPause) && talk && !probe.answers.empty())},
      {kTimedFaults, has_timed_faults},
      {kMessages, talk},
      {kCheapRuns, !node_traits(given).make_calls},
      {kLaterSaves, given.test->saves_later && allows(effect::kDelaySyncs)},
      {kMinorities, search.kinds.contains(FaultKind::partition) && given.group.size() > 2},
      {kHangs, search.kinds.contains(FaultKind::hang)},
      {kLeaders, observes_leaders(given)},
      {kFirstStart, may_disturb_first_start(search) && (has_timed_faults || may_fail_start)},
      {kRandomLoad, has_clients(given) && given.events.empty()},
      {kAbsences, allows(effect::kCloseLinks | effect::kPause | effect::kStop | effect::kDelaySyncs)},
      {kAnswers, !probe.answers.empty()},
      {kLines, !probe.lines.empty()},
      {kCalls, !probe.calls.empty()},
      {kDiskErrors, allows(effect::kFailWrites)},
      {kDamage, allows(effect::kDamage)},
      {kOperator, any_fault(given, effect::kUse | effect::kRemove)}};
  unsigned met = 0;
  for (const auto& [need, holds] : facts) met |= holds ? need : 0U;
  return met;
}

// Each style comes once before any comes again, and then at even distances.
std::vector<const Style*> round_of(const ProgramSearch& search) {
  constexpr int kPlaces = 1'000;
  const unsigned met = needs_met(search);
  std::multimap<int, const Style*> places;
  for (const Style& style : kStyles) {
    const int runs = search.given.servers ? style.for_servers : style.for_programs;
    for (int run = 0; run < runs && (style.needs & ~met) == 0; ++run) places.emplace(kPlaces * run / runs, &style);
  }
  std::vector<const Style*> round;
  round.reserve(places.size());
  for (const auto& [place, style] : places) round.push_back(style);
  if (round.empty()) round.push_back(kStyles.data());
  return round;
}

// What a seed draws; see Draft.
struct Turn {
  const Style* style;
  std::uint64_t number;
  bool is_largest = false;
};

Turn turn_in_round(const std::vector<const Style*>& round, std::uint64_t seed) {
  const auto place = round.begin() + static_cast<std::ptrdiff_t>((seed - 1) % round.size());
  const auto in_each_round = static_cast<std::uint64_t>(std::ranges::count(round, *place));
  const auto in_this_round = static_cast<std::uint64_t>(std::count(round.begin(), place, *place));
  return {*place, ((seed - 1) / round.size() * in_each_round) + in_this_round};
}

// Runs of servers are too slow to wait until absences and floods have grown. So fixed seeds have the largest ones,
// after the cheap runs that find most bugs.
Turn turn_of(const ProgramSearch& search, std::uint64_t seed) {
  constexpr std::uint64_t kPeriod = 97;  // a prime above the length of any round, so that all styles give way alike
  constexpr std::array kLargest{std::pair{31U, &draw_absence}, std::pair{32U, &draw_flood}};
  const std::vector<const Style*> round = round_of(search);
  for (const auto& [first_seed, draw] : kLargest) {
    const auto style = std::ranges::find(round, draw, &Style::draw);
    if (search.given.servers && seed % kPeriod == first_seed && style != round.end())
      return {.style = *style, .number = seed / kPeriod, .is_largest = true};
  }
  return turn_in_round(round, seed);
}

// Any probe can err, so some runs have another scale.
void begin_draft(Draft& draft, const Style& style) {
  constexpr std::array<std::size_t, 12> kSizes{2, 3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 5};
  Random& random = draft.random;
  Scenario& out = draft.out;
  std::erase_if(out.faults, [](const Fault& fault) { return !is_use(fault.action); });
  out.messages.clear();
  out.test->stop_writes.reset();
  if (draft.search.any_size) out.group.members = numbered_from_zero(style.three_nodes ? 3 : random.pick(kSizes));
  if (random.one_in(out.servers ? 4 : 10)) draft.timeout = random.one_in(3) ? draft.timeout / 2 : draft.timeout * 2;
  draft.begin = out.servers ? std::max(draft.search.probe.serves_by, Duration::s(1)) + Duration::s(1)
                            : out.test->start + Duration::ms(200);
  if (out.file.empty()) {
    out.network.loss_ppm = 0;
    out.test->interval = Duration::ms(draft.timeout.ns / 1'000'000 / random.pick(std::array{4, 8, 12}));
  }
  if (!out.servers)  // some wait in vain, and the load must go on
    out.test->concurrency = std::max(out.test->concurrency, static_cast<std::uint32_t>(draft.nodes()) * 4);
  if ((draft.allows(FaultKind::power_off) || out.test->saves_later) && !out.disk_latency && !random.one_in(4) &&
      out.group.storage == core::Storage::durable && may_sync(out))
    out.disk_latency = {Latency::Shape::uniform, Duration::ms(1), random.ms(2, 10)};
  if (draft.allows(FaultKind::torn_write) && random.one_in(2))
    draft.add(At{}, DiskFault{DiskFault::What::torn_write, everybody()});
  else if (draft.allows(FaultKind::power_off) && draft.allows(FaultKind::crash) && may_sync(out) && random.one_in(8))
    draft.add(At{}, DiskFault{DiskFault::What::lose_unsynced, everybody()});
}

// Final reads and the loads of the file need time at the end. The overtime gives it to all else.
void end_draft(Draft& draft) {
  const Scenario& given = draft.search.given;
  Scenario& out = draft.out;
  std::erase_if(out.faults, [&](const Fault& fault) {
    const auto* at = std::get_if<At>(&fault.trigger);
    return at != nullptr && at->at > draft.until && !is_use(fault.action);
  });
  const Duration recovery = draft.random.span(draft.timeout * 26 / 10, draft.timeout * 3);
  out.test->stop = end_faults(draft, recovery) + recovery;
  const bool judged_at_end = reads_at_end(out.test->test) || draft.has_fixed_load();
  const Duration rest = given.file.empty() ? out.expect.settle : given.duration - given.test->stop;
  out.duration = out.test->stop + (judged_at_end ? rest : Duration::s(1));
  for (auto& [kind, most, type] : out.expect.at_most)
    most *= static_cast<std::uint64_t>(std::max<std::int64_t>(1, busy_time(out).ns / busy_time(given).ns));
  if (!has_clients(out) || !out.events.empty()) return;
  TestLoad& test = *out.test;
  draw_races(draft.random, test);
  if (test.concurrency == 0 && test.burst > 1)
    test.concurrency = test.burst * static_cast<std::uint32_t>(draft.nodes());
  if (out.servers && test.rate_at.empty() && !draft.has_fixed_load() && !draft.random.one_in(8)) thin_load(draft);
}

// One fault of a link seldom meets the message whose copy does harm. TCP would hide the copies.
void add_duplicates(Draft& draft) {
  if (!draft.allows(FaultKind::duplicate) || node_traits(draft.out).use_sockets || draft.random.one_in(2)) return;
  LinkPatch copies;
  copies.duplicate_ppm = 50'000 + draft.random.ppm(450'000);
  draft.add(At{}, LinkFault{everybody(), everybody(), copies});
}

}  // namespace

std::vector<core::MemberInfo> numbered_from_zero(std::size_t count) {
  std::vector<core::MemberInfo> members = plain_members(count);
  for (std::size_t i = 0; i < count; ++i) members[i].name = "n" + std::to_string(i);
  return members;
}

bool can_have_effect(FaultKind kind, const ProgramSearch& search) {
  if (lacks_files_for(type_of(kind), search.given)) return false;
  if (type_of(kind).has(effect::kDelaySyncs)) return search.given.test->saves_later || search.probe.saw_syncs();
  return search.given.group.size() > 1 || !type_of(kind).has(effect::kCloseLinks | effect::kDegradeLinks);
}

bool can_strike(FaultKind kind, const ProgramSearch& search) {
  using enum FaultKind;
  if (kind == torn_write || kind == corrupt || kind == rollback) return false;
  if (kind == remove) return any_fault(search.given, effect::kRemove);
  const bool makes_no_call = search.probe.calls.empty() && search.probe.start_calls.empty();
  return can_have_effect(kind, search) && !(type_of(kind).has(effect::kFailWrites) && makes_no_call);
}

Duration busy_time(const Scenario& scenario) {
  return std::max(scenario.duration, scenario.test->interval * expected_requests(*scenario.test));
}

std::string styles_of(const ProgramSearch& search) {
  const std::vector<const Style*> round = round_of(search);
  std::string names;
  for (const Style& style : kStyles)
    if (std::ranges::count(round, &style) > 0) names.append(names.empty() ? "" : ", ").append(style.name);
  return names;
}

Scenario draw_run(const ProgramSearch& search, std::uint64_t seed) {
  constexpr std::uint64_t kPrograms = 5;  // the stream's key
  constexpr std::uint64_t kSeedsWithSameStarts = 16;
  const Turn turn = turn_of(search, seed);
  const Style& style = *turn.style;
  Draft draft{search, Random{core::Rng::stream(seed, core::Purpose::fault, {kPrograms})},
              with_general_expectations(search.given), turn.number, turn.is_largest};
  Scenario& out = draft.out;
  out.seed = seed;
  begin_draft(draft, style);
  style.draw(draft);
  if (draft.until > Duration{}) {  // else it has the times of the file
    add_duplicates(draft);
    slow_down_saves(draft);
    hold_clocks_at_bounds(draft);
    end_draft(draft);
  }
  keep_allowed_link_troubles(draft);
  end_some_writes_early(out, search.probe.serves_by);
  out.name = (out.file.empty() ? out.test->test : search.given.name) + "-" + std::to_string(seed);
  out.description = std::string{"Drawn in the style "} + style.name + ".";
  if (std::ranges::count(out.expect.tolerated, kMissedFault) == 0) out.expect.tolerated.emplace_back(kMissedFault);
  const bool can_share = out.servers ? has_setup(*out.servers) : node_traits(out).make_calls;
  if (can_share && !out.test->no_program_seed) out.test->program_seed = 1 + (seed / kSeedsWithSameStarts);
  if (!simulates_files(out)) out.disk_latency.reset();
  core::seal(out.group);
  return out;
}

Scenario strike_at(const ProgramSearch& search, Scenario scenario, const RecordPlace& place, std::uint64_t seed) {
  constexpr std::uint64_t kStrike = 12;  // the stream's key
  const Duration half_left = std::max(Duration::ms(1), (time_of_calm(scenario) - (place.at - core::Instant{})) / 2);
  const std::size_t before = scenario.faults.size();
  Draft draft{search, Random{core::Rng::stream(seed, core::Purpose::fault, {kStrike})}, std::move(scenario)};
  strike(draft, {.kind = place.kind, .nth = place.nth, .plus = {}, .type = place.type});
  if (draft.out.faults.size() > before)
    draft.out.faults.back().lasts = std::min(draft.out.faults.back().lasts.value_or(half_left), half_left);
  return draft.out;
}

}  // namespace sim
