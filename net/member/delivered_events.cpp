#include "net/member/delivered_events.hpp"

#include "core/group/names.hpp"
#include "net/member/event_data.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

DeliveredEvents::DeliveredEvents(const core::Node& node, const core::Config& config, net::EventHistory history,
                                 bool is_new)
    : node_{node}, config_{config}, history_{std::move(history)}, recorded_{node.parts().log.delivered()} {
  if (is_new) history_.clear();
  // The last process may have ended between a snapshot and the history of it, or by a failed sync of that.
  const core::Log& log = node.log();
  history_.remove_newest(log.base().seq, log.size());
  for (core::Seq seq = log.base().seq + 1; seq <= recorded_; ++seq)
    history_.add(seq, log.at(seq).epoch, *log.at(seq).event);
  history_.flush();
}

// Only snapshots make the log drop entries. So the history is written with each of them, and needless without.
void DeliveredEvents::on(const core::Record& record) {
  if (record.kind != core::Kind::deliver && record.kind != core::Kind::snapshot) return;
  recorded_ = record.seq;
  if (config_.snapshot_every == 0 || record.kind == core::Kind::snapshot) flushed_ = record.seq;
  if (config_.snapshot_every == 0) return;
  if (record.kind == core::Kind::deliver) history_.add(record.seq, record.epoch, *record.event);
  if (record.kind == core::Kind::snapshot) history_.flush(net::EventHistory::Sync::now);  // the log has dropped them
  // The node may be a snapshot ahead of its records.
  const core::SnapshotRef& newest = node_.parts().log.snapshot();
  const bool is_newest = newest != nullptr && newest->state.at.seq == record.seq;
  if (!is_newest && record.seq != node_.log().base().seq && record.seq % config_.snapshot_every != 0) return;
  snapshot_passed_ = flushed_ = record.seq;
  history_.flush();
}

std::vector<core::Entry> DeliveredEvents::entries_from(core::Seq seq, std::size_t bytes) const {
  const core::Log& log = node_.log();
  if (seq > log.base().seq) return log.piece(seq - 1, recorded_, bytes);
  std::vector<core::Entry> entries;
  for (std::size_t size = 0; size <= bytes;) {
    std::vector<core::Entry> file = history_.read(seq + entries.size());
    if (file.empty()) break;
    for (auto entry = file.begin(); entry != file.end() && size <= bytes; ++entry) {
      size += size_of(*entry->event);
      entries.push_back(std::move(*entry));
    }
  }
  return entries;
}

net::Json DeliveredEvents::from(core::Seq seq) const {
  const core::Seq base = node_.log().base().seq;
  if (seq == 0) seq = first();
  const std::vector<core::Entry> entries = entries_from(seq, net::EventHistory::kFileBytes);
  if (entries.empty() && seq <= base && base <= recorded_) return {{"type", "GONE"}, {"next", next_after(seq)}};
  net::Json events = net::Json::array();
  for (const auto& [number, epoch, event] : entries) {
    events.push_back({{"seq", number},
                      {"id", core::name_of(config_, event->id)},
                      {"type", event->type},
                      {"payload", net::json_of_bytes(event->payload)}});
    if (net::Json data = event_data(config_, *event); !data.is_null()) events.back()["data"] = std::move(data);
  }
  return {{"type", "EVENTS"}, {"has_leader", node_.leader() != core::kNobody}, {"events", std::move(events)}};
}

const core::Event* DeliveredEvents::at(core::Seq seq) const {
  const core::Log& log = node_.log();
  if (seq > log.base().seq) return seq <= log.size() ? log.at(seq).event.get() : nullptr;
  if (read_.empty() || seq < read_.front().seq || seq > read_.back().seq) read_ = history_.read(seq);
  return read_.empty() ? nullptr : read_[seq - read_.front().seq].event.get();
}

core::Seq DeliveredEvents::first_missing(core::Seq from) const {
  const core::Seq missing = history_.first_missing(from);
  return missing <= history_end() ? missing : 0;
}

std::vector<EventRange> DeliveredEvents::gaps_from(core::Seq from) const {
  std::vector<EventRange> gaps;
  for (core::Seq first = first_missing(from); first != 0; first = first_missing(gaps.back().last + 1))
    gaps.push_back({first, std::min(next_after(first) - 1, history_end())});
  return gaps;
}

core::Seq DeliveredEvents::fill(core::Seq first, std::span<const core::Entry> entries) {
  const core::Seq end = std::min(next_after(first), history_end() + 1);
  core::Seq next = first;
  while (next < end && next - first < entries.size() && entries[next - first].seq == next) ++next;
  history_.flush();
  history_.fill(entries.first(next - first));
  return next;
}

}  // namespace tools
