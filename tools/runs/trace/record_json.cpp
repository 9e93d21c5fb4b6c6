#include "tools/runs/trace/record_json.hpp"

#include "core/apps/city/names.hpp"
#include "core/group/voters.hpp"
#include "core/json/json.hpp"
#include "sim/scenario/message_items.hpp"
#include "sim/text/group_text.hpp"
#include "tools/runs/trace/fault_text.hpp"
#include "tools/runs/trace/map_json.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Record;

// "[a,b]" of what `show` makes of each item.
template <class Items, class Show>
std::string json_list(const Items& items, Show show) {
  std::string out = "[";
  for (const auto& item : items) {
    if (out.size() > 1) out += ',';
    out += show(item);
  }
  return out + "]";
}

std::string as_json(std::string_view text) {
  std::string out;
  append_json(out, text);
  return out;
}

}  // namespace

RecordJson::RecordJson(const sim::Scenario& scenario) : scenario_(scenario), ids_(scenario.group) {
  for (const core::MemberInfo& member : scenario.group.members) names_.push_back(as_json(member.name));
}

void RecordJson::append(std::string& out, const Record& record) const {
  JsonLine line(out);
  line.text("kind", name_of(record.kind)).number("at", record.at.ns);
  fields(line, record);
  line.end();
}

void RecordJson::fields(JsonLine& line, const Record& record) const {
  if (record.kind != Kind::drop && record.node != core::kNobody) line.raw("node", name(record.node));
  switch (record.kind) {
    case Kind::crash:
      if (record.left) line.raw("left", "true");
      return;
    case Kind::leave:
    case Kind::pause:
    case Kind::resume:
      return;
    case Kind::start:
    case Kind::restart:
      line.number("incarnation", record.number).number("applied", record.seq);
      if (record.forgot) line.raw("forgot", "true");
      return;
    case Kind::send:
    case Kind::recv:
    case Kind::drop:
      return message_fields(line, record);
    case Kind::suspect:
    case Kind::trust:
      line.raw("peer", name(record.peer)).number("phi_milli", record.phi_milli);
      return;
    case Kind::role:
      line.text("role", name_of(record.role)).number("epoch", record.epoch);
      if (record.reason != core::Reason::none) line.text("reason", name_of(record.reason));
      if (record.lag_ms != 0) line.number("lag_ms", record.lag_ms);
      return;
    case Kind::leader:
      line.raw("leader", name(record.peer)).number("epoch", record.epoch);
      return;
    case Kind::lie:
    case Kind::refused:
      line.raw("peer", name(record.peer)).text("reason", record.more->text);
      return;
    case Kind::snapshot:
    case Kind::commit:
      line.number("seq", record.seq).number("epoch", record.epoch);
      return;
    case Kind::submit:
    case Kind::order:
    case Kind::store:
    case Kind::deliver:
    case Kind::ack:
    case Kind::reject:
      return event_fields(line, record);
    case Kind::fault:
    case Kind::heal:
      return fault_fields(line, record);
    case Kind::hold:
    case Kind::release:
      return note_fields(line, record);
    case Kind::blocked:
      line.text("reason", record.more->text);
      return;
    case Kind::fate:
      return fate_fields(line, record);
    case Kind::dispatch:
      return dispatch_fields(line, core::fact_in<core::DispatchFact>(*record.more));
    case Kind::light:
      return light_fields(line, core::fact_in<core::LightFact>(*record.more));
    case Kind::request:
    case Kind::answer:
      line.raw("request", event_id(record.id));
      if (!record.more->fact.empty()) line.text("type", record.more->detail).raw("body", record.more->fact);
      return;
    case Kind::log:
      line.text("text", record.more->text);
      return;
    case Kind::call:
      line.text("type", record.more->detail).text("file", record.more->file);
      return;
    case Kind::loss:
      line.text("file", record.more->file).number("offset", record.seq).number("bytes", record.number);
      line.number("written", record.more->written.ns)
          .text("missing", record.more->detail)
          .text("text", record.more->text);
      return;
    case Kind::application:
      line.text("operation", record.more->text).text("result", record.more->detail);
      return;
    case Kind::violation:
      line.text("invariant", record.more->text).text("detail", record.more->detail);
      if (happened_at(record) < record.at) line.number("happened", happened_at(record).ns);
      if (!record.more->requests.empty())
        line.raw("requests", json_list(record.more->requests, [&](core::EventId id) { return event_id(id); }));
      return;
  }
}

void RecordJson::message_fields(JsonLine& line, const Record& record) const {
  if (record.kind == Kind::send) line.raw("to", name(record.peer));
  if (record.kind != Kind::send) line.raw("from", name(record.peer));
  if (record.kind == Kind::drop) line.raw("to", name(record.node));
  line.number("msg", record.number).text("type", core::type_of_message(record));
  if (record.kind == Kind::send) line.number("epoch", record.epoch);
  if (record.kind == Kind::send && record.seq != 0) line.number("bytes", record.seq);
  if (record.more != nullptr && !record.more->carried.empty())
    line.raw("carries", json_list(record.more->carried, as_json));
  if (record.kind == Kind::drop) line.text("reason", record.more->text);
  if (record.type == core::MessageType::program && record.more != nullptr) line.raw("body", record.more->fact);
}

void RecordJson::event_fields(JsonLine& line, const Record& record) const {
  if (record.kind == Kind::order || record.kind == Kind::store || record.kind == Kind::deliver)
    line.number("seq", record.seq).number("epoch", record.epoch);
  id_fields(line, record);
  if (record.kind == Kind::ack) line.number("seq", record.seq);
  if (record.kind == Kind::reject) line.text("reason", record.more->text);
  if (record.event == nullptr) return;
  line.raw("depends_on", json_list(record.event->depends_on, [&](core::EventId id) { return event_id(id); }));
  line.text("type", record.event->type);
  if (!record.event->client.empty())
    line.text("client", record.event->client).number("number", record.event->client_number);
  if (core::changes_voters(*record.event)) {
    std::vector<core::Member> voters;
    const core::MemberSet set = core::voters_in(record.event->payload, names_.size());
    for (core::Member member = 0; member < names_.size(); ++member)
      if (set.has(member)) voters.push_back(member);
    line.raw("voters", json_list(voters, [&](core::Member member) { return name(member); }));
  }
  if (rejected_by(*record.event).number != 0) line.raw("rejects", event_id(record.event->rejects));
  if (record.kind != Kind::submit) return;
  if (const Json map = map_json(*record.event); !map.is_null()) line.raw("map", json_text(map));
}

void RecordJson::id_fields(JsonLine& line, const Record& record) const {
  line.raw("event", event_id(record.id));
  if (const std::string* called = name_in(record, record.id)) line.text("name", *called);
}

void RecordJson::note_fields(JsonLine& line, const Record& record) const {
  id_fields(line, record);
  if (record.kind == Kind::release)
    line.number("waited", record.number);
  else
    line.raw("waits_for", json_list(record.more->awaited, [&](core::EventId id) { return event_id(id); }));
}

void RecordJson::fate_fields(JsonLine& line, const Record& record) const {
  const sim::MessageFate& item = scenario_.messages.at(record.number);
  line.raw("to", name(record.peer)).text("type", sim::type_of(item)).number("item", record.number);
  if (const auto until = sim::acts_until(item, record.at))
    line.raw("until", *until == core::Instant::never() ? null_ : std::to_string(until->ns));
  std::string text = sim::fate_text(item, record.at, scenario_.group);
  if (record.more != nullptr) {
    const std::vector<std::string>& names = record.more->carried;
    line.raw("carries", json_list(names, as_json));
    if (item.nth != sim::MessageFate::kAll)
      text += "; it carries " + (names.empty() ? "no named event" : list_text(names));
  }
  line.text("text", text);
}

void RecordJson::fault_fields(JsonLine& line, const Record& record) const {
  const auto link = [&](core::Link closed) { return "[" + name(closed.from) + "," + name(closed.to) + "]"; };
  line.number("fault", record.number).text("name", record.more->text);
  const auto node = [&](core::Member member) { return name(member); };
  line.raw("nodes", json_list(record.more->nodes, node));
  line.raw("closed", json_list(record.more->closed, link));
  if (!record.more->senders.empty())
    line.raw("senders", json_list(record.more->senders, node))
        .raw("receivers", json_list(record.more->receivers, node));
  if (const std::string text = fault_text(record, scenario_); !text.empty()) line.text("text", text);
}

void RecordJson::dispatch_fields(JsonLine& line, const core::DispatchFact& fact) const {
  const auto allotted = [&](const std::string& unit) { return unit.empty() ? null_ : as_json(unit); };
  line.text("crash", fact.crash).text("step", name_of(fact.step));
  line.raw("ambulance", allotted(fact.ambulance)).raw("hospital", allotted(fact.hospital));
  line.number("beds_free", fact.beds_free);
}

void RecordJson::light_fields(JsonLine& line, const core::LightFact& light) const {
  const core::LightsPlan& plan = scenario_.group.apps.of<core::CityPlan>().lights;
  const std::string approach = core::name_of_approach(plan, light.lamp.approach);
  line.number("intersection", light.lamp.intersection + 1);
  line.raw("approach", plan.approaches == 4 ? as_json(approach) : approach);
  line.text("colour", core::name_of(light.colour)).number("until", light.until.ns);
}

const std::string& RecordJson::name(core::Member member) const {
  return member == core::kNobody ? null_ : names_.at(member);
}

std::string RecordJson::event_id(core::EventId id) const {
  return id.number == 0 ? null_ : as_json(ids_.of(id));
}

}  // namespace tools
