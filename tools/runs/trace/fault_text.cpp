#include "tools/runs/trace/fault_text.hpp"

#include <algorithm>

#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/group_text.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/format_network.hpp"
#include "sim/scenario/json/key_writer.hpp"
#include "sim/scenario/message_items.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/units.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Record;

constexpr std::size_t kMostValueColumns = 100;

// As in a scenario file.
std::string without_quotes(const Json& value) {
  std::string text = json_text(value);
  std::erase(text, '"');
  return text;
}

// What {values} means in the words of a fault.
struct ValuesText {
  const sim::Scenario& scenario;

  std::string operator()(const sim::LinkFault& link) const {
    std::string text;
    sim::format::link_keys(
        link.patch, [&](const char* key, const auto& value, const auto& kind, const sim::format::About&) {
          if (value)
            text += (text.empty() ? "" : ", ") + without_quotes(KeyWriter{scenario}.json(value, kind)) + " " + key;
        });
    return link.patch.types.empty() ? text : text + " for " + list_text(link.patch.types);
  }
  std::string operator()(const sim::ClockFault& clock) const {
    const bool steps = clock.step != core::Duration{} || !clock.drift_ppm;
    const std::string drift = clock.drift_ppm ? "drifts by " + sim::show_ppm(*clock.drift_ppm) : "";
    const std::string step = steps ? "jumps by " + sim::show(clock.step) : "";
    return drift + (drift.empty() || step.empty() ? "" : " and ") + step;
  }
  std::string operator()(const sim::DiskFault& disk) const {
    if (disk.what == sim::DiskFault::What::slow) return without_quotes(latency_json(disk.latency));
    if (disk.what != sim::DiskFault::What::io_error) return disk.file.empty() ? "" : " (" + disk.file + ")";
    const std::string files = disk.file.empty() ? "" : "of " + disk.file + " ";
    return disk.once ? "the next sync " + files + "fails" : "syncs " + files + "fail";
  }
  std::string operator()(const sim::RunCommand& run) const { return cut(run.command, kMostValueColumns); }
  std::string operator()(const sim::InputLine& input) const { return cut(input.line, kMostValueColumns); }
  std::string operator()(const auto&) const { return ""; }
};

// "links from n2", "link from n1 to n2 and back".
std::string ends_text(const core::Details& fault, const sim::Action* action, const core::Config& group) {
  const auto* link = std::get_if<sim::LinkFault>(action);
  if (link == nullptr || fault.senders.empty()) return "links of " + members_text(fault.nodes, group);
  const bool from_all = fault.senders.size() == group.size(), to_all = fault.receivers.size() == group.size();
  const std::string from = members_text(fault.senders, group), to = members_text(fault.receivers, group);
  if (from_all && to_all) return "all links";
  if (to_all) return (link->both ? "links of " : "links from ") + from;
  if (from_all) return (link->both ? "links of " : "links to ") + to;
  return (fault.nodes.size() == 2 ? "link from " : "links from ") + from + " to " + to +
         (link->both ? " and back" : "");
}

// A trace may come without the faults of its scenario: then only the record's own fields are known.
std::string fault_words(const Record& record, const sim::Scenario& scenario) {
  const sim::FaultType& type = sim::type_of(record, scenario);
  const std::string& key = record.more->text;
  if (type.effects == 0) return key + (record.kind == Kind::heal ? " ends: {links}" : ": {links}");
  if (type.has(sim::effect::kDegradeLinks) && sim::action_of(record, scenario) == nullptr)
    return record.kind == Kind::heal ? "{ends}: end of their fault" : "{ends}: a fault";
  if (record.kind == Kind::heal) return std::string{type.ends};
  if (sim::action_of(record, scenario) == nullptr) {
    if (type.has(sim::effect::kClock | sim::effect::kDisk)) return "the " + key + " of {nodes} fails";
    if (type.has(sim::effect::kUse)) return key + " for {nodes}";
  }
  const bool on_files = !sim::node_traits(scenario).use_simulated_disk && !type.begins_on_files.empty();
  return std::string{on_files ? type.begins_on_files : type.begins};
}

}  // namespace

std::string fault_text(const Record& record, const sim::Scenario& scenario) {
  const core::Details& more = *record.more;
  std::string text = fault_words(record, scenario);
  const auto fill = [&](std::string_view placeholder, const auto& value) {
    if (const std::size_t at = text.find(placeholder); at != std::string::npos)
      text.replace(at, placeholder.size(), value());
  };
  fill("{nodes}", [&] { return members_text(more.nodes, scenario.group); });
  fill("{is}", [&] { return more.nodes.size() > 1 ? "are" : "is"; });
  fill("{links}", [&] { return links_text(more.closed, scenario.group); });
  const sim::Action* action = sim::action_of(record, scenario);
  fill("{ends}", [&] { return ends_text(more, action, scenario.group); });
  fill("{values}",
       [&] { return action != nullptr ? std::visit(ValuesText{scenario}, *action) : ""; });  // last: users' text
  return text;
}

std::string fate_text(const core::Record& record, const sim::Scenario& scenario) {
  const sim::MessageFate& item = scenario.messages.at(record.number);
  const std::string text = sim::fate_text(item, record.at, scenario.group);
  if (record.more == nullptr || item.nth == sim::MessageFate::kAll) return text;
  const std::vector<std::string>& names = record.more->carried;
  return text + "; it carries " + (names.empty() ? "no named event" : list_text(names));
}

}  // namespace tools
