#include "tools/runs/report/event_lines.hpp"

#include <utility>

#include "core/order/client_table.hpp"
#include "sim/base/text/group_text.hpp"
#include "tools/base/inert_text.hpp"

namespace tools {

std::optional<StoryLine> EventLines::on(const core::Record& record) {
  constexpr std::size_t kMostNamed = 8;  // with more, a long story leaves them out
  const std::string* const name = name_in(record, record.id);
  if (name == nullptr && record.kind == core::Kind::reject) return of_rejected(record);
  std::string text = name != nullptr ? of_named(record, inert_text(*name, Keep::nothing)) : of_other(record);
  if (text.empty()) return std::nullopt;
  const bool minor = name == nullptr || scenario_.events.size() > kMostNamed;
  return StoryLine{record.at, record.kind, record.node, std::move(text), minor, minor ? Stays::no : Stays::always};
}

void EventLines::on_fate(const core::Record& record) {
  if (record.more == nullptr) return;
  for (const std::string& name : record.more->carried) missed_.emplace(name, record.peer);
}

std::string EventLines::of_named(const core::Record& record, const std::string& name) {
  if (record.kind == core::Kind::submit) undecided_.insert(record.id);
  if (record.kind != core::Kind::deliver && record.kind != core::Kind::reject) return text_.sentence(record);
  const bool was_missed = missed_.erase({*name_in(record, record.id), record.node}) > 0;
  if (undecided_.erase(record.id) == 0) return was_missed ? text_.sentence(record) : "";
  if (record.kind == core::Kind::reject) return name + " is rejected: " + record.more->text;
  return name + " is delivered as #" + std::to_string(record.seq) + ", first at " + text_.name(record.node);
}

// An event that its node has turned away has no id. Of a client's second copy, the story tells the move instead.
std::optional<StoryLine> EventLines::of_rejected(const core::Record& record) {
  const bool is_second_copy = record.more != nullptr && record.more->text == core::kRepeated;
  if (is_second_copy && sim::has_load_clients(scenario_)) return std::nullopt;
  if (std::exchange(record.id.number == 0 ? told_refusal_ : told_rejection_, true)) return std::nullopt;
  const std::string text = text_.sentence(record) + " (the first such case)";
  return StoryLine{record.at, record.kind, record.node, text, false, Stays::always};
}

// A wait is told when it ends, if it took a heartbeat interval. Of waits that overlap, only one is.
std::string EventLines::of_other(const core::Record& record) {
  if (record.kind == core::Kind::hold) held_.insert_or_assign(record.id, Hold{record.at, record.more->awaited});
  if (record.kind != core::Kind::release) return "";
  const auto hold = held_.extract(record.id);
  if (hold.empty() || hold.mapped().since < told_until_) return "";
  if (record.at - hold.mapped().since < scenario_.group.timing.heartbeat_interval) return "";
  told_until_ = record.at;
  std::vector<std::string> awaited;
  for (const core::EventId event : hold.mapped().awaited) awaited.push_back(text_.name(event, record));
  return text_.sentence(record) + " in its causal buffer: it waited for " + list_text(awaited);
}

}  // namespace tools
