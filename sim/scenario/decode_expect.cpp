// expect: what must hold.
#include <algorithm>

#include "sim/scenario/command_words.hpp"
#include "sim/scenario/format_expect.hpp"
#include "sim/scenario/format_faults.hpp"
#include "sim/scenario/format_messages.hpp"
#include "sim/scenario/format_nodes.hpp"
#include "sim/scenario/key_reader.hpp"
#include "sim/scenario/monitor_rules.hpp"
#include "sim/scenario/pattern_rules.hpp"
#include "sim/scenario/rules.hpp"

namespace sim {
namespace {

// The invariants, and the rules of a test where there is one.
Words known_rules(const Context& context) {
  Words names = invariant_names();
  for (const Rule& rule : test_rules())
    if (context.programs || rule.name == kMissedFault || rule.name == kCommandRule) names.emplace_back(rule.name);
  return names;
}

void decode_invariant(const yaml::Node& item, std::string_view key, Words& out, Context& context) {
  const std::string where = std::string{key} + ": ";
  Words known = known_rules(context);
  if (context.programs && key == "tolerated") known.insert(known.end(), kPatternRules.begin(), kPatternRules.end());
  if (!item.scalar())
    return context.problems.add(item, where + "expected an invariant's name, not " + kind_in_words(item));
  if (context.programs && key != "invariants" && is_monitor_rule(item.text)) known.push_back(item.text);
  if (std::find(known.begin(), known.end(), item.text) == known.end())
    return context.problems.add(item, where + "unknown invariant " + quoted(item.text) + hint(item.text, known));
  if (std::find(out.begin(), out.end(), item.text) != out.end()) {
    return context.problems.add(item, where + quoted(item.text) + " is in the list twice");
  }
  out.push_back(item.text);
}

void decode_invariants(Fields& fields, Expect& expect, Context& context) {
  const yaml::Node* node = fields.find("invariants");
  if (node == nullptr || (node->scalar() && node->text == "all")) return;
  if (!node->list())
    return context.problems.add(*node, "invariants: expected all or a list, not " + kind_in_words(*node));
  expect.all_invariants = false;
  for (const yaml::Node& item : node->items) decode_invariant(item, "invariants", expect.invariants, context);
}

void check_judged(const Fields& fields, Context& context) {
  if (!context.programs && !context.scenario.expect.judged.empty())
    context.problems.add(fields.key("judged"), "judged: this is for programs and servers; use `invariants`");
}

// A node's name, highest, any or none.
std::optional<Expect::FinalLeader> decode_leader(const yaml::Node& node, std::string_view key, Context& context) {
  for (const auto& word : format::kLeaderWords)
    if (node.text == word.text) return Expect::FinalLeader{word.value, core::kNobody};
  if (!node.scalar()) {
    context.problems.add(
        node, std::string{key} + ": expected a node's name, highest, any or none, not " + kind_in_words(node));
    return std::nullopt;
  }
  const auto member = decode_member(node, key, format::texts_of(format::kLeaderWords), context);
  return member ? std::optional{Expect::FinalLeader{Expect::FinalLeader::Who::member, *member}} : std::nullopt;
}

// {20s: n4, 30s: none}. The keys are times, so they are read here and not by Fields.
// A record cannot appear more often than `at_most` and at least as often as `at_least`.
void check_counts(const Fields& fields, const Expect& expect, Problems& problems) {
  for (const Expect::Count& most : expect.at_most)
    for (const Expect::Count& least : expect.at_least)
      if (most.name() == least.name() && most.count < least.count)
        problems.add(fields.key("at_most"), "at_most: " + std::to_string(most.count) + " " + most.name() +
                                                " are fewer than at_least asks for (" + std::to_string(least.count) +
                                                ")");
}

// Programs choose their own types. A word that is nearly a kind of record is taken for a mistake.
Words countable_types(const yaml::Node& counts, const Context& context) {
  if (!context.programs) return built_in_message_types();
  Words types;
  const Words kinds = format::texts_of(format::kRecordKinds);
  for (const yaml::Node& key : counts.keys)
    if (!context.servers && !key.text.starts_with("x-") && nearest(key.text, kinds).empty()) types.push_back(key.text);
  return types;
}

std::vector<std::uint32_t> decode_events(const yaml::Node& list, const std::string& key, Context& context) {
  std::vector<std::uint32_t> events;
  for (const yaml::Node& item : list.items) {
    const auto event = decode_event_name(item, key, context);
    if (!event) continue;
    if (std::find(events.begin(), events.end(), *event) != events.end())
      context.problems.add(item, key + ": " + quoted(item.text) + " is in the list twice");
    events.push_back(*event);
  }
  return events;
}

}  // namespace

std::map<Duration, const yaml::Node*> decode_timed_values(const yaml::Node& map, const std::string& key,
                                                          const std::string& form, Context& context) {
  if (!map.map()) context.problems.add(map, key + ": expected times and " + form + ", not " + kind_in_words(map));
  std::map<Duration, const yaml::Node*> values;
  for (std::size_t i = 0; i < map.keys.size(); ++i) {
    const yaml::Node& time = map.keys[i];
    if (time.text.starts_with("x-")) continue;
    const auto at = read(time, key, parse_duration, context.problems);
    if (!at) continue;
    if (const Duration end = context.scenario.duration; *at > end)
      context.problems.add(time, key + ": " + show(*at) + " is after the end; duration is " + show(end));
    if (values.contains(*at)) context.problems.add(time, key + ": " + show(*at) + " is here twice; keep one");
    values.emplace(*at, &map.items[i]);
  }
  return values;
}

void KeyReader::read(std::string_view key, Words& out, format::Rules) const {
  if (const yaml::Node* list = fields_.list(key))
    for (const yaml::Node& item : list->items) decode_invariant(item, key, out, context_);
}

void KeyReader::read(std::string_view key, std::optional<Expect::FinalLeader>& out, format::Leader) const {
  if (const yaml::Node* node = fields_.find(key)) out = decode_leader(*node, key, context_);
}

void KeyReader::read(std::string_view key, std::vector<Expect::LeaderAt>& out, format::LeaderTimes) const {
  const yaml::Node* map = fields_.find(key);
  if (map == nullptr) return;
  for (const auto& [at, value] :
       decode_timed_values(*map, std::string{key}, "leaders, as in {20s: n4, 30s: none}", context_))
    if (const auto leader = decode_leader(*value, key, context_)) out.push_back({at, *leader});
}

void KeyReader::read(std::string_view key, Expect::Counts& out, format::Counts counts) const {
  const yaml::Node* node = fields_.find(key);
  if (node == nullptr) return;
  Fields fields(*node, "expect." + std::string{key}, context_.problems);
  for (const auto& kind : format::kRecordKinds) {
    std::uint64_t count = 0;
    if (fields.count(kind.text, count, counts.least, UINT64_MAX)) out.push_back({kind.value, count});
  }
  for (const std::string& type : countable_types(*node, context_)) {
    std::uint64_t count = 0;
    if (fields.count(type, count, counts.least, UINT64_MAX)) out.push_back({core::Kind::send, count, type});
  }
  fields.finish();
}

// Programs choose their own types.
void KeyReader::read(std::string_view key, Expect::MessageCounts& out, format::MessageCounts) const {
  const yaml::Node* node = fields_.find(key);
  if (node == nullptr) return;
  Fields fields(*node, "expect." + std::string{key}, context_.problems);
  const auto read_count = [&](std::string_view type) {
    std::uint64_t count = 0;
    if (fields.count(type, count, 0, UINT64_MAX)) out.emplace_back(type, count);
  };
  for (const yaml::Node& type : node->keys)
    if (context_.programs && !type.text.starts_with("x-")) read_count(type.text);
  if (!context_.programs) std::ranges::for_each(built_in_message_types(), read_count);
  fields.finish();
}

void decode_expect(const yaml::Node* node, Context& context) {
  Expect& expect = context.scenario.expect;
  expect.settle = shortest_settle(context.scenario.group.timing);  // until the loads have their `stop`
  if (node == nullptr) return;
  Fields fields(*node, "expect", context.problems);
  KeyReader reader{fields, context};
  if (fields.value("delivered").list()) reader.skip("delivered");
  format::rule_keys(expect, reader);
  decode_invariants(fields, expect, context);
  check_judged(fields, context);
  format::outcome_keys(expect, reader);
  if (expect.overtime && !context.programs)
    context.problems.add(fields.key("overtime"), "overtime: this is for programs and servers; use `duration`");
  format::trace_keys(expect, reader);
  check_counts(fields, expect, context.problems);
  if (const yaml::Node* command = fields.find("command"))
    if (read(*command, "command", parse_command, context.problems)) expect.command = command->text;
  fields.finish();
}

void decode_expected_events(const yaml::Node& expect, Context& context) {
  if (!expect.map()) return;
  Problems elsewhere;  // decode_expect() has reported them
  Fields fields(expect, "expect", elsewhere);
  if (const yaml::Node* list = fields.list("delivered")) {
    if (list->items.empty() || context.programs)
      context.problems.add(*list, context.programs ? "delivered: programs and servers take only 'delivered: all'"
                                                   : "delivered: expected all, or a list of events, as in [a, b]");
    else
      context.scenario.expect.delivered = decode_events(*list, "delivered", context);
  }
  const yaml::Node* list = fields.find("order");
  if (list == nullptr) return;
  if (!list->list() || list->items.size() < 2)
    return context.problems.add(*list, "order: expected a list of two events or more, as in [x, y]" +
                                           (list->list() ? std::string{} : ", not " + kind_in_words(*list)));
  context.scenario.expect.order = decode_events(*list, "order", context);
}

}  // namespace sim
