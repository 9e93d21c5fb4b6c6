// faults: when a fault strikes, and for how long.
#include <algorithm>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/format_faults.hpp"
#include "sim/scenario/key_reader.hpp"

namespace sim {
namespace {

constexpr std::int64_t kMostRepeats = 1'000'000;

std::optional<Trigger> decode_at(Fields& fields, Context& context) {
  At at;
  if (!fields.get("at", at.at, parse_duration)) return std::nullopt;
  const Duration end = context.scenario.duration;
  if (fields.value("at").text.starts_with('+') && !context.scenario.faults.empty())
    context.problems.add(fields.value("at"),
                         "at: this counts from the start of the run, not from the fault before it; "
                         "write that time, without a +");
  if (at.at > end) {
    context.problems.add(fields.value("at"), "at: " + show(at.at) + " is after the end; duration is " + show(end));
  }
  return at;
}

std::optional<Trigger> decode_every(Fields& fields, Context& context) {
  const Duration end = context.scenario.duration;
  Every repeat{.every = {}, .from = {}, .until = end};
  format::every_keys(repeat, KeyReader{fields, context});
  if (repeat.every == Duration{}) return std::nullopt;
  if (!fields.has("from")) repeat.from = repeat.every;
  if (repeat.from > repeat.until) {
    context.problems.add(
        fields.value(fields.has("from") ? "from" : "every"),
        "every: the first strike at " + show(repeat.from) + " is after until (" + show(repeat.until) + ")");
  } else if ((repeat.until - repeat.from).ns / repeat.every.ns >= kMostRepeats) {
    context.problems.add(fields.value("every"), "every: this would strike more than 1000000 times");
  }
  return repeat;
}

std::optional<Trigger> decode_record(Fields& fields, Context& context) {
  const yaml::Node* node = fields.find("when");
  Duration plus;
  fields.duration("plus", plus, {}, context.scenario.duration);
  std::optional<When> when = node != nullptr ? decode_when(*node, context) : std::nullopt;
  if (!when) return std::nullopt;
  when->plus = plus;
  return *when;
}

// A key that goes with another one needs that.
void check_other_keys(const Fields& fields, Problems& problems) {
  using Pair = std::pair<std::string_view, std::string_view>;
  for (const auto& [key, trigger] :
       {Pair{"from", "every"}, Pair{"until", "every"}, Pair{"plus", "when"}, Pair{"wait", "rolling_restart"},
        Pair{"by", "rolling_restart"}}) {
    if (fields.has(key) && !fields.has(trigger) && !(key == "until" && fields.has("at"))) {
      problems.add(fields.key(key), quoted(key) + " goes with " + quoted(trigger) + ", which is not given");
    }
  }
}

std::optional<Trigger> decode_trigger(Fields& fields, Context& context) {
  fields.need_one("the time", {"at", "every", "when"});
  check_other_keys(fields, context.problems);
  const auto at = decode_at(fields, context);
  const auto every = decode_every(fields, context);
  const auto when = decode_record(fields, context);
  return at ? at : every ? every : when;
}

// `it` needs a record that belongs to a node.
Allowed allowed_targets(const Fields& fields, const std::optional<Trigger>& trigger) {
  if (!fields.has("when")) return Allowed::words;
  const When* when = trigger ? std::get_if<When>(&*trigger) : nullptr;
  if (when == nullptr) return Allowed::words_and_it;  // the trigger is what is wrong
  return belongs_to_node(when->kind) ? Allowed::words_and_it : Allowed::words;
}

std::string in_words(const Action& action) {
  const FaultType& type = type_of(action);
  return type.noun.empty() ? std::string{"a "} + type.key : std::string{type.noun};
}

void check_rolling(const Fields& fields, Problems& problems) {
  if (!fields.has("for"))
    problems.add(fields.key("rolling_restart"), "rolling_restart: say how long each node is down, as in 'for: 2s'");
  if (fields.has("every"))
    problems.add(fields.key("every"),
                 "every: a rolling restart takes its time, so it cannot be repeated; write one item for each");
}

// With `at`, `until` is another way to say `for`.
std::optional<Duration> length_until(const Fields& fields, const At& at, Problems& problems) {
  const std::optional<Duration> until = parse_duration(fields.value("until").text).value;
  if (fields.has("for"))
    problems.add(fields.key("until"), "only one of for and until can be given with at; keep one");
  else if (until && *until <= at.at)
    problems.add(fields.value("until"), "until: " + show(*until) + " is not after at (" + show(at.at) + ")");
  return until ? std::optional{*until - at.at} : std::nullopt;
}

void decode_fault(const yaml::Node& item, Context& context) {
  Fields fields(item, "faults", context.problems);
  const auto trigger = decode_trigger(fields, context);
  const auto action = decode_action(fields, allowed_targets(fields, trigger), context);
  std::optional<Duration> lasts;
  fields.duration("for", lasts, Duration{1}, Duration::s(360'000'000));
  fields.finish();
  if (!trigger || !action) return;
  const bool until = fields.has("until") && std::holds_alternative<At>(*trigger);
  if (until) lasts = length_until(fields, std::get<At>(*trigger), context.problems);
  if (has_effect(*action, effect::kCalm) && std::holds_alternative<Every>(*trigger)) {
    context.problems.add(fields.key("every"),
                         "every: a calm ends all faults, so it cannot be repeated; give at or when");
  }
  if (has_effect(*action, effect::kStopInTurn)) check_rolling(fields, context.problems);
  if (lasts && !can_end(*action)) {
    const std::string key = until ? "until" : "for";
    context.problems.add(fields.key(key), key + ": " + in_words(*action) + " has no end; leave '" + key + "' out");
  }
  context.scenario.faults.push_back({*trigger, *action, lasts, item.source == nullptr ? item.line : 0});
}

}  // namespace

void decode_faults(const yaml::Node& list, Context& context) {
  for (const yaml::Node& item : list.items) {
    decode_fault(item, context);
    context.items.note(item, context.scenario);
  }
}

}  // namespace sim
