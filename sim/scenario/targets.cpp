// The nodes that a fault, a link or a workload concerns: names, lists, words, random(k).
#include <algorithm>
#include <set>

#include "sim/scenario/format_nodes.hpp"
#include "sim/scenario/parts.hpp"

namespace sim {
namespace {

using Who = Atom::Who;

// random(k): k of the live nodes.
std::optional<Atom> decode_random(const yaml::Node& node, std::string_view key, Context& context) {
  const std::string_view text = node.text;
  const std::string where = std::string{key} + ": ";
  const auto count = parse_count(text.ends_with(')') ? text.substr(7, text.size() - 8) : "");
  if (!count.value) {
    context.problems.add(node, where + quoted(text) + " is not random(k) with a whole number k");
    return std::nullopt;
  }
  const std::size_t nodes = context.scenario.group.size();
  if (*count.value == 0 || (context.members_known && *count.value > nodes)) {
    context.problems.add(node, where + quoted(text) + " of " + std::to_string(nodes) + " nodes is impossible");
    return std::nullopt;
  }
  return Atom{Who::random, core::kNobody, static_cast<std::uint32_t>(*count.value)};
}

std::optional<Atom> decode_word(const yaml::Node& node, Who who, std::string_view key, Allowed allowed,
                                Context& context) {
  const std::string where = std::string{key} + ": ";
  if (allowed == Allowed::fixed && who != Who::all) {
    context.problems.add(node, where + quoted(node.text) + " is known only during the run; name nodes or write all");
    return std::nullopt;
  }
  if (allowed != Allowed::words_and_it && who == Who::it) {
    context.problems.add(node,
                         where + "'it' is the node of the record in 'when'; it needs a 'when' with records of a node");
    return std::nullopt;
  }
  return Atom{who, core::kNobody, 1};
}

std::optional<Atom> decode_atom(const yaml::Node& node, std::string_view key, Allowed allowed, Context& context) {
  if (!node.scalar()) {
    context.problems.add(
        node, std::string{key} + ": expected a node's name or a word such as leader, not " + kind_in_words(node));
    return std::nullopt;
  }
  if (node.text.starts_with("random(") && allowed != Allowed::fixed) return decode_random(node, key, context);
  for (const auto& word : format::kNodeWords)
    if (node.text == word.text && !context.members.contains(node.text))
      return decode_word(node, word.value, key, allowed, context);
  const Words others = allowed == Allowed::fixed ? Words{"all"} : format::texts_of(format::kNodeWords);
  const auto member = decode_member(node, key, others, context);
  return member ? std::optional{Atom{Who::member, *member, 1}} : std::nullopt;
}

// One name or word; a region stands for its nodes.
std::optional<Target> decode_part(const yaml::Node& node, std::string_view key, Allowed allowed, Context& context) {
  const Regions& regions = context.scenario.regions;
  if (const auto region = regions.find(node.text); node.scalar() && region != regions.end()) {
    Target nodes = region->second;
    for (Atom& one : nodes) one.by_region = allowed != Allowed::fixed;
    return nodes;
  }
  const auto atom = decode_atom(node, key, allowed, context);
  return atom ? std::optional{Target{*atom}} : std::nullopt;
}

}  // namespace

std::optional<Member> decode_member(const yaml::Node& node, std::string_view key, const Words& other_words,
                                    Context& context) {
  const auto found = context.members.find(node.text);
  if (found != context.members.end()) return found->second;
  const Regions& regions = context.scenario.regions;
  if (const auto region = regions.find(node.text); region != regions.end()) {
    if (region->second.size() == 1) return region->second.front().member;
    context.problems.add(node, std::string{key} + ": " + quoted(node.text) + " is a region; name one of its nodes");
    return std::nullopt;
  }
  if (!context.members_known || context.problems.full()) return std::nullopt;
  Words known;
  for (const auto& [name, member] : context.members) known.push_back(name);
  for (const auto& [name, nodes] : regions) known.push_back(name);
  known.insert(known.end(), other_words.begin(), other_words.end());
  context.problems.add(node, std::string{key} + ": unknown node " + quoted(node.text) + hint(node.text, known));
  return std::nullopt;
}

std::string name_in_list(const Atom& atom, const yaml::Node& item, const Context& context) {
  return atom.who == Who::member ? context.scenario.group.members[atom.member].name : item.text;
}

std::optional<Target> decode_target(const yaml::Node& node, std::string_view key, Allowed allowed, Context& context) {
  if (!node.list()) return decode_part(node, key, allowed, context);
  if (node.items.empty()) {
    context.problems.add(node, std::string{key} + ": an empty list means nobody; name at least one node");
    return std::nullopt;
  }
  Target target;
  std::set<std::pair<Who, Member>> seen;
  bool is_complete = true;
  for (const yaml::Node& item : node.items) {
    const std::optional<Target> part = decode_part(item, key, allowed, context);
    is_complete = is_complete && part;
    for (const Atom& atom : part.value_or(Target{})) {
      if (atom.who != Who::random && !seen.emplace(atom.who, atom.member).second)
        context.problems.add(
            item, std::string{key} + ": " + quoted(name_in_list(atom, item, context)) + " is in the list twice");
      target.push_back(atom);
    }
  }
  return is_complete ? std::optional{target} : std::nullopt;
}

void check_ends(const Fields& fields, const Target& from, const Target& to, Problems& problems) {
  const auto one = [](const Target& target) { return target.size() == 1 ? target[0].member : core::kNobody; };
  if (one(from) != core::kNobody && one(from) == one(to)) {
    problems.add(fields.value("to"), "to: a node has no link to itself");
  }
}

}  // namespace sim
