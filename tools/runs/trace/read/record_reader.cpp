#include "tools/runs/trace/read/record_reader.hpp"

#include <algorithm>

#include "core/apps/city/facts.hpp"
#include "core/apps/city/names.hpp"
#include "core/group/names.hpp"
#include "core/group/voters.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/runs/trace/map_json.hpp"

namespace tools {
namespace {

using core::Kind;

constexpr std::size_t kRoleCount = 6, kColourCount = 3;

bool needs_node(Kind kind) {
  return kind != Kind::drop && kind != Kind::fault && kind != Kind::heal && kind != Kind::violation &&
         kind != Kind::blocked;
}

sim::Scenario scenario_in(const TraceReader& trace) {
  const Json& header = trace.header();
  auto decoded = scenario_of_json(header.value("config", Json::object()), trace.path());
  if (auto* problems = std::get_if<std::vector<sim::Problem>>(&decoded))
    throw BadInput(trace.path() + ":1: its `config` is no scenario of this program: " + problems->front().message);
  auto& scenario = std::get<sim::Scenario>(decoded);
  if (const Json seed = header.value("seed", Json()); seed.is_number_unsigned()) scenario.seed = seed;
  return std::move(scenario);
}

// Traces of release 0.3.0 and earlier name no events. Without other loads, the node and the time tell which it is.
std::string planned_name(const core::Record& submit, const sim::Scenario& scenario, const core::EventNames& taken) {
  if (!scenario.workload.empty() || scenario.dispatch || scenario.lights) return "";
  for (const sim::PlannedEvent& event : scenario.events) {
    if (event.from != submit.node || event.at.ns != submit.at.ns) continue;
    if (std::ranges::none_of(taken, [&](const auto& named) { return named.second == event.name; })) return event.name;
  }
  return "";
}

}  // namespace

RecordReader::RecordReader(const std::string& path) : trace_{path}, scenario_{scenario_in(trace_)} {}

bool RecordReader::next() {
  if (end_ || !trace_.next()) return false;
  std::optional<Json> line = trace_.record();
  if (!line) return false;
  if ((*line)["kind"] == "end") {
    end_ = std::move(line);
    return false;
  }
  read(*line);
  if (!names_.empty()) record_.names = &names_;
  return true;
}

void RecordReader::read(const Json& line) {
  record_ = {.at = {static_cast<std::int64_t>(number(line, "at"))}, .kind = named<Kind>(line, "kind", core::kKinds)};
  if (line.contains("node")) record_.node = member(line, "node");
  if (record_.node == core::kNobody && needs_node(record_.kind)) wrong("`node` is missing");
  switch (record_.kind) {
    case Kind::crash:
      record_.left = line.value("left", Json(false)) == true;
      return;
    case Kind::leave:
    case Kind::pause:
    case Kind::resume:
      return;
    case Kind::start:
    case Kind::restart:
      record_.number = number(line, "incarnation"), record_.seq = number(line, "applied");
      record_.forgot = line.value("forgot", Json(false)) == true;
      return;
    case Kind::send:
    case Kind::recv:
    case Kind::drop:
      return read_message(line);
    case Kind::suspect:
    case Kind::trust:
      record_.peer = member(line, "peer");
      record_.phi_milli = static_cast<std::uint32_t>(number(line, "phi_milli"));
      return;
    case Kind::role:
      record_.role = named<core::Role>(line, "role", kRoleCount), record_.epoch = number(line, "epoch");
      if (line.contains("reason")) record_.reason = named<core::Reason>(line, "reason", core::kReasonTexts.size());
      if (line.contains("lag_ms")) record_.lag_ms = static_cast<std::uint16_t>(number(line, "lag_ms"));
      return;
    case Kind::leader:
      record_.peer = member(line, "leader"), record_.epoch = number(line, "epoch");
      return;
    case Kind::lie:
    case Kind::refused:
      record_.peer = member(line, "peer");
      details_ = {.text = text(line, "reason")}, record_.more = &details_;
      return;
    case Kind::snapshot:
    case Kind::commit:
      record_.seq = number(line, "seq"), record_.epoch = number(line, "epoch");
      return;
    case Kind::submit:
    case Kind::order:
    case Kind::store:
    case Kind::deliver:
    case Kind::ack:
    case Kind::reject:
      return read_event(line);
    case Kind::fault:
    case Kind::heal:
      return read_fault(line);
    case Kind::hold:
    case Kind::release:
    case Kind::fate:
      return read_note(line);
    case Kind::dispatch:
    case Kind::light:
      return read_city(line);
    case Kind::request:
    case Kind::answer:
      record_.id = event_id(line.value("request", Json()));
      details_ = {}, record_.more = &details_;
      if (line.contains("body")) read_body(line);
      return;
    case Kind::log:
      details_ = {.text = text(line, "text")}, record_.more = &details_;
      return;
    case Kind::blocked:
      details_ = {.text = text(line, "reason")};
      record_.more = &details_;
      return;
    case Kind::call:
      details_ = {.detail = text(line, "type"), .file = text(line, "file")};
      record_.more = &details_;
      return;
    case Kind::loss:
      return read_loss(line);
    case Kind::application:
      details_ = {.text = text(line, "operation"), .detail = text(line, "result")}, record_.more = &details_;
      return;
    case Kind::violation:
      return read_violation(line);
  }
}

void RecordReader::read_carried(const Json& line) {
  if (!line.contains("carries") || line.contains("body")) return;
  details_ = {};
  for (const Json& name : line["carries"]) {
    if (!name.is_string()) wrong("`carries` is a list of names");
    details_.carried.push_back(name);
  }
  record_.more = &details_;
}

void RecordReader::read_note(const Json& line) {
  if (record_.kind == Kind::fate) {
    record_.peer = member(line, "to");
    record_.number = number(line, "item");
    if (record_.number >= scenario_.messages.size()) wrong("the header has no such `item` of `messages`");
    return read_carried(line);
  }
  record_.id = event_id(line.value("event", Json()));
  if (record_.kind == Kind::release) record_.number = number(line, "waited");
  details_ = {};
  for (const Json& event : line.value("waits_for", Json::array())) {
    if (!event.is_string()) wrong("`waits_for` is a list of events");
    details_.awaited.push_back(event_id(event));
  }
  record_.more = &details_;
}

void RecordReader::read_loss(const Json& line) {
  details_ = {.text = text(line, "text"),
              .detail = text(line, "missing"),
              .file = text(line, "file"),
              .written = {static_cast<std::int64_t>(number(line, "written"))}};
  record_.seq = number(line, "offset");
  record_.number = number(line, "bytes");
  record_.more = &details_;
}

void RecordReader::read_violation(const Json& line) {
  details_ = {.text = text(line, "invariant"), .detail = text(line, "detail")}, record_.more = &details_;
  if (line.contains("happened")) details_.happened = {static_cast<std::int64_t>(number(line, "happened"))};
  for (const Json& request : line.value("requests", Json::array())) details_.requests.push_back(event_id(request));
}

void RecordReader::read_message(const Json& line) {
  record_.number = number(line, "msg");
  if (line.contains("body")) {
    read_body(line);
  } else {
    record_.type = named<core::MessageType>(line, "type", core::kMessageTypes);
  }
  record_.peer = member(line, record_.kind == Kind::send ? "to" : "from");
  if (record_.kind == Kind::send) record_.epoch = number(line, "epoch");
  if (record_.kind == Kind::send && line.contains("bytes")) record_.seq = number(line, "bytes");
  if (record_.kind == Kind::send) read_carried(line);
  if (record_.kind != Kind::drop) return;
  record_.node = member(line, "to");
  if (record_.more == nullptr) details_ = {};
  details_.text = text(line, "reason"), record_.more = &details_;
}

// Of a program's message.
void RecordReader::read_body(const Json& line) {
  record_.type = core::MessageType::program;
  details_ = {.text = {}, .detail = text(line, "type"), .nodes = {}, .closed = {}, .fact = line["body"].dump()};
  record_.more = &details_;
}

void RecordReader::read_event(const Json& line) {
  record_.id = event_id(line.value("event", Json()));
  if (record_.kind == Kind::submit) {
    const std::string name = line.contains("name") ? text(line, "name") : planned_name(record_, scenario_, names_);
    if (!name.empty()) names_[record_.id] = name;
  }
  const bool placed = record_.kind == Kind::order || record_.kind == Kind::store || record_.kind == Kind::deliver;
  if (placed) record_.epoch = number(line, "epoch");
  if (placed || record_.kind == Kind::ack) record_.seq = number(line, "seq");
  if (record_.kind == Kind::reject) details_ = {.text = text(line, "reason")}, record_.more = &details_;
  if (!line.contains("depends_on")) return;
  event_ = {.id = record_.id, .depends_on = {}, .type = text(line, "type"), .payload = {}, .rejects = {}};
  for (const Json& cause : line["depends_on"]) event_.depends_on.push_back(event_id(cause));
  if (line.contains("client")) event_.client = text(line, "client"), event_.client_number = number(line, "number");
  if (line.contains("rejects")) event_.rejects = event_id(line["rejects"]);
  if (line.contains("voters")) {
    core::MemberSet voters(scenario_.group.members.size());
    for (const Json& voter : line["voters"]) voters.insert(member(voter));
    event_.payload = core::to_text(voters, scenario_.group.members.size());
  }
  try {
    if (line.contains("map")) event_.payload = payload_with(line["map"]);
  } catch (const Json::Error&) {
    wrong("`map` has neither a position nor stops");
  }
  record_.event = &event_;
}

void RecordReader::read_fault(const Json& line) {
  record_.number = number(line, "fault");
  details_ = {.text = text(line, "name")}, record_.more = &details_;
  for (const Json& node : line.value("nodes", Json::array())) details_.nodes.push_back(member(node));
  for (const Json& node : line.value("senders", Json::array())) details_.senders.push_back(member(node));
  for (const Json& node : line.value("receivers", Json::array())) details_.receivers.push_back(member(node));
  for (const Json& link : line.value("closed", Json::array())) {
    if (!link.is_array() || link.size() != 2) wrong("`closed` is a list of pairs of nodes");
    details_.closed.push_back({member(link[0]), member(link[1])});
  }
}

void RecordReader::read_city(const Json& line) {
  details_ = {}, record_.more = &details_;
  if (record_.kind == Kind::light) {
    const auto intersection = static_cast<std::uint32_t>(number(line, "intersection"));
    if (intersection == 0) wrong("`intersection` counts from 1");
    details_ = core::details_of(core::LightFact{{intersection - 1, approach(line.value("approach", Json()))},
                                                named<core::Colour>(line, "colour", kColourCount),
                                                {static_cast<std::int64_t>(number(line, "until"))}});
    return;
  }
  const auto unit = [&](const char* field) { return line.value(field, Json()).is_null() ? "" : text(line, field); };
  const Json beds = line.value("beds_free", Json());
  if (!beds.is_number_integer()) wrong("`beds_free` is a whole number");
  details_ = core::details_of(core::DispatchFact{text(line, "crash"),
                                                 named<core::DispatchStep>(line, "step", core::kDispatchSteps),
                                                 unit("ambulance"), unit("hospital"), beds.get<std::int64_t>()});
}

std::string RecordReader::text(const Json& line, const char* field) const {
  const Json value = line.value(field, Json());
  if (!value.is_string()) wrong("a " + line["kind"].get<std::string>() + " has a text `" + field + "`");
  return value;
}

std::uint64_t RecordReader::number(const Json& line, const char* field) const {
  const Json value = line.value(field, Json());
  if (!value.is_number_unsigned())
    wrong("a " + line["kind"].get<std::string>() + " has a whole number `" + field + "`");
  return value;
}

core::Member RecordReader::member(const Json& value) const {
  if (value.is_null()) return core::kNobody;
  const auto& members = scenario_.group.members;
  const auto found = std::find_if(members.begin(), members.end(), [&](const auto& one) { return value == one.name; });
  if (found == members.end()) wrong("there is no node " + value.dump() + " in the header");
  return static_cast<core::Member>(found - members.begin());
}

core::Member RecordReader::member(const Json& line, const char* field) const {
  if (!line.contains(field)) wrong("a " + line["kind"].get<std::string>() + " names a node as `" + field + "`");
  return member(line[field]);
}

core::EventId RecordReader::event_id(const Json& value) const {
  if (value.is_null()) return {};
  const auto id = value.is_string() ? core::event_named(scenario_.group, value.get<std::string>()) : std::nullopt;
  if (!id) wrong("no event's id: " + value.dump() + "; it is like \"n1:5\"");
  return *id;
}

std::uint32_t RecordReader::approach(const Json& value) const {
  const core::LightsPlan& plan = scenario_.group.apps.of<core::CityPlan>().lights;
  for (std::uint32_t one = 0; one < plan.approaches; ++one)
    if (const std::string name = core::name_of_approach(plan, one); value == name || value.dump() == name) return one;
  wrong("there is no approach " + value.dump());
}

template <class Enum>
Enum RecordReader::named(const Json& line, const char* field, std::size_t count) const {
  const std::string value = text(line, field);
  for (std::size_t i = 0; i < count; ++i)
    if (value == name_of(static_cast<Enum>(i))) return static_cast<Enum>(i);
  wrong("this program knows no " + std::string(field) + " \"" + value + "\"");
}

void RecordReader::wrong(const std::string& what) const {
  throw BadInput(trace_.path() + ":" + std::to_string(trace_.line()) + ": " + what);
}

}  // namespace tools
