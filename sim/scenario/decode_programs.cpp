// program, and `test` in an item of the workload: the nodes are programs of others. Much of what other scenarios say
// means nothing then. It is refused with what to say instead.
#include <algorithm>
#include <array>

#include "core/group/names.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/format_test.hpp"
#include "sim/scenario/key_reader.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/load_end.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/program_leaders.hpp"
#include "sim/scenario/program_names.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/start_date.hpp"
#include "sim/scenario/test_scenario.hpp"

namespace sim {
namespace {

struct Refused {
  std::string_view key, why;
};
constexpr std::string_view kOnlyTest = "programs get nothing but the requests of their test; leave this item out";
constexpr std::string_view kNoLeader =
    "which program leads, if any, is not known here; add `observe: {leader: PATTERN}`";
constexpr std::string_view kNoEvents = "programs deliver no events; the rules of the test say what must hold";

void refuse(const yaml::Node& map, const auto& keys, Problems& problems) {
  for (std::size_t i = 0; i < map.keys.size(); ++i)
    for (const Refused& refused : keys)
      if (map.keys[i].text == refused.key)
        problems.add(map.keys[i], std::string{refused.key} + ": " + std::string{refused.why});
}

void check_loads(const yaml::Node& root, Problems& problems) {
  constexpr std::string_view no_group = "programs are no members of a group; use crash and restart";
  constexpr std::array refused{Refused{"submit", kOnlyTest},   Refused{"event", kOnlyTest},
                               Refused{"dispatch", kOnlyTest}, Refused{"lights", kOnlyTest},
                               Refused{"join", no_group},      Refused{"leave", no_group}};
  for (const yaml::Node& item : value_in(root, "workload").items) refuse(item, refused, problems);
}

void check_requests(Context& context) {
  const Duration stop = context.scenario.test->stop;
  for (std::size_t i = 0; i < context.scenario.events.size(); ++i) {
    const PlannedEvent& event = context.scenario.events[i];
    if (event.at >= stop && !event.request.empty())
      context.problems.add(value_in(*context.items.events[i], "at"),
                           "at: the clients stop at " + show(stop) + "; ask earlier, or give the test a later `stop`");
    if (event.role == AskedRole::leader && !may_tell_leaders(context.scenario))
      context.problems.add(value_in(*context.items.events[i], "to"), "to: " + std::string{kNoLeader});
  }
}

void check_expect(const yaml::Node& root, const Scenario& scenario, Problems& problems) {
  const yaml::Node& expect = value_in(root, "expect");
  if (&expect == &root) return;
  const std::string_view no_leader =
      scenario.servers ? "which server leads is not known; add `observe: {leader: PATTERN}`" : kNoLeader;
  const std::string_view no_events =
      scenario.servers ? "what servers deliver is not known; add `observe: {deliver: PATTERN}`" : kNoEvents;
  std::vector<Refused> refused{{"acked_within", kNoEvents}, {"completed", kNoEvents}, {"order", kNoEvents}};
  if (!may_tell_suspicions(scenario))
    for (const char* key : {"suspected_within", "false_suspicions"})
      refused.push_back({key, "whom the nodes suspect is not known; add `observe: {suspect: PATTERN}`"});
  if (!may_tell_leaders(scenario))
    for (const char* key : {"final_leader", "leader_at", "leader_within", "leader_changes", "two_leaders_at_most"})
      refused.push_back({key, no_leader});
  if (observes_leaders(scenario) && !knows_ends_of_terms(scenario))
    refused.push_back({"two_leaders_at_most", "when a leader steps down is not known; add `follower` to `observe`"});
  if (!judges_order(*scenario.test) && !observes_deliveries(scenario)) refused.push_back({"delivered", no_events});
  refuse(expect, refused, problems);
  if (const yaml::Node& list = value_in(expect, "invariants"); &list != &expect && list.list())
    problems.add(list,
                 "invariants: programs are judged by all rules of their test; leave this out, and name under "
                 "`violations` what a wrong program must violate");
}

// The scalar with this word anywhere in an item, but for keys whose values are no nodes.
const yaml::Node* find_word(const yaml::Node& node, std::string_view word) {
  constexpr std::array<std::string_view, 4> kFreeTexts{"when", "command", "prints", "line"};
  if (node.scalar()) return node.text == word ? &node : nullptr;
  for (std::size_t i = 0; i < node.items.size(); ++i) {
    if (node.map() && std::ranges::count(kFreeTexts, node.keys[i].text) > 0) continue;
    if (const yaml::Node* found = find_word(node.items[i], word)) return found;
  }
  return nullptr;
}

void check_fault(const Fault& fault, const yaml::Node& item, const Scenario& scenario, Problems& problems) {
  for (const char* word : {"leader", "followers", "follower"})
    if (const yaml::Node* found = find_word(item, word);
        found != nullptr && !may_tell_leaders(scenario) && !core::member_named(scenario.group, word))
      problems.add(*found, std::string{word} +
                               ": which program leads, if any, is not known here; name a node, or say "
                               "random, highest or minority, or add `observe: {leader: PATTERN}`");
  const FaultType& type = type_of(fault.action);
  const auto refuse_for = [&](std::string_view why) {
    problems.add(value_in(item, type.key), type.key + (": " + std::string{why}));
  };
  const bool of_group = type.played_by == PlayedBy::group_members;
  const bool lacks_signals =
      type.played_by == PlayedBy::servers_and_built_in_nodes && !scenario.servers && !names_built_in(*scenario.test);
  if (type.played_by == PlayedBy::built_in_nodes || (of_group && !scenario.servers) || lacks_signals)
    refuse_for(type.refusal);
  else if (of_group && scenario.servers->removal.empty())
    refuse_for("say which command removes a server from its group, with `removal`");
}

void check_stop_writes(const Fields& fields, const TestLoad& load, Problems& problems) {
  if (!load.stop_writes) return;
  if (!shows_losses_at_end(load))
    problems.add(fields.key("stop_writes"), "stop_writes: the test " + load.test + " has no final reads; use `stop`");
  else if (*load.stop_writes <= load.start)
    problems.add(fields.value("stop_writes"),
                 "stop_writes: " + show(*load.stop_writes) + " is not after start (" + show(load.start) + ")");
}

// Or "".
std::string taken_name_problem(std::string_view name) {
  if (!is_client_or_service(name)) return "";
  return quoted(name) + " is the name of a client or service of the test; choose another";
}

void check_names(const yaml::Node& root, Context& context) {
  for (const core::MemberInfo& member : context.scenario.group.members)
    if (const std::string problem = taken_name_problem(member.name); !problem.empty())
      context.problems.add(value_in(root, "nodes"), "nodes: " + problem);
}

void check_standbys(const yaml::Node& root, Problems& problems) {
  constexpr std::array refused{Refused{"standby", "only built-in nodes know this; tell the program by its arguments"}};
  for (const yaml::Node& node : value_in(root, "nodes").items) refuse(node, refused, problems);
}

}  // namespace

bool is_client_or_service(std::string_view name) {
  constexpr std::array<std::string_view, 5> services{"lin-kv", "seq-kv", "lww-kv", "lin-tso", "judge"};
  const bool client = name.size() > 1 && name[0] == 'c' && std::all_of(name.begin() + 1, name.end(), is_digit);
  return client || std::find(services.begin(), services.end(), name) != services.end();
}

std::string program_name_problem(std::string_view name) {
  const std::string problem = name_problem(name);
  return problem.empty() ? taken_name_problem(name) : problem;
}

bool runs_programs(const yaml::Node& root) {
  const std::vector<yaml::Node>& loads = value_in(root, "workload").items;
  return &value_in(root, "program") != &root || std::any_of(loads.begin(), loads.end(), [](const yaml::Node& item) {
    return &value_in(item, "test") != &item || &value_in(item, "request") != &item;
  });
}

void decode_program(const yaml::Node& node, Context& context) {
  const auto add = [&](const yaml::Node& command) {
    if (const std::string problem = placeholder_problem(command.text); context.scenario.servers && !problem.empty())
      context.problems.add(command, "program: " + problem);
    if (read(command, "program", parse_command, context.problems))
      context.scenario.test->program.push_back(command.text);
  };
  if (node.map() && context.scenario.servers) return;  // see decode_servers()
  if (!node.list()) return add(node);
  for (const yaml::Node& command : node.items) add(command);
  const std::size_t nodes = context.scenario.group.size();
  if (context.members_known && node.items.size() != nodes)
    context.problems.add(node, "program: " + std::to_string(node.items.size()) + " commands for " +
                                   std::to_string(nodes) + " nodes; give one for each, or a single one for all");
}

void KeyReader::read(std::string_view key, std::vector<RateChange>& out, format::RateTimes) const {
  const yaml::Node* map = fields_.find(key);
  if (map == nullptr) return;
  for (const auto& [at, value] : decode_timed_values(*map, std::string{key}, "rates, as in {5s: 200/s}", context_))
    if (const auto interval = sim::read(*value, key, parse_interval, context_.problems)) out.push_back({at, *interval});
}

void decode_test(Fields& fields, Context& context) {
  TestLoad load;
  load.stop = kNoStop;
  format::test_keys(load, KeyReader{fields, context});
  decode_stop(fields, load, context);
  check_stop_writes(fields, load, context.problems);
  if (load.chain > 1 && !judges_order(load))
    context.problems.add(fields.key("chain"), "chain: only the tests total-order and causal-order have causes");
  fields.finish();
  if (context.scenario.test)
    context.problems.add(fields.key("test"), "test: the workload has one already; write a file for each");
  context.scenario.test = std::move(load);
}

void add_test_without_clients(const yaml::Node* program, Context& context) {
  Scenario& scenario = context.scenario;
  if (scenario.test || !scenario.events.empty()) return;
  if ((program != nullptr) == (scenario.servers != nullptr)) return;  // built-in nodes, or an adapter
  const bool is_judged = scenario.observe.judges() || !scenario.expect.command.empty();
  if (program != nullptr && !is_judged &&
      !may_be_compiled_node((program->items.empty() ? *program : program->items.front()).text))
    return;
  scenario.test.emplace().test.clear();
  scenario.test->stop = scenario.duration - std::min(scenario.expect.settle, scenario.duration / 4);  // for `fuzz`
}

void decode_date(Fields& fields, Context& context) {
  std::string date;
  format::date_key(date, KeyReader{fields, context});
  if (date.empty()) return;
  if (!context.programs)
    context.problems.add(fields.key("date"), "date: this is for programs and servers; the built-in nodes know no date");
  else if (!parse_date(date))
    context.problems.add(fields.value("date"),
                         "date: " + sim::quoted(date) +
                             " is no date from 1970 to 2200; write it as 2027-01-01 or 2027-01-01T12:00:00, in UTC");
  if (context.scenario.test) context.scenario.test->date = date;
}

void decode_program_seed(Fields& fields, Context& context) {
  std::uint64_t seed = 0;
  format::program_seed_key(seed, KeyReader{fields, context});
  if (seed != 0 && !context.programs)
    context.problems.add(fields.key("program_seed"), "program_seed: this is for programs and servers; use `seed`");
  if (!context.scenario.test) return;
  context.scenario.test->program_seed = seed;
  context.scenario.test->no_program_seed = seed == 0 && fields.has("program_seed");
}

void decode_threads(const yaml::Node& node, Context& context) {
  ThreadSwitches threads;
  Fields fields(node, "threads", context.problems);
  format::thread_keys(threads, KeyReader{fields, context});
  fields.finish();
  if (threads.until && *threads.until <= threads.from)
    context.problems.add(fields.value("until"),
                         "until: " + show(*threads.until) + " is not after from (" + show(threads.from) + ")");
  if (!context.programs) fields.report("this is for programs and servers; the built-in nodes have no threads");
  if (context.scenario.test) context.scenario.test->threads = threads;
}

void check_availability(const yaml::Node& root, Context& context) {
  if (context.scenario.expect.available_within && !has_clients(context.scenario))
    context.problems.add(value_in(value_in(root, "expect"), "available_within"),
                         "available_within: this needs a `test` in the workload; for built-in nodes use acked_within");
}

void check_programs(const yaml::Node& root, Context& context) {
  Scenario& scenario = context.scenario;
  if (!scenario.test)
    return context.problems.add(value_in(root, "program"),
                                "program: there is no test; add one to the workload, as in {test: broadcast}" +
                                    std::string{scenario.servers ? "" : ", or rules under `observe`"});
  expect_what_test_implies(scenario);
  const yaml::Node& timing = value_in(root, "timing");
  scenario.test->bounds_drift = &timing != &root && &value_in(timing, "clock_drift_max") != &timing;
  for (const yaml::Node& item : value_in(root, "workload").items)
    if (&value_in(item, "test") != &item && &value_in(item, "stop") == &item && context.problems.none())
      scenario.test->stop = default_load_end(scenario).stop(scenario.test->start);
  check_loads(root, context.problems);
  check_requests(context);
  check_expect(root, scenario, context.problems);
  for (std::size_t i = 0; i < scenario.faults.size(); ++i)
    check_fault(scenario.faults[i], *context.items.faults[i], scenario, context.problems);
  if (has_clients(scenario) || !scenario.servers) check_names(root, context);
  check_standbys(root, context.problems);
}

}  // namespace sim
