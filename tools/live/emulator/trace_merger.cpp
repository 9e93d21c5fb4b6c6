#include "tools/live/emulator/trace_merger.hpp"

#include <algorithm>
#include <utility>

namespace tools {

using core::Kind;

void TraceMerger::on(const core::Record& record) {
  if (record.kind == Kind::light) return add_own(record, record.at);
  const core::Instant at = std::exchange(changed_at_, std::nullopt).value_or(log_.now());
  if (record.kind == Kind::resume) earliest_[record.node] = at;
  add_own(record, at);
}

void TraceMerger::on_change() {
  if (!changed_at_) changed_at_ = log_.now();
}

void TraceMerger::on_stop(const core::Record& record, core::Instant since) {
  earliest_[record.node] = std::max({since, earliest_[record.node], complete_until_});
  add_own(record, earliest_[record.node]);
}

void TraceMerger::add_own(const core::Record& record, core::Instant at) {
  OwnedRecord owned = copy_of(record);
  owned.record.at = at;
  std::deque<OwnedRecord>& queue = queues_.back();
  const auto place = std::ranges::upper_bound(queue, at, {}, [](const OwnedRecord& one) { return one.record.at; });
  queue.insert(place, std::move(owned));
}

void TraceMerger::collect(std::span<const core::Member> running, NodeOutputListener& listener) {
  complete_until_ = log_.complete_until(running);  // before reading: what is written from now on is later
  for (std::size_t i = 0; i < earliest_.size(); ++i) read(static_cast<core::Member>(i), listener);
}

void TraceMerger::collect_last(core::Member member, NodeOutputListener& listener) {
  log_.end_record(member);
  read(member, listener);
}

void TraceMerger::read(core::Member member, NodeOutputListener& listener) {
  while (log_.read_record(member, bytes_)) {
    NodeOutput output = node_output_from(bytes_);
    if (const auto* command = std::get_if<core::LampCommand>(&output)) {
      listener.on_lamp_command(*command);
      continue;
    }
    if (auto* line = std::get_if<sim::MemberLine>(&output)) {
      listener.on_member_line(std::move(*line));
      continue;
    }
    OwnedRecord owned = std::get<OwnedRecord>(std::move(output));
    owned.record.at = earliest_[member] = std::max(owned.record.at, earliest_[member]);
    listener.on_record(owned.record);
    queues_[member].push_back(std::move(owned));
  }
}

std::optional<OwnedRecord> TraceMerger::next() {
  std::deque<OwnedRecord>* first = nullptr;
  for (auto& queue : queues_)
    if (!queue.empty() && (first == nullptr || queue.front().record.at < first->front().record.at)) first = &queue;
  if (first == nullptr || first->front().record.at > complete_until_) return std::nullopt;
  OwnedRecord owned = std::move(first->front());
  first->pop_front();
  number_message(owned.record);
  return owned;
}

// The sender gives a message one number for all receivers; in the trace it has one number for each receiver.
void TraceMerger::number_message(core::Record& record) {
  if (record.kind != Kind::send && record.kind != Kind::recv && record.kind != Kind::drop) return;
  const bool sent = record.kind == Kind::send;
  const core::Member from = sent ? record.node : record.peer, to = sent ? record.peer : record.node;
  record.number = messages_.try_emplace({from, to, record.number}, messages_.size() + 1).first->second;
}

}  // namespace tools
