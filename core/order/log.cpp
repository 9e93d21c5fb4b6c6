#include "core/order/log.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "core/event/prefetch.hpp"
#include "core/order/outbox.hpp"

namespace core {
namespace {

// Only the last owner of an event touches more than its counts. REQUIRES: more than 3 * kPrefetchAhead entries.
void prefetch_for_release(std::span<const Entry> next) {
  prefetch_counts(next[3 * kPrefetchAhead].event);
  if (const EventRef& event = next[2 * kPrefetchAhead].event; event.use_count() == 1) prefetch(event);
  if (const EventRef& event = next[kPrefetchAhead].event; event.use_count() == 1) {
    __builtin_prefetch(event->payload.data(), 1);
    __builtin_prefetch(event->payload.data() + event->payload.size(), 1);
  }
}

}  // namespace

Point Log::conflict_hint(Point point) const {
  const auto newer = std::upper_bound(entries_.begin(), entries_.end(), point.epoch,
                                      [](Epoch epoch, const Entry& entry) { return epoch < entry.epoch; });
  const Seq last = base_.seq + static_cast<Seq>(newer - entries_.begin());
  return point_at(std::max(base_.seq, std::min(point.seq, last)));
}

std::vector<Entry> Log::piece(Seq after, Seq last, std::size_t bytes) const {
  std::vector<Entry> out;
  std::size_t taken = 0;
  for (Seq seq = after + 1; seq <= std::min(last, size()) && (out.empty() || taken < bytes); ++seq) {
    if (seq + kPrefetchAhead <= size()) prefetch(at(seq + kPrefetchAhead).event);
    if (!out.empty() && is_large(*at(seq).event)) break;
    out.push_back(at(seq));
    taken += size_of(*at(seq).event);
  }
  return out;
}

bool Log::follow(Point previous, std::span<const Entry> entries) {
  for (const Entry& entry : entries) {
    if (entry.seq != previous.seq + 1 || entry.epoch < previous.epoch || entry.event == nullptr) return false;
    previous = entry.point();
  }
  return true;
}

std::size_t Log::first_new(std::span<const Entry> entries) const {
  std::size_t i = 0;
  while (i < entries.size() && (entries[i].seq <= base_.seq || has(entries[i].point()))) ++i;
  return i;
}

void Log::write(std::span<const Entry> entries) {
  check(!entries.empty() && entries.front().seq > base_.seq && entries.front().seq <= size() + 1, "a log has no gaps");
  if (entries.front().seq <= size()) entries_.resize(entries.front().seq - base_.seq - 1);
  // In larger steps than a vector's own: each moves all entries, to memory that is not in the cache.
  if (const std::size_t needed = entries_.size() + entries.size(); needed > entries_.capacity())
    entries_.reserve(4 * needed);
  entries_.insert(entries_.end(), entries.begin(), entries.end());
}

void Log::begin_after(Point base) {
  if (base.seq <= base_.seq) return;
  const auto dropped = static_cast<std::size_t>(has(base) ? base.seq - base_.seq : entries_.size());
  const std::span<Entry> all = entries_;
  const std::size_t kept = all.size() - dropped;
  for (std::size_t i = 0; i < std::max(kept, dropped); ++i) {
    if (i + 3 * kPrefetchAhead < dropped) prefetch_for_release(all.subspan(i));
    all[i] = i < kept ? std::move(all[dropped + i]) : Entry{};
  }
  entries_.resize(kept);
  base_ = base;
}

}  // namespace core
