// Sends snapshots, one piece for each request. A transfer keeps its snapshot when newer ones are taken, and the log
// keeps what follows it until the peer has caught up. So it ends whenever the link is faster than the load.
#pragma once

#include <map>

#include "core/order/log.hpp"
#include "core/order/snapshot.hpp"
#include "core/replicate/answer_wait.hpp"
#include "core/step/context.hpp"

namespace core {

class SnapshotSender {
 public:
  static constexpr std::size_t kOfferBytes = 256;
  static constexpr std::size_t kLeastPiece = 8 << 10, kMostPiece = 512 << 10;

  // Sends a small snapshot whole. Of a large one, so little that repeats cost nothing: the peer asks for the rest.
  void offer(const Context& c, Member to, Epoch epoch, const SnapshotRef& newest) const;
  void on_request(const Context& c, Member from, const StateWanted& m, const SnapshotRef& newest);
  // The peer has committed so far.
  void on_commit(Instant now, Member peer, Seq commit, const SnapshotRef& newest);
  // Gives up transfers that stand still or fall behind. Returns up to which entry the others let the log be dropped.
  Seq prune(const Context& c, const Log& log);

  [[nodiscard]] bool empty() const { return transfers_.empty(); }
  static void fields(auto& m, auto&& visit) { visit("transfers", m.transfers_); }

 private:
  struct Transfer {
    SnapshotRef snapshot{};                                   // null: it has arrived
    Seq has = 0;                                              // the peer needs the entries after this one
    std::uint64_t most_kept = 0;                              // bytes of those
    std::uint64_t offset = UINT64_MAX, length = kLeastPiece;  // of the last piece
    AnswerWait wait{};                                        // for that piece
    Instant moved{};                                          // when a piece was last sent, or the peer has advanced
    Duration round_trip = Duration::forever();                // the least that a piece has taken

    // Chooses the length of the piece at this offset. False: it is still on its way.
    bool plan(const Context& c, std::uint64_t wanted);
    static void fields(auto& m, auto&& visit) {
      visit("has", m.has), visit("offset", m.offset), visit("length", m.length), visit("moved", m.moved);
      visit("wait", m.wait), visit("round_trip", m.round_trip);
    }
  };

  std::map<Member, Transfer> transfers_;
};

}  // namespace core
