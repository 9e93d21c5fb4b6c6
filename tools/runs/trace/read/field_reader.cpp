#include "tools/runs/trace/read/field_reader.hpp"

#include <algorithm>

#include "core/apps/city/names.hpp"
#include "core/group/names.hpp"
#include "tools/runs/trace/map_json.hpp"

namespace tools::record_form {
namespace {

// Traces of release 0.3.0 and earlier name no events. Without other loads, the node and the time tell which it is.
std::string planned_name(const core::Record& submit, const sim::Scenario& scenario, const core::EventNames& taken) {
  if (!scenario.workload.empty() || scenario.dispatch || scenario.lights) return "";
  for (const sim::PlannedEvent& event : scenario.events) {
    if (event.from != submit.node || event.at.ns != submit.at.ns) continue;
    if (std::ranges::none_of(taken, [&](const auto& named) { return named.second == event.name; })) return event.name;
  }
  return "";
}

std::string in_backticks(std::string_view name) {
  return "`" + std::string{name} + "`";
}

}  // namespace

FieldReader::FieldReader(simdjson::dom::object line, core::Record& record, RecordParts& parts,
                         const sim::Scenario& scenario)
    : record_{record}, parts_{parts}, scenario_{scenario} {
  parts.fields.clear();
  for (const auto [key, value] : line) parts.fields.emplace_back(key, value);
}

void FieldReader::read() {
  if (needs_node(record_.kind)) {
    const JsonElement* const node = find("node");
    if (!node || node->is_null()) throw BadField("`node` is missing");
  }
  visit_fields(record_, *this, scenario_);
  if (!parts_.names.empty()) record_.names = &parts_.names;
}

core::Details& FieldReader::details() {
  if (record_.more == nullptr) parts_.details = {};
  record_.more = &parts_.details;
  return parts_.details;
}

core::Event& FieldReader::event() {
  parts_.event = {.id = record_.id, .depends_on = {}, .type = {}, .payload = {}, .rejects = {}};
  record_.event = &parts_.event;
  return parts_.event;
}

void FieldReader::operator()(Name name, std::uint32_t& number, FromOne) {
  (*this)(name, number, Whole{});
  if (number-- == 0) throw BadField(in_backticks(name) + " counts from 1");
}

void FieldReader::operator()(Name name, std::uint64_t& index, Item) {
  (*this)(name, index, Whole{});
  if (index >= scenario_.messages.size())
    throw BadField("the header has no such " + in_backticks(name) + " of `messages`");
}

void FieldReader::operator()(Name name, core::Instant& time, Time) {
  std::uint64_t ns = 0;
  (*this)(name, ns, Whole{});
  time = {static_cast<std::int64_t>(ns)};
}

void FieldReader::operator()(Name name, bool& flag, Flag) {
  if (!get(name, flag)) flag = false;
}

void FieldReader::operator()(Name name, std::string& value, TextOrNull) {
  if (const JsonElement* const found = find(name); found && !found->is_null()) value = text(name);
}

void FieldReader::operator()(Name name, std::vector<std::string>& texts, Texts) {
  for (const JsonElement one : list(name)) {
    if (!one.is_string()) throw BadField(in_backticks(name) + " is a list of names");
    texts.emplace_back(one.get_string().value_unsafe());
  }
}

void FieldReader::operator()(Name name, core::Member& node, Node) {
  const JsonElement* const value = find(name);
  if (!value) lacks("names a node as", name);
  node = member(*value);
}

void FieldReader::operator()(Name name, std::vector<core::Member>& nodes, Nodes) {
  for (const JsonElement one : list(name)) {
    if (one.is_null()) throw BadField(in_backticks(name) + " is a list of nodes");
    nodes.push_back(member(one));
  }
}

void FieldReader::operator()(Name name, std::vector<core::Link>& links, Links) {
  for (const JsonElement link : list(name)) {
    if (!link.is_array() || link.get_array().size() != 2 || link.at(0).is_null() || link.at(1).is_null())
      throw BadField(in_backticks(name) + " is a list of pairs of nodes");
    links.push_back({member(link.at(0).value()), member(link.at(1).value())});
  }
}

void FieldReader::operator()(Name name, core::EventId& id, Id) {
  if (const JsonElement* const value = find(name); value && !value->is_null()) id = event_id(*value);
}

void FieldReader::operator()(Name name, std::vector<core::EventId>& ids, Mentions) {
  for (const JsonElement one : list(name)) ids.push_back(event_id(one));
}

void FieldReader::operator()(Name name, core::Record& record, EventName) {
  if (record.kind != core::Kind::submit) return;
  const std::string called = find(name) ? std::string{text(name)} : planned_name(record, scenario_, parts_.names);
  if (!called.empty()) parts_.names[record.id] = called;
}

void FieldReader::operator()(Name name, core::Record& record, MessageType) {
  if (find("body"))
    details().detail = text(name);
  else
    (*this)(name, record.type, Word{core::kMessageTypes});
}

void FieldReader::operator()(Name name, std::string& json, Body) {
  record_.type = core::MessageType::program;
  json = tree_of(*find(name)).dump();
}

void FieldReader::operator()(Name name, std::string& payload, Voters) {
  std::vector<core::Member> nodes;
  (*this)(name, nodes, Nodes{});
  core::MemberSet voters(scenario_.group.size());
  for (const core::Member node : nodes) voters.insert(node);
  payload = core::to_text(voters, scenario_.group.size());
}

void FieldReader::operator()(Name name, core::Event& event, Map) {
  try {
    if (const JsonElement* const map = find(name)) event.payload = payload_with(tree_of(*map));
  } catch (const Json::Error&) {
    throw BadField(in_backticks(name) + " has neither a position nor stops");
  }
}

void FieldReader::operator()(Name name, std::uint32_t& approach, Approach) {
  const core::LightsPlan& plan = scenario_.group.apps.of<core::CityPlan>().lights;
  const Json value = find(name) ? tree_of(*find(name)) : Json();
  const std::string called = value.is_string() ? value.text() : value.dump();
  for (approach = 0; approach < plan.approaches; ++approach)
    if (core::name_of_approach(plan, approach) == called) return;
  throw BadField("there is no approach " + value.dump());
}

std::string_view FieldReader::text(Name name) const {
  std::string_view value;
  if (!get(name, value)) lacks("has a text", name);
  return value;
}

std::vector<JsonElement> FieldReader::list(Name name) const {
  const JsonElement* const value = find(name);
  if (!value || value->is_null()) return {};
  simdjson::dom::array all;
  if (value->get(all) != simdjson::SUCCESS) lacks("has a list", name);
  std::vector<JsonElement> items;
  for (const JsonElement item : all) items.push_back(item);
  return items;
}

core::Member FieldReader::member(JsonElement value) const {
  if (value.is_null()) return core::kNobody;
  if (value.is_string())
    if (const auto found = core::member_named(scenario_.group, value.get_string().value_unsafe())) return *found;
  throw BadField("there is no node " + tree_of(value).dump() + " in the header");
}

core::EventId FieldReader::event_id(JsonElement value) const {
  if (value.is_string())
    if (const auto id = core::event_named(scenario_.group, value.get_string().value_unsafe())) return *id;
  throw BadField("no event's id: " + tree_of(value).dump() + "; it is like \"n1:5\"");
}

void FieldReader::lacks(const std::string& what, Name name) const {
  throw BadField("a " + std::string{name_of(record_.kind)} + " " + what + " " + in_backticks(name));
}

}  // namespace tools::record_form
