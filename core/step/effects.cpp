#include "core/step/effects.hpp"

#include <algorithm>
#include <utility>

namespace core {

void Effects::persist(WriteAheadRecord record) {
  list_.push_back({Effect::Kind::persist, After::writes, kNobody, static_cast<std::uint32_t>(persists_.size())});
  persists_.push_back(std::move(record));
}

std::uint32_t Effects::make(Member from, Body&& body, Instant sent) {
  messages_.emplace_back(from, std::move(body), sent, 0);  // with a field left out, g++ would clear all of them first
  return static_cast<std::uint32_t>(messages_.size() - 1);
}

void Effects::send_back(Member self, Body&& body, Instant sent) {
  sends_back_ = true;
  send(self, make(self, std::move(body), sent));
}

void Effects::fact(const Record& record, After after) {
  list_.push_back({Effect::Kind::fact, after, kNobody, static_cast<std::uint32_t>(facts_.size())});
  facts_.push_back(record);
}

void Effects::fact(const Record& record, EventRef event, After after) {
  fact(record, after);
  facts_.back().event = event.get();
  kept_.push_back(std::move(event));
}

void Effects::fact(Record record, Details details) {
  record.more = &details_.emplace_front(std::move(details));
  fact(record);
}

void Effects::drop_facts_from(std::size_t first) {
  const auto is_fact = [](const Effect& effect) { return effect.kind == Effect::Kind::fact; };
  list_.erase(std::remove_if(list_.begin() + static_cast<std::ptrdiff_t>(first), list_.end(), is_fact), list_.end());
  notes_.clear();
}

void Effects::command(DeviceCommand command) {
  list_.push_back({Effect::Kind::command, After::writes, kNobody, static_cast<std::uint32_t>(commands_.size())});
  commands_.push_back(std::move(command));
}

void Effects::note(const Record& record) {
  notes_.emplace_back(record, nullptr);
}

void Effects::note(Record record, Details details) {
  auto kept = std::make_shared<const Details>(std::move(details));
  record.more = kept.get();
  notes_.emplace_back(record, std::move(kept));
}

void Effects::tell_all_notes(RecordSink& sink) {
  for (const auto& [record, details] : notes_) sink.on(record);
  notes_.clear();
}

void Effects::clear_all() {
  notes_.clear();
  list_.clear();
  persists_.clear();
  messages_.clear();
  facts_.clear();
  commands_.clear();
  kept_.clear();
  details_.clear();
  sends_back_ = false;
}

}  // namespace core
