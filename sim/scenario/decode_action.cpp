// faults: what a fault does, and to which nodes.
#include <set>
#include <utility>

#include "sim/scenario/command_words.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/format_faults.hpp"
#include "sim/scenario/key_reader.hpp"
#include "sim/scenario/placeholders.hpp"

namespace sim {
namespace {

// A group of a partition: a list, or one word that can mean several nodes.
std::optional<Target> decode_group(const yaml::Node& node, Allowed allowed, Context& context) {
  if (node.scalar() && context.members.contains(node.text)) {
    context.problems.add(
        node, "partition: a group is a list, as in [[n1, n2], [n3]]; to cut single nodes off, use `isolate`");
    return std::nullopt;
  }
  return decode_target(node, "partition", allowed, context);
}

std::optional<Action> decode_groups(const yaml::Node& list, Allowed allowed, Context& context) {
  if (list.items.empty()) {
    context.problems.add(list, "partition: no groups; give at least one, as in [[n1, n2], [n3]]");
    return std::nullopt;
  }
  Partition partition;
  std::set<std::pair<Atom::Who, Member>> seen;
  const auto note = [&](const yaml::Node& item) {
    for (const Atom& atom : decode_target(item, "partition", allowed, context).value_or(Target{}))
      if (atom.who != Atom::Who::random && !seen.emplace(atom.who, atom.member).second)
        context.problems.add(item, "partition: " + quoted(name_in_list(atom, item, context)) + " is in two groups");
  };
  for (const yaml::Node& node : list.items) {
    const auto group = decode_group(node, allowed, context);
    if (!group) continue;
    partition.groups.push_back(*group);
    if (node.scalar()) note(node);
    for (const yaml::Node& item : node.items) note(item);
  }
  return partition;
}

// What the tables of the format do not say about the keys of an action.
void check(const auto&, const Fields&, Context&) {}

void check(const ShapedPartition& partition, const Fields& fields, Context& context) {
  const std::size_t least = partition.shape == Shape::bridge || partition.shape == Shape::ring ? 3 : 2;
  if (!fields.has("shape") || !context.members_known || context.scenario.group.size() >= least) return;
  const yaml::Node& shape = fields.value("shape");
  context.problems.add(shape, "shape: " + shape.text + " needs at least " + std::to_string(least) + " nodes");
}

void check(const Cut& cut, const Fields& fields, Context& context) {
  check_ends(fields, cut.from, cut.to, context.problems);
}

void check(LinkFault& link, const Fields& fields, Context& context) {
  check_ends(fields, link.from, link.to, context.problems);
  complete_link(fields, std::exchange(link.round_trip, std::nullopt), link.patch, link.both, context);
}

void check(const ClockFault&, const Fields& fields, Context&) {
  if (!fields.has("drift") && !fields.has("step")) fields.report("changes nothing; give drift or step");
}

void check(const DiskFault& disk, const Fields& fields, Context& context) {
  if (fields.has("latency") && disk.what != DiskFault::What::slow)
    context.problems.add(fields.key("latency"), "'latency' goes with 'fault: slow', which is not given");
  if (fields.has("file") && !has_effect(disk, effect::kOneFile) && disk.what != DiskFault::What::io_error)
    context.problems.add(fields.key("file"), "'file' goes with flip_bit, cut_file or io_error; leave it out");
  if (fields.has("offset") && !has_effect(disk, effect::kOneFile))
    context.problems.add(fields.key("offset"), "'offset' goes with flip_bit or cut_file; leave it out");
  if (fields.has("once") && disk.what != DiskFault::What::io_error)
    context.problems.add(fields.key("once"), "'once' goes with io_error; leave it out");
  for (const std::string key : {"file", "offset", "once"})
    if (fields.has(key) && !context.programs)
      context.problems.add(fields.key(key), key + ": built-in nodes have no files; leave it out");
  need_durable_storage(fields, context);
}

void check_placeholders(const std::string& key, const Fields& fields, Problems& problems) {
  if (!fields.has(key)) return;
  if (const std::string problem = placeholder_problem(fields.value(key).text); !problem.empty())
    problems.add(fields.value(key), key + ": " + problem);
}

void check(const RunCommand& run, const Fields& fields, Context& context) {
  if (!run.command.empty()) read(fields.value("command"), "command", parse_command, context.problems);
  check_placeholders("command", fields, context.problems);
}

void check(const InputLine&, const Fields& fields, Context& context) {
  check_placeholders("line", fields, context.problems);
}

// Reads the value of an action's key: one function for each kind of value in format::ValueOf. No value: it is
// wrong, or it is another form of the same key.
struct ActionReader {
  const yaml::Node& node;
  std::string_view key;
  Allowed allowed;
  Context& context;

  std::optional<Action> operator()(auto action, format::Nodes) const {
    const auto who = decode_target(node, key, allowed, context);
    if (!who) return std::nullopt;
    action.who = *who;
    return action;
  }
  std::optional<Action> operator()(const Partition&, format::Groups) const {
    if (node.list()) return decode_groups(node, allowed, context);
    if (!node.map())
      context.problems.add(node,
                           "partition: expected groups as in [[n1, n2], [n3]], or halves, one, bridge or ring; not " +
                               kind_in_words(node));
    return std::nullopt;
  }
  template <class Table>
  std::optional<Action> operator()(auto action, const format::Keys<Table>& keys) const {
    if (std::is_same_v<decltype(action), ShapedPartition> && !node.map()) return std::nullopt;
    Fields fields(node, std::string{key}, context.problems);
    keys.table(action, KeyReader{fields, context, allowed});
    check(action, fields, context);
    fields.finish();
    return action;
  }
  std::optional<Action> operator()(HealAll heal, format::All) const {
    if (node.scalar() && node.text == "all") return heal;
    context.problems.add(node, "heal: only 'heal: all' is possible; give a fault 'for' to end it alone");
    return std::nullopt;
  }
};

}  // namespace

std::optional<Action> decode_action(Fields& fields, Allowed allowed, Context& context) {
  fields.need_one("the action", format::action_names());
  std::optional<Action> action;
  for (const FaultType& type : fault_types()) {
    const yaml::Node* node = type.has_own_form() ? fields.find(type.key) : nullptr;
    if (node == nullptr) continue;
    if (const auto read = format::with_value(type.blank, ActionReader{*node, type.key, allowed, context}))
      action = read;
  }
  RollingRestart other;
  auto* rolling = action ? std::get_if<RollingRestart>(&*action) : nullptr;
  format::rolling_keys(rolling != nullptr ? *rolling : other, KeyReader{fields, context});
  return action;
}

}  // namespace sim
