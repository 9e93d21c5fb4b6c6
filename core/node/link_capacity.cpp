#include "core/node/link_capacity.hpp"

#include <algorithm>

#include "core/order/outbox.hpp"

namespace core {
// The bytes of all entries that were committed since the last call.
std::uint64_t LinkCapacity::count_committed(const ReplicatedLog& log) {
  const Seq before = std::max(counted_, log.entries().base().seq);
  counted_ = log.commit();
  std::uint64_t bytes = 0;
  for (Seq seq = before + 1; seq <= std::min(counted_, log.entries().size()); ++seq)
    bytes += size_of(*log.entries().at(seq).event);
  return bytes;
}

void LinkCapacity::on_following(const Context& c, const ReplicatedLog& log, std::uint64_t waiting) {
  since_ = Instant::never();  // a measurement ends with the leadership in which it began
  moved_ = rate_ = 0;
  if (thin_rate_ == kUnanswered && c.now >= unanswered_until_) thin_rate_ = 0;
  if (thin_rate_ == 0) return;
  const auto interval_ms = static_cast<std::uint64_t>(c.config.timing.heartbeat_interval.ns / 1'000'000);
  load_ =
      std::max((count_committed(log) + waiting) * 1000 / std::max<std::uint64_t>(interval_ms, 1), load_ - load_ / 4);
}

void LinkCapacity::on_leading(const Context& c, const ReplicatedLog& log, bool saturated) {
  const std::uint64_t bytes = count_committed(log);
  open_ = saturated ? 0 : std::min(open_ + 1, kSeveral + 1);
  if (open_ == kSeveral) {
    since_ = Instant::never();
    moved_ = rate_ = thin_rate_ = 0;
  }
  if (open_ >= kSeveral) return;
  if (since_ == Instant::never()) {
    since_ = c.now;
    return;
  }
  moved_ += bytes;
  const Duration time = c.now - since_;
  if (time < c.config.timing.heartbeat_interval * kSeveral) return;
  // Acknowledgements may wait in queues for seconds: a quorum may have taken all that is under way.
  rate_ = thin_rate_ = load_ =
      (moved_ + kWindowBytes) / static_cast<std::uint64_t>(std::max<std::int64_t>(time.ns / 1'000'000, 1)) * 1000 + 1;
}

void LinkCapacity::probe(const Context& c, std::uint64_t rate, const MemberSet& voters) {
  const Duration interval = c.config.timing.heartbeat_interval;
  const Duration pause = thin_rate_ == kUnanswered ? c.config.timing.answer_timeout : Duration{};
  if (c.now < probed_ + std::max(interval * kSeveral, pause)) return;
  constexpr std::uint64_t kLeast = 4 << 10, kMost = 512 << 10;
  const std::uint64_t bytes = rate / 500 * static_cast<std::uint64_t>(interval.ns / 1'000'000);
  probed_ = c.now;
  taken_ = MemberSet{c.config.size()};
  empty_.clear();
  const std::uint32_t empty = c.make(Probe{c.now, {}});
  const std::uint32_t full = c.make(Probe{c.now, std::string(std::clamp(bytes, kLeast, kMost), ' ')});
  for (Member to = 0; to < c.config.size(); ++to)
    if (to != c.self && voters.has(to)) c.out.send(to, empty), c.out.send(to, full);
}

bool LinkCapacity::on_probe_ack(const Context& c, Member from, const ProbeAck& m, std::size_t quorum) {
  if (m.sent != probed_ || taken_.has(from)) return false;
  if (thin_rate_ != kUnanswered) {
    if (m.bytes == 0) return empty_.emplace(from, c.now), false;
    const auto empty = empty_.find(from);
    // If the empty probe was lost or overtaken, the whole round trip counts: the transfer cannot have taken longer.
    const Instant began = empty == empty_.end() ? probed_ : empty->second;
    if (c.now > began + c.config.timing.heartbeat_interval / 2) return false;
  }
  taken_.insert(from);
  if (taken_.count() + 1 != quorum) return false;
  thin_rate_ = 0;
  return true;
}

}  // namespace core
