#include "sim/hardware/machine/disk.hpp"

#include <utility>

#include "core/base/check.hpp"

namespace sim {

bool Disk::set(const Condition& condition) {
  condition_ = condition;
  return !condition.hangs && std::exchange(overdue_, false);
}

void Disk::write(const core::WriteAheadRecord& record) {
  core::check(!condition_.full, "nothing is written to a full disk");
  cache_.emplace_back(record);
  ++written_;
}

std::uint64_t Disk::write_in_background() {
  cache_.emplace_back();
  return ++written_;
}

void Disk::write_through(const core::WriteAheadRecord& record) {
  core::check(!condition_.full && cache_.empty(), "writes reach the disk in order, if there is room");
  synced_.apply(record);
}

Duration Disk::begin_sync() {
  syncing_ = cache_.size();
  return latency() == nullptr ? Duration{} : latency()->at(rng_.next());
}

bool Disk::sync() {
  overdue_ = condition_.hangs;
  if (!overdue_) apply_writes();
  return !overdue_;
}

void Disk::apply_writes() {
  const auto end = cache_.begin() + static_cast<std::ptrdiff_t>(syncing_);
  for (auto record = cache_.begin(); record != end; ++record)
    if (record->has_value()) synced_.apply(**record);
  cache_.erase(cache_.begin(), end);
  syncing_ = 0;
}

// A torn write keeps the first few records. A record that was cut in the middle does not count.
Disk::OnCrash Disk::crash(bool power_off) {
  const OnCrash rule = power_off && condition_.on_crash == OnCrash::kill ? OnCrash::lose_unsynced : condition_.on_crash;
  overdue_ = false;
  if (cache_.empty()) return rule;
  const std::uint64_t before = safe();
  if (rule == OnCrash::lose_unsynced)
    cache_.clear();
  else if (rule == OnCrash::torn_write || !cache_.front().has_value())
    cache_.resize(rng_.below(cache_.size() + 1));
  written_ = before + cache_.size();
  syncing_ = cache_.size();
  apply_writes();
  return rule;
}

bool Disk::read(Member self, std::uint64_t incarnation) {
  if (!damaged_) return true;
  damaged_ = false;
  synced_ = core::PersistentState::forgotten(self, incarnation);
  return false;
}

}  // namespace sim
