// workload, `event`: a single event and the events that it depends on.
#include <algorithm>

#include "core/apps/key_value/key_value.hpp"
#include "sim/scenario/format_workload.hpp"
#include "sim/scenario/key_reader.hpp"

namespace sim {
namespace {

void check_name(Fields& fields, PlannedEvent& event, Context& context) {
  if (event.name.empty()) return;
  const std::string problem = name_problem(event.name);
  if (!problem.empty()) {
    context.problems.add(fields.value("event"), "event: " + problem);
  } else if (context.events.contains(event.name)) {
    context.problems.add(fields.value("event"), "event: another event is called " + quoted(event.name) + " already");
  }
}

// The event that depends on it is submitted at `at`.
std::optional<std::uint32_t> decode_cause(const yaml::Node& node, Duration at, Context& context) {
  const std::optional<std::uint32_t> cause = decode_event_name(node, "after", context);
  if (!cause) return std::nullopt;
  const Duration before = context.scenario.events[*cause].at;
  if (before > at) {
    context.problems.add(node, "after: " + quoted(node.text) + " is submitted later (" + show(before) +
                                   ") than this event (" + show(at) + ")");
  }
  return cause;
}

// A list of names, or one name.
void decode_causes(const yaml::Node& node, PlannedEvent& event, Context& context) {
  const std::vector<yaml::Node> single{node};
  for (const yaml::Node& item : node.list() ? node.items : single) {
    const auto cause = decode_cause(item, event.at, context);
    if (!cause) continue;
    if (std::count(event.after.begin(), event.after.end(), *cause) > 0)
      context.problems.add(item, "after: " + quoted(item.text) + " is in the list twice");
    event.after.push_back(*cause);
  }
  std::sort(event.after.begin(), event.after.end());
}

}  // namespace

std::optional<std::uint32_t> decode_event_name(const yaml::Node& node, std::string_view key, Context& context) {
  const auto found = node.scalar() ? context.events.find(node.text) : context.events.end();
  if (found != context.events.end()) return found->second;
  Words known;
  for (const auto& [name, place] : context.events) known.push_back(name);
  const std::string above = key == "after" ? " above this one" : " of the workload";
  const std::string what = node.scalar() ? "no event" + above + " is called " + quoted(node.text)
                                         : "expected the name of an event, not " + kind_in_words(node);
  context.problems.add(node, std::string{key} + ": " + what + (known.empty() ? "" : hint(node.text, known)));
  return std::nullopt;
}

Parsed<std::string> format::parse_operation(std::string_view text) {
  if (core::key_value_event(std::string{text})) return std::string{text};
  return Parsed<std::string>::wrong(quoted(text) +
                                    " is not an operation; give put KEY VALUE, get KEY, or cas KEY EXPECTED VALUE");
}

void decode_event(Fields& fields, Context& context) {
  PlannedEvent event;
  format::event_keys(event, KeyReader{fields, context});
  check_name(fields, event, context);
  if (const yaml::Node* after = fields.find("after")) decode_causes(*after, event, context);
  fields.finish();
  context.events.try_emplace(event.name, static_cast<std::uint32_t>(context.scenario.events.size()));
  context.scenario.events.push_back(std::move(event));
}

}  // namespace sim
