// The visitor of record_fields.hpp that gives the values of a record to `Out`: a line of JSON, or the words of a
// sentence. `Out` has number(), text(), texts() and raw(), which takes JSON.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/apps/city/names.hpp"
#include "core/group/names.hpp"
#include "sim/base/text/json.hpp"
#include "tools/runs/trace/map_json.hpp"
#include "tools/runs/trace/record_fields.hpp"

namespace tools::record_form {

enum class OtherEvents : bool { by_id, by_name };

template <class Out>
class FieldWriter {
  using Name = std::string_view;

 public:
  FieldWriter(Out& out, const core::Record& record, const sim::Scenario& scenario, OtherEvents others)
      : out_{out}, record_{record}, scenario_{scenario}, others_{others} {}

  void write() { visit_fields(record_, *this, scenario_); }

  [[nodiscard]] const core::Details& details() const { return *record_.more; }
  [[nodiscard]] const core::Event& event() const { return *record_.event; }
  void optional(Name, bool is_there, const auto& fields) {
    if (is_there) fields();
  }
  void told(Name name, const auto& tell) { put(name, tell()); }
  template <class Fact>
  void fact(const Fact&, const auto& fields) {
    const Fact fact = core::fact_in<Fact>(details());
    fields(fact);
  }

  void operator()(Name name, auto number, Whole) { out_.number(name, number); }
  void operator()(Name name, std::uint32_t number, FromOne) { out_.number(name, number + 1); }
  void operator()(Name name, std::uint64_t index, Item) { out_.number(name, index); }
  void operator()(Name name, core::Instant time, Time) { out_.number(name, time.ns); }
  void operator()(Name name, bool flag, Flag) {
    if (flag) out_.raw(name, "true");
  }
  void operator()(Name name, const std::string& text, Text) { out_.text(name, text); }
  void operator()(Name name, const std::string& text, TextOrNull) {
    text.empty() ? out_.raw(name, "null") : out_.text(name, text);
  }
  void operator()(Name name, const std::vector<std::string>& texts, Texts) { out_.texts(name, texts); }
  void operator()(Name name, auto word, Word) { out_.text(name, name_of(word)); }
  void operator()(Name name, core::Member node, Node) {
    node == core::kNobody ? out_.raw(name, "null") : out_.text(name, node_name(node));
  }
  void operator()(Name name, const std::vector<core::Member>& nodes, Nodes) {
    std::vector<std::string> names;
    names.reserve(nodes.size());
    for (const core::Member node : nodes) names.push_back(node_name(node));
    out_.texts(name, names);
  }
  void operator()(Name name, const std::vector<core::Link>& links, Links) {
    Json pairs = Json::array();
    for (const core::Link link : links) pairs.push_back(Json::array({node_name(link.from), node_name(link.to)}));
    out_.raw(name, json_text(pairs));
  }
  void operator()(Name name, core::EventId id, Id) {
    id.number == 0 ? out_.raw(name, "null") : out_.text(name, core::name_of(scenario_.group, id));
  }
  void operator()(Name name, core::EventId id, Mention) { out_.text(name, mention(id)); }
  void operator()(Name name, const std::vector<core::EventId>& ids, Mentions) {
    std::vector<std::string> mentions;
    mentions.reserve(ids.size());
    for (const core::EventId id : ids) mentions.push_back(mention(id));
    out_.texts(name, mentions);
  }
  void operator()(Name name, const core::Record& record, EventName) {
    if (const std::string* called = name_in(record, record.id)) out_.text(name, *called);
  }
  void operator()(Name name, const core::Record& record, MessageType) { out_.text(name, type_of_message(record)); }
  void operator()(Name name, const std::string& json, Body) { out_.raw(name, json); }
  void operator()(Name name, const std::string& payload, Voters) {
    std::vector<core::Member> voters;
    const core::MemberSet set = core::voters_in(payload, scenario_.group.size());
    for (core::Member member = 0; member < scenario_.group.size(); ++member)
      if (set.has(member)) voters.push_back(member);
    (*this)(name, voters, Nodes{});
  }
  void operator()(Name name, const core::Event& event, Map) {
    if (const Json map = map_json(event); !map.is_null()) out_.raw(name, json_text(map));
  }
  void operator()(Name name, std::uint32_t approach, Approach) {
    const core::LightsPlan& plan = scenario_.group.apps.of<core::CityPlan>().lights;
    const std::string called = core::name_of_approach(plan, approach);
    plan.approaches == 4 ? out_.text(name, called) : out_.raw(name, called);
  }

 private:
  void put(Name name, const std::string& text) { out_.text(name, text); }
  void put(Name name, const std::optional<Json>& value) {
    if (value) value->is_string() ? out_.text(name, value->text()) : out_.raw(name, json_text(*value));
  }
  [[nodiscard]] const std::string& node_name(core::Member node) const { return scenario_.group.members.at(node).name; }
  [[nodiscard]] std::string mention(core::EventId id) const {
    const std::string* const called = others_ == OtherEvents::by_name ? name_in(record_, id) : nullptr;
    return called != nullptr ? *called : core::name_of(scenario_.group, id);
  }

  Out& out_;
  const core::Record& record_;
  const sim::Scenario& scenario_;
  OtherEvents others_;
};

}  // namespace tools::record_form
