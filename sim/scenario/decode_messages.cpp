// messages: the fate of single messages, in place of a random one.
#include <optional>
#include <set>
#include <tuple>

#include "sim/scenario/format_messages.hpp"
#include "sim/scenario/key_reader.hpp"

namespace sim {
namespace {

using What = MessageFate::What;

void decode_result(Fields& fields, MessageFate& fate, Context& context) {
  fields.need_one("the result", {"drop", "at", "copy"});
  bool dropped = true;
  fields.truth("drop", dropped);
  if (!dropped) context.problems.add(fields.value("drop"), "drop: only 'drop: true' is possible; else leave it out");
  const Duration end = context.scenario.duration;
  if (fields.duration("at", fate.at, {}, end)) fate.what = What::arrive;
  if (fields.duration("copy", fate.at, {}, end)) fate.what = What::copy;
}

using Fates = std::set<std::tuple<core::Link, std::optional<core::MessageType>, std::string, std::uint64_t, What>>;

// A message has each fate once at most, and one that is dropped has no other.
void check_others(const yaml::Node& item, const MessageFate& fate, Fates& fates, Problems& problems) {
  const auto has = [&](What what) { return fates.contains({fate.link, fate.type, fate.lane(), fate.nth, what}); };
  if (has(fate.what)) {
    problems.add(item, "messages: another item does the same to this message; keep one");
  } else if (has(What::drop) || (fate.what == What::drop && (has(What::arrive) || has(What::copy)))) {
    problems.add(item, "messages: another item drops this message or lets it arrive; keep one of them");
  }
  fates.insert({fate.link, fate.type, fate.lane(), fate.nth, fate.what});
}

void check_event(const Fields& fields, const MessageFate& fate, Context& context) {
  if (fate.event.empty()) return;
  if (context.programs)
    return context.problems.add(fields.key("event"), "event: which message of a program carries what is not known; "
                                                     "use `nth`");
  if (fate.type != core::MessageType::submit && fate.type != core::MessageType::order)
    context.problems.add(fields.key("event"), "event: only SUBMIT and ORDER carry events; use `nth`");
  decode_event_name(fields.value("event"), "event", context);
}

void decode_fate(const yaml::Node& item, Fates& fates, Context& context) {
  Problems& problems = context.problems;
  const std::size_t before = problems.count();
  MessageFate fate{.link = {core::kNobody, core::kNobody}, .at = {}};
  Fields fields(item, "messages", problems);
  KeyReader reader{fields, context};
  if (fields.value("nth").text == "all") {
    fate.nth = MessageFate::kAll;
    reader.skip("nth");
  }
  format::message_keys(fate, reader, context.programs);
  if (context.programs) fate.type = core::MessageType::program;
  if (fate.called == name_of(core::MessageType::program)) fate.called.clear();
  check_event(fields, fate, context);
  decode_result(fields, fate, context);
  fields.finish();
  const auto [from, to] = fate.link;
  if (problems.count() != before || from == core::kNobody || to == core::kNobody) return;
  if (from == to) return problems.add(fields.value("to"), "to: a node has no link to itself");
  if (!fate.type && fate.what != What::arrive)
    return problems.add(item, "messages: LINK_DOWN arrives once and is never lost; only `at` is possible");
  check_others(item, fate, fates, problems);
  context.scenario.messages.push_back(fate);
}

}  // namespace

void decode_messages(const yaml::Node& list, Context& context) {
  if (context.scenario.transport == TransportModel::tcp && !list.items.empty())
    context.problems.add(list,
                         "messages: with `transport: tcp`, a message has no fate of its own; use a `link` or `cut` "
                         "fault, or leave out `transport`");
  Fates fates;
  for (const yaml::Node& item : list.items) decode_fate(item, fates, context);
}

}  // namespace sim
