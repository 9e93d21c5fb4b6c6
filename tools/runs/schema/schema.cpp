#include "tools/runs/schema/schema.hpp"

#include "sim/scenario/faults.hpp"
#include "sim/scenario/format_expect.hpp"
#include "sim/scenario/format_faults.hpp"
#include "sim/scenario/format_group.hpp"
#include "sim/scenario/format_messages.hpp"
#include "sim/scenario/format_network.hpp"
#include "sim/scenario/format_nodes.hpp"
#include "sim/scenario/format_servers.hpp"
#include "sim/scenario/format_test.hpp"
#include "sim/scenario/format_workload.hpp"
#include "sim/scenario/short_forms.hpp"
#include "tools/runs/schema/schema_forms.hpp"

namespace tools {
namespace {

namespace format = sim::format;

const Json kSomeDuration = schema_of(format::kDuration);
const Json kSomeName = schema_of(format::OneNode{});
const Json kSomeNodes = schema_of(format::Nodes{});

Json timing(const Text& about) {
  return map_of(format::timing_keys, core::Timing{}, about);
}

void add_server_setup(MapSchema& keys, const Text& scope) {
  const Json command = schema_of(format::Text{});
  const Json texts{{"type", "object"}, {"additionalProperties", {{"type", {"string", "number", "boolean"}}}}};
  keys.add("server", value("The command line of a server, or a list of them, " + scope +
                               ". Its sockets and its disk are simulated.",
                           {{"anyOf", {command, array_of(command)}}}, "redis-server"))
      .add("env", value("With server: environment variables " + scope + ".", texts, "{LOG_LEVEL: info}"))
      .add("files", value("With server: files that are written before the first start, " + scope + ".", texts,
                          "{my.conf: port 7000}"));
  format::kStartKeys(sim::ServerSetup{}, keys);
}

Json observe() {
  MapSchema state, keys;
  format::kExclusiveKeys(sim::Observe::Exclusive{}, state);
  format::kObserveKeys(sim::Observe{}, keys);
  keys.add("exclusive",
           value("States in which at most one node may be at a time, each with the patterns `from` and `until`.",
                 {{"type", "object"}, {"additionalProperties", state.schema("One state.")}},
                 "{green: {from: to GREEN, until: to RED}}"));
  return keys.schema("For programs and servers: regular expressions that turn lines of output into records.");
}

Json nodes() {
  constexpr format::Whole size = format::kGroupSize;
  MapSchema node;
  format::node_keys(core::MemberInfo{}, node);
  node.add("timing", timing("Other settings for this node alone, as if its file were wrong: the others refuse it."));
  add_server_setup(node, "for this node, in place of the common ones");
  Json one = node.schema("One node. A name alone stands for `{name: ...}`.");
  one["type"] = {"object", "string", "number"};
  return value(
      "How many nodes there are (n1, n2, ... with ascending ids, so that the last one wins elections), or a list of "
      "them.",
      {{"anyOf", {schema_of(size), array_of(one, size.least, size.most)}}}, "5, [a, b], [{name: a, id: 1}, {name: b}]");
}

Json program() {
  const Json command = schema_of(format::Text{});
  return value(
      "The nodes are programs of yours: a command line for all, or a list with one for each node. Relative paths count "
      "from the folder of this file. One that ends in .so is a node in C++. With `server` it is the adapter, which may "
      "also "
      "be a map with a command line for each type of request.",
      {{"anyOf", {command, array_of(command, 1, 10'000), {{"type", "object"}, {"additionalProperties", command}}}}},
      "python3 mine.py, ./mine --fast");
}

// Of a link that differs, whose ends may be left out.
Json with_any_ends(Json link) {
  link.erase("required");
  link["description"] = link["description"].get<Text>() + " `from` and `to` are `all` if left out.";
  return link;
}

Json network() {
  MapSchema standard, link, keys;
  format::link_keys(sim::LinkModel{}, standard);
  format::changed_link_keys(sim::LinkOverride{}, link);
  format::network_keys(sim::Scenario{}, keys);
  const Json regions{{"type", "object"}, {"additionalProperties", SchemaOf{}(format::Nodes{})}};
  keys.add("regions", value("Names for some nodes. Each stands for its nodes wherever nodes are written.", regions,
                            "{east: [n1, n2], west: n3}"));
  keys.add("default", standard.schema("All links that are not listed in `links`."))
      .add("links",
           list("Links that differ; a later item wins.",
                with_any_ends(link.schema("Links that differ. Keys that are left out have the values of `default`.")),
                "[{from: n1, to: n2, latency: 40ms}]"));
  Json schema = keys.schema("How messages travel. Without `default`, its keys may stand here directly.");
  const Json of_link = standard.schema("")["properties"];
  for (const auto& [key, rules] : of_link.items()) schema["patternProperties"]["^" + key + "$"] = rules;
  return schema;
}

Json dispatch() {
  MapSchema away, keys;
  format::away_keys(sim::DispatchLoad::Away{}, away);
  format::dispatch_keys(std::pair{sim::DispatchLoad{}, core::DispatchPlan{}}, keys);
  keys.add("away", list("Clients that are switched off for a while.", away.schema("One client and its absence."),
                        "[{who: ambulance1, at: 20s, for: 30s}]"));
  return keys.schema(
      "Emergency dispatch: cars that report crashes, ambulances and hospitals. Each client is at some node, its "
      "server, and moves to another when that does not answer.");
}

Json lights() {
  Json schema =
      map_of(format::lights_keys, std::pair{sim::LightsLoad{}, format::default_lights_plan()},
             "Traffic lights. The lamps of one intersection are attached to different nodes. At most one item of the "
             "workload.");
  schema["examples"] = Json::array({{{"intersections", 4}, {"green", "5s"}}});
  return schema;
}

Json workload() {
  MapSchema item;
  format::submit_keys(sim::SubmitLoad{}, item.with("submit"));
  format::test_keys(sim::TestLoad{}, item.with("test"));
  format::event_keys(sim::PlannedEvent{}, item.with("event"));
  format::request_keys(sim::PlannedEvent{}, item.with("request"));
  item.add("after", value("With event: earlier events on which it depends, as far as they were accepted.",
                          {{"anyOf", {kSomeName, array_of(kSomeName)}}}, "[]"))
      .add("dispatch", dispatch())
      .add("lights", lights())
      .add("join", value("These nodes join the group. A node that has not left before does not run until then.",
                         kSomeNodes, "n4, [n4, n5]"))
      .add("leave",
           value("These nodes hand over what they lead, give up their votes and stop.", kSomeNodes, "n2, leader"))
      .add("at", value("With join and leave: when.", kSomeDuration));
  return list(
      "What is submitted; which nodes join and leave.",
      item.schema("One of: events at a steady rate (submit), a test of programs, a single request to one, a single "
                  "event, emergency dispatch, traffic lights, nodes that join or leave."),
      "[{submit: 20/s}]");
}

Json messages() {
  MapSchema keys;
  format::message_keys(sim::MessageFate{}, keys, false);
  keys.also("type", schema_of(format::Text{}));  // programs choose their own
  keys.also("nth", {{"enum", {"all"}}});
  keys.add("drop", value("It is lost.", {{"const", true}}, "true"))
      .add("at", value("When it arrives, even if that is out of order.", kSomeDuration, "12.31s"))
      .add("copy", value("When it arrives once more.", kSomeDuration, "12.5s"))
      .one_of({"drop", "at", "copy"});
  return list("What becomes of single messages, in place of a random result.",
              keys.schema("One message and what becomes of it. Messages of one type on one link are counted."),
              "[{from: n1, to: n2, type: PROMISE, nth: 3, drop: true}]");
}

// The rules for the value of an action's key.
Json action_rules(const auto&, const auto& kind, const Text&) {
  return schema_of(kind);
}

template <class Table>
Json action_rules(const auto& action, const format::Keys<Table>& keys, const Text& about) {
  MapSchema map;
  keys.table(action, map);
  return std::is_same_v<decltype(action), const sim::LinkFault&> ? with_any_ends(map.schema(about)) : map.schema(about);
}

Json action_rules(const sim::Partition&, const format::Groups& groups, const Text&) {
  Json rules = schema_of(groups);
  rules["anyOf"].push_back(pattern("^(halves|one|bridge|ring)$|\\|"));
  return rules;
}

void add_actions(MapSchema& fault) {
  for (const sim::FaultType& type : sim::fault_types()) {
    const auto rules = [&](const auto& blank, const auto& kind) { return action_rules(blank, kind, type.about); };
    if (type.has_own_form())
      fault.add(type.key, value(type.about, format::with_value(type.blank, rules), type.examples));
  }
  fault.also("heal", {{"const", true}});
  format::rolling_keys(sim::RollingRestart{}, fault.with("rolling_restart"));
}

Json faults() {
  MapSchema when, fault;
  format::record_keys(sim::When{}, when);
  format::call_keys(std::optional<std::string>{}, when);
  when.one_of({"kind", "call", "log"});
  fault.add("at", value("When it strikes, once.", kSomeDuration, "10s"));
  format::every_keys(sim::Every{}, fault.with("every"));
  fault.with("")
      .add("when", when.schema("It strikes when the trace gets this record."))
      .add("plus", value("With when: so long after the record (default: 0s, before anything else leaves the node).",
                         kSomeDuration, "0s, 50ms"))
      .add("for",
           value("How long it lasts (default: until `heal`, `restart` or the end of the run).", kSomeDuration, "2s"));
  add_actions(fault);
  fault.one_of({"at", "every", "when"}).one_of(format::action_names());
  return list("What goes wrong.",
              fault.schema("One fault: when it strikes (at, every or when), what it does, and for how long."),
              "[{at: 10s, crash: leader}]");
}

Json steps() {
  MapSchema step;
  step.add("deliver", value("The oldest message on its way from `from` to this node arrives.", kSomeName, "n1"))
      .add("fire", word("This timer of `node` expires.", format::texts_of(format::kStepTimers)))
      .add("submit", value("An event is submitted at this node.", kSomeName, "n1"))
      .add("lose", value("The oldest message on its way from `from` to this node is lost.", kSomeName, "n1"))
      .add("duplicate", value("As deliver, and the message will arrive once more.", kSomeName, "n1"))
      .add("suspect", value("`node` suspects this node, rightly or not.", kSomeName, "n3"))
      .add("crash", value("This node crashes.", kSomeName, "n2"))
      .add("restart", value("This node restarts with what is on its disk.", kSomeName, "n2"))
      .add("hang", value("The disk of this node syncs nothing from now on.", kSomeName, "n2"))
      .add("sync",
           value("The disk that hangs has synced what was written until now, and works again.", kSomeName, "n2"))
      .add("leave",
           value("This node begins to leave the group. Then it stops; a restart makes it join anew.", kSomeName, "n2"))
      .add("replace",
           value("A new member with an empty disk takes the place of this node, which is down and has no vote.",
                 kSomeName, "n2"))
      .add("from", value("The sender of the message.", kSomeName, "n3"))
      .add("node", value("With fire and suspect: the node that does it.", kSomeName, "n1"))
      .one_of(format::texts_of(format::kStepKinds));
  format::step_keys(sim::PlannedStep{}, step);
  return list(
      "In place of workload, faults, messages, network and disk: what happens to a settled group of at most four "
      "nodes, step by step and without times. A step that is not possible is skipped.",
      step.schema("One step."), "[{crash: n3}, {fire: candidacy, node: n1}]");
}

Json expect() {
  const Json invariants = array_of({{"enum", sim::invariant_names()}});
  MapSchema keys;
  keys.add("invariants",
           value("The invariants that must hold: all (default), or a list. Each one in a list must have something "
                 "to judge.",
                 {{"anyOf", {{{"enum", {"all"}}}, invariants}}}, "all, [no_gap, causal]"));
  format::rule_keys(sim::Expect{}, keys);
  format::outcome_keys(sim::Expect{}, keys);
  keys.also("delivered", array_of(kSomeName, 1));
  keys.add("command", value("A command that judges the run by its exit code. It gets the trace and the "
                            "name of each node as arguments.",
                            schema_of(format::Text{}), "./check.py"));
  format::trace_keys(sim::Expect{}, keys);
  return keys.schema("What must hold.");
}

Json latency() {
  const auto two = [&](const Text& about, const Text& examples) {
    return value(about, array_of(kSomeDuration, 2, 2), examples);
  };
  MapSchema shapes;
  shapes.add("normal", two("[mean, standard deviation]; a value below 0 counts as 0.", "[20ms, 5ms]"))
      .add("lognormal", two("[median, 99th percentile]: most are quick, a few are very late.", "[10ms, 200ms]"))
      .add("exponential", value("The mean.", kSomeDuration, "10ms"));
  const char* one_or_range = "^(([0-9]+(\\.[0-9]+)? ?[nuµμmsh][^ 0-9.]*)+(\\.\\.|$)){1,2}$";
  return {{"anyOf", {pattern(one_or_range), shapes.schema("A distribution.")}}};
}

Json include() {
  const Json file = schema_of(format::Text{});
  return value(
      "Files whose keys count where this file does not set them; their paths count from its folder. Maps are "
      "merged, lists are replaced, and `null` removes a key.",
      {{"anyOf", {file, array_of(file)}}});
}

Json matrix() {
  return value(
      "One variant of the scenario for each combination of these values. A path has dots between its keys, and "
      "items of lists count from 0: `faults.0.at`. `faults.+` adds each value, or its items, to that list.",
      {{"type", "object"}, {"additionalProperties", {{"type", "array"}, {"minItems", 1}}}},
      "{nodes: [3, 5], timing.heartbeat_interval: [100ms, 500ms]}");
}

Json definitions() {
  Text about = "Write a node's name, or a word: ";
  for (const auto& word : format::kNodeWords) about += "`" + Text{word.text} + "`, ";
  about +=
      "or `random(k)` for k live nodes; `follower` is one random follower. In a fault with `when`, `it` is the node of "
      "the record.";
  const Json one = value(about, kSomeName, "leader");
  return {{"nodes", {{"anyOf", {one, array_of(one, 1)}}}}, {"latency", latency()}};
}

void allow_null(Json& rules) {
  if (rules.contains("anyOf"))
    rules["anyOf"].push_back(Json{{"type", "null"}});
  else if (rules["type"].is_array())
    rules["type"].push_back("null");
  else
    rules["type"] = Json::array({rules["type"], "null"});
}

// Where sim::drop_empty_sections() removes them.
void allow_empty_sections(Json& map) {
  if (!map.contains("properties")) return;
  for (const std::string_view name : sim::kSections) {
    if (!map["properties"].contains(Text{name})) continue;
    Json& section = map["properties"][Text{name}];
    allow_null(section);
    allow_empty_sections(section);
  }
}

}  // namespace

Json strict_scenario_schema() {
  MapSchema keys;
  keys.add("version", value("The version of this format.", {{"const", 1}}, "1"), true);
  format::head_keys(sim::Scenario{}, keys);
  keys.add("nodes", nodes(), true).add("program", program());
  add_server_setup(keys, "for each node");
  format::kServerKeys(sim::Servers{}, keys);
  format::date_key(std::string{}, keys);
  format::program_seed_key(std::uint64_t{}, keys);
  keys.add("observe", observe())
      .add("threads", map_of(format::thread_keys, sim::ThreadSwitches{},
                             "For programs and servers: where the seed makes them switch threads."))
      .add("group", map_of(format::group_keys, core::Config{}, "The rules of the group."))
      .add("timing", timing("How long nodes wait."))
      .add("network", network())
      .add("disk", map_of(format::disk_keys, sim::Scenario{}, "The disks of the nodes."))
      .add("workload", workload())
      .add("messages", messages())
      .add("faults", faults())
      .add("steps", steps())
      .add("expect", expect())
      .add("include", include())
      .add("matrix", matrix());
  Json schema{{"$schema", "http://json-schema.org/draft-07/schema#"}, {"title", "bellwether scenario"}};
  schema.update(keys.schema("A group of nodes, what happens to it, and what must hold."));
  schema["patternProperties"]["^\\$schema$"] = Json::object();
  schema["if"] = Json::parse(R"({"anyOf": [{"required": ["include"]}, {"required": ["matrix"]}]})");
  schema["else"]["required"] = Json(schema["required"]);  // either may supply these
  schema.erase("required");
  schema["definitions"] = definitions();
  return schema;
}

std::string scenario_schema() {
  Json schema = strict_scenario_schema();
  allow_empty_sections(schema);
  allow_null(schema["properties"]["include"]);
  return schema.dump(2) + "\n";
}

}  // namespace tools
