#include "tools/runs/report/key_lines.hpp"

#include <algorithm>
#include <array>

#include "tools/runs/trace/record_text.hpp"

namespace tools {
namespace {

using core::Kind;

// Other records have a line anyway, or do not reach a story.
bool is_told(const sim::When& when) {
  constexpr std::array kKinds{Kind::submit, Kind::order,    Kind::commit, Kind::deliver,
                              Kind::ack,    Kind::dispatch, Kind::light};
  return when.type.empty() && std::ranges::count(kKinds, when.kind) > 0;
}

}  // namespace

KeyLines::KeyLines(const sim::Scenario& scenario) : scenario_{scenario} {
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const auto* const when = std::get_if<sim::When>(&scenario.faults[i].trigger);
    if (when != nullptr && is_told(*when) && is_followed(i)) watches_.emplace(i, Watch{when});
  }
}

// A list of hundreds of faults is generated; what a person has added stands at one of its ends.
bool KeyLines::is_followed(std::uint64_t fault) const {
  constexpr std::uint64_t kAtEachEnd = 50;
  return fault < kAtEachEnd || fault + kAtEachEnd >= scenario_.faults.size();
}

Stays KeyLines::on_fault(const core::Record& record, bool has_line) {
  const bool is_first = is_followed(record.number) && told_.emplace(record.kind, record.number).second;
  const Stays stays = is_first ? Stays::always : Stays::if_few;
  if (!has_line)
    for (const core::Member node : record.more->nodes) struck_[node] = stays;
  if (is_first && record.kind == Kind::fault) next_leader_ = Stays::always;
  return stays;
}

Stays KeyLines::on_node(const core::Record& record) {
  const Stays struck = std::exchange(struck_[record.node], Stays::no);
  const bool leaves_first = record.kind == Kind::leave && leavers_.insert(record.node).second;
  return record.kind == Kind::start || leaves_first ? Stays::always : struck;
}

void KeyLines::on(const core::Record& record) {
  for (auto& [fault, watch] : watches_) {
    const sim::When& when = *watch.when;
    const bool counts = when.kind == record.kind && (when.node == core::kNobody || when.node == record.node) &&
                        record.at >= core::Instant{} + when.after.value_or(core::Duration{});
    if (!counts || ++watch.seen != when.nth) continue;
    const RecordText text{scenario_};
    const bool is_of_city = record.kind == Kind::dispatch || record.kind == Kind::light;
    watch.cause = is_of_city ? text.predicate(record) : text.sentence(record);
  }
}

std::string KeyLines::cause_of(const core::Record& record) const {
  const auto found = watches_.find(record.number);
  if (record.kind != Kind::fault || found == watches_.end() || found->second.cause.empty()) return "";
  return " (after " + found->second.cause + ")";
}

}  // namespace tools
