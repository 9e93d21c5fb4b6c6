#include "core/replicate/follower_progress.hpp"

namespace core {

void FollowerProgress::keep(const Order& order) {
  const std::size_t bytes = size_of(Message{.from = kNobody, .body = order});
  if (out_of_order_bytes + bytes > kMostBytes) return;  // it will be repeated
  if (out_of_order.try_emplace(order.previous.seq, order).second) out_of_order_bytes += bytes;
}

bool FollowerProgress::next_connected(const Log& log, Order& out) {
  for (auto next = out_of_order.begin(); next != out_of_order.end() && next->first <= log.size(); ++next) {
    if (!log.has(next->second.previous)) continue;
    out = std::move(next->second);
    out_of_order.erase(next);
    out_of_order_bytes -= std::min(out_of_order_bytes, size_of(Message{.from = kNobody, .body = out}));
    return true;
  }
  return false;
}

}  // namespace core
