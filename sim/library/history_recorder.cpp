#include "sim/library/history_recorder.hpp"

#include <stdexcept>

#include "core/group/names.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/library/replica_check.hpp"

const bellwether::RecordedEvent& bellwether::RunHistory::at(const std::string& id) const {
  if (!index.contains(id)) throw std::out_of_range("the history has no event " + sim::shown(id));
  return events.at(index.at(id));
}

namespace sim {
namespace {

std::string event_line(const bellwether::RecordedEvent& event) {
  const auto seconds = [](std::int64_t time) { return in_seconds(core::Duration{time}); };
  std::string line =
      seconds(event.submitted_ns) + "  " + event.id + " " + shown(event.type) + " " + shown(event.payload);
  for (const std::string& cause : event.causes) line += ", after " + cause;
  line += event.delivered() ? ": seq " + std::to_string(event.seq()) : ": never delivered";
  if (event.acknowledged_ns) line += ", acknowledged at " + seconds(*event.acknowledged_ns);
  if (event.rejected_ns) line += ", rejected at " + seconds(*event.rejected_ns);
  return line;
}

}  // namespace

void HistoryRecorder::on(const core::Record& record) {
  using core::Kind;
  if (record.id.number == 0) return;
  const std::string id = core::name_of(group_, record.id);
  const std::string node = core::name_of(group_, record.node);
  const std::int64_t at = (record.at - core::Instant{}).ns;
  if (record.kind == Kind::submit) {
    history_.index[id] = history_.events.size();
    history_.events.push_back(
        {{record.event->type, record.event->payload}, core::metadata_of(group_, *record.event), node, at});
  }
  const auto found = history_.index.find(id);
  if (found == history_.index.end()) return;  // an entry of the group itself
  bellwether::RecordedEvent& event = history_.events[found->second];
  if (record.kind == Kind::deliver) event.deliveries.push_back({node, at, record.seq});
  if (record.kind == Kind::ack && !event.acknowledged_ns) event.acknowledged_ns = at;
  if (record.kind == Kind::reject && !event.rejected_ns) event.rejected_ns = at;
}

std::string history_text(const bellwether::RunHistory& history) {
  constexpr std::size_t kMostLines = 20;
  const std::size_t count = history.events.size();
  std::string text;
  for (std::size_t i = 0; i < count && i < kMostLines; ++i) text += "  " + event_line(history.events[i]) + "\n";
  return count > kMostLines ? text + "  and " + std::to_string(count - kMostLines) + " more\n" : text;
}

}  // namespace sim
