#include "sim/scenario/json/scenario_json_parts.hpp"

#include "core/base/digest.hpp"
#include "sim/base/text/json.hpp"
#include "sim/scenario/format_messages.hpp"
#include "sim/scenario/format_nodes.hpp"
#include "sim/scenario/json/key_writer.hpp"

namespace tools {
namespace {

std::string uuid(core::Id128 id) {
  std::string out = core::Digest{id.high, id.low}.hex();
  for (const std::size_t dash : {8U, 13U, 18U, 23U}) out.insert(dash, "-");
  return out;
}

std::string name_of(const sim::Atom& atom, const core::Config& group) {
  using Who = sim::Atom::Who;
  if (atom.who == Who::member) return group.members.at(atom.member).name;
  const std::string name = word_of(atom.who, sim::format::kNodeWords);
  return atom.who == Who::random && atom.count != 1 ? name + "(" + std::to_string(atom.count) + ")" : name;
}

Json list_json(const sim::Target& target, const sim::Scenario& scenario) {
  Json names = Json::array();
  for (const sim::Atom& atom : target) {
    const auto region = std::ranges::find_if(scenario.regions, [&](const auto& one) {
      return atom.by_region && sim::names_region(target, one.second) &&
             std::ranges::count(one.second, atom.member, &sim::Atom::member) > 0;
    });
    if (region == scenario.regions.end())
      names.push_back(name_of(atom, scenario.group));
    else if (region->second.front().member == atom.member)
      names.push_back(region->first);
  }
  return names;
}

// The value of an action's key, for each kind of value in format::ValueOf.
struct ActionJson {
  const KeyWriter& write;

  Json operator()(const auto& action, sim::format::Nodes) const { return target_json(action.who, write.scenario); }
  Json operator()(const sim::Partition& partition, sim::format::Groups) const {
    Json groups = Json::array();
    for (const sim::Target& side : partition.groups) groups.push_back(list_json(side, write.scenario));
    return groups;
  }
  template <class Table>
  Json operator()(const auto& action, const sim::format::Keys<Table>& keys) const {
    return write.keys(keys.table, action);
  }
  Json operator()(const sim::HealAll&, sim::format::All) const { return "all"; }
};

struct TriggerJson {
  const KeyWriter& write;

  Json operator()(const sim::At& trigger) const { return {{"at", sim::show(trigger.at)}}; }
  Json operator()(const sim::Every& trigger) const {
    return write.keys(sim::format::every_keys, trigger, {{}, trigger.every, write.scenario.duration});
  }
  Json operator()(const sim::When& trigger) const {
    Json when = Json::object();
    if (trigger.kind == core::Kind::call) when["call"] = trigger.type.empty() ? "any" : trigger.type;
    when.update(write.keys(sim::format::record_keys, trigger));
    Json json{{"when", std::move(when)}};
    if (write.with_defaults || trigger.plus != core::Duration{}) json["plus"] = sim::show(trigger.plus);
    return json;
  }
};

}  // namespace

Json id_json(core::Id128 id) {
  constexpr std::uint64_t kExactInDoubles = 1ULL << 53;  // JSON readers keep this much
  return id.high == 0 && id.low <= kExactInDoubles ? Json(id.low) : Json(uuid(id));
}

Json milli_json(std::uint32_t thousandths) {
  return thousandths % 1000 == 0 ? Json(thousandths / 1000) : Json(static_cast<double>(thousandths) / 1000);
}

Json latency_json(const sim::Latency& latency) {
  using Shape = sim::Latency::Shape;
  std::string a = sim::show(latency.a), b = sim::show(latency.b);
  switch (latency.shape) {
    case Shape::fixed:
      return a;
    case Shape::uniform:
      return a + ".." + b;
    case Shape::normal:
      return {{"normal", {a, b}}};
    case Shape::lognormal:
      return {{"lognormal", {a, b}}};
    case Shape::exponential:
      break;
  }
  return {{"exponential", a}};
}

Json target_json(const sim::Target& target, const sim::Scenario& scenario) {
  Json names = list_json(target, scenario);
  return names.size() == 1 ? Json(names[0]) : names;
}

Json message_json(const sim::MessageFate& fate, const sim::Scenario& scenario) {
  using What = sim::MessageFate::What;
  const auto table = [&](const auto& one, auto&& key) { sim::format::message_keys(one, key, !fate.called.empty()); };
  Json json = KeyWriter{scenario}.keys(table, fate);
  if (fate.nth == sim::MessageFate::kAll) json["nth"] = "all";
  if (fate.what == What::drop) json["drop"] = true;
  if (fate.what == What::arrive) json["at"] = sim::show(fate.at);
  if (fate.what == What::copy) json["copy"] = sim::show(fate.at);
  return json;
}

Json step_json(const sim::PlannedStep& planned, const sim::Scenario& scenario) {
  using Kind = sim::Step::Kind;
  const sim::Step& step = planned.step;
  const auto name = [&](core::Member member) -> Json { return scenario.group.members.at(member).name; };
  Json json;
  Json& first = json[std::string(sim::name_of(step.kind))];
  first = step.kind == Kind::fire      ? Json(core::name_of(step.timer))
          : step.kind == Kind::suspect ? name(step.peer)
                                       : name(step.node);
  if (step.kind == Kind::fire || step.kind == Kind::suspect) json["node"] = name(step.node);
  if (sim::concerns_message(step.kind)) json["from"] = name(step.peer);
  json.update(KeyWriter{scenario}.keys(sim::format::step_keys, planned, planned));
  return json;
}

Json fault_json(const sim::Fault& fault, const KeyWriter& write) {
  Json json = std::visit(TriggerJson{write}, fault.trigger);
  json[std::string(sim::name_of(fault.action))] = sim::format::with_value(fault.action, ActionJson{write});
  if (fault.lasts) json["for"] = sim::show(*fault.lasts);
  if (const auto* rolling = std::get_if<sim::RollingRestart>(&fault.action))
    json.update(write.keys(sim::format::rolling_keys, *rolling));
  return json;
}

}  // namespace tools
