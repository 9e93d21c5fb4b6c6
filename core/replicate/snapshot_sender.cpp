#include "core/replicate/snapshot_sender.hpp"

#include <algorithm>

#include "core/order/outbox.hpp"

namespace core {
namespace {

constexpr Duration kLongestStandstill = Duration::s(60);
constexpr std::uint64_t kLeastKept = 64 << 20;

StateSync piece_of_snapshot(const KeptSnapshot& snapshot, Epoch epoch, std::uint64_t offset, std::size_t length) {
  std::string piece = snapshot.bytes.substr(offset, length);
  const std::uint64_t sum = checksum(piece);
  return {epoch, snapshot.state.at, snapshot.bytes.size(), snapshot.checksum, offset, std::move(piece), sum};
}

}  // namespace

void SnapshotSender::offer(const Context& c, Member to, Epoch epoch, const SnapshotRef& newest) const {
  const auto transfer = transfers_.find(to);
  const bool begun = transfer != transfers_.end() && transfer->second.snapshot != nullptr;
  const SnapshotRef& snapshot = begun ? transfer->second.snapshot : newest;
  if (snapshot == nullptr) return;
  c.send(to, piece_of_snapshot(*snapshot, epoch, 0, snapshot->bytes.size() > kPieceBytes ? kOfferBytes : kPieceBytes));
}

void SnapshotSender::on_request(const Context& c, Member from, const StateWanted& m, const SnapshotRef& newest) {
  if (newest == nullptr) return;
  Transfer& transfer = transfers_[from];
  if (transfer.snapshot == nullptr)
    transfer = {.snapshot = newest,
                .has = newest->state.at.seq,
                .most_kept = std::max<std::uint64_t>(kLeastKept, 2 * newest->bytes.size()),
                .moved = c.now};
  if (transfer.snapshot->state.at != m.at) return offer(c, from, m.epoch, newest);
  if (transfer.plan(c, m.offset))
    c.send(from, piece_of_snapshot(*transfer.snapshot, m.epoch, m.offset, transfer.length));
}

// Pieces grow while heartbeats need not wait long behind them. After a repeat, the answer may be to an earlier copy, so
// its time is only a lower bound.
bool SnapshotSender::Transfer::plan(const Context& c, std::uint64_t wanted) {
  const Timing& timing = c.config.timing;
  const Duration took = wait.so_far(c.now);
  // The peer may have the start of the last piece from another member. That is no answer to it.
  const bool unanswered = wanted >= offset && wanted - offset < length;
  if (unanswered) {
    if (!wait.is_overdue(c.now)) return false;
    wait.on_repeat(c);
    length = std::min<std::uint64_t>(length, kPieceBytes);
  } else if (wanted > offset) {
    const bool repeated = wait.is_repeated();
    wait.on_next(c);
    if (!repeated) round_trip = std::min(round_trip, took);
    const Duration queued = repeated ? took : took - round_trip;
    if (queued < timing.heartbeat_interval / 4) length *= 2;
    if (queued > timing.heartbeat_interval) length /= 2;
  } else {
    wait.on_first(c);
  }
  length = std::clamp<std::uint64_t>(length, kLeastPiece, kMostPiece);
  offset = wanted;
  moved = c.now;
  return true;
}

void SnapshotSender::on_commit(Instant now, Member peer, Seq commit, const SnapshotRef& newest) {
  const auto found = transfers_.find(peer);
  if (found == transfers_.end() || commit < found->second.has) return;
  Transfer& transfer = found->second;
  transfer.snapshot.reset();
  if (commit > transfer.has) transfer.moved = now;
  transfer.has = commit;
  if (commit >= newest->state.at.seq) transfers_.erase(found);
}

// While the link is faster than the load, the log grows by less than the snapshot's size during a transfer.
Seq SnapshotSender::prune(const Context& c, const Log& log) {
  std::erase_if(transfers_, [&](const auto& one) {
    const Transfer& transfer = one.second;
    std::uint64_t kept = 0;
    for (Seq seq = transfer.has + 1; seq <= log.size(); ++seq) kept += size_of(*log.at(seq).event);
    return kept > transfer.most_kept || c.now - transfer.moved > kLongestStandstill;
  });
  Seq unneeded = log.size();
  for (const auto& [peer, transfer] : transfers_) unneeded = std::min(unneeded, transfer.has);
  return unneeded;
}

}  // namespace core
