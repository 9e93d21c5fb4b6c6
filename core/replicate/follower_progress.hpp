// A follower's side of replication: how far its log equals the log of its leader, entries that came too early, and what
// it has asked for.
#pragma once

#include <algorithm>
#include <map>

#include "core/base/backoff.hpp"
#include "core/message/message.hpp"
#include "core/order/log.hpp"

namespace core {

struct FollowerProgress {
  static constexpr std::size_t kMostBytes = 4 << 20;

  Seq matched = 0;  // in this epoch, since this start; 0: nothing compared yet
  Seq wanted = 0;   // the highest seq known to exist in this epoch's log
  Instant moved;    // when `matched` last grew
  Backoff nack;
  Point asked;                        // the place the last NACK named
  Seq asked_until = 0;                // and the end of the gap, if it knew one
  Instant heard{};                    // Route::received_until when the last NACK was sent
  std::map<Seq, Order> out_of_order;  // came too early; by the seq that they follow
  std::size_t out_of_order_bytes = 0;

  void keep(const Order& order);
  // The last missing entry after `have` of which this node knows, which is where the last kept entries begin: so all
  // gaps up to there are asked for at once. 0: unknown, all that follows is missing. (Entries that follow `have` itself
  // did not connect there: so `have` is not in the leader's log.)
  [[nodiscard]] Seq gap_end(Seq have) const {
    return out_of_order.empty() || out_of_order.rbegin()->first < have ? 0 : out_of_order.rbegin()->first;
  }
  // Takes out the first kept entries that connect to `log` now. False: there are none.
  bool next_connected(const Log& log, Order& out);

  static void fields(auto& m, auto&& visit) {
    visit("matched", m.matched), visit("wanted", m.wanted), visit("moved", m.moved), visit("nack", m.nack);
    visit("asked", m.asked), visit("asked_until", m.asked_until), visit("heard", m.heard);
    visit("out_of_order", m.out_of_order);
  }
};

}  // namespace core
