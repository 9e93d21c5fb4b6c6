#include "sim/hardware/network/link_queue.hpp"

#include <algorithm>

namespace sim {

using core::Instant;

// Messages that were to arrive together still do, so that they keep their order.
void SoonerArrivals::add(core::Link link, Instant was, Instant is) {
  Instant& time = times_[{link, was}];
  time = std::max(time, is);
  any_ = any_ || is < was;
}

Instant SoonerArrivals::of(core::Link link, Instant was) const {
  const auto found = times_.find({link, was});
  return found == times_.end() ? was : found->second;
}

void LinkQueue::add(Instant now, const Message& message) {
  forget_sent(now);
  waiting_.push_back(message);
}

void LinkQueue::forget_sent(Instant now) {
  while (!waiting_.empty() && waiting_.front().end <= now) waiting_.pop_front();
}

core::Duration LinkQueue::drain(Instant now, const LinkModels::Ready& model, core::Link link, SoonerArrivals& sooner) {
  forget_sent(now);
  core::Duration gain;
  for (Message& message : waiting_) {
    message.begin = std::max(now, message.begin - gain);
    const Instant end = std::min(message.end - gain, message.begin + model.transmission(message.bytes));
    gain = std::exchange(message.end, end) - end;
    message.not_before = sooner.of(link, message.not_before);
    for (Instant* const at : {&message.arrival, &message.copy})
      if (*at != Instant::never())
        sooner.add(link, *at, std::max(*at - gain, message.keeps_order ? message.not_before : now));
  }
  for (Message& message : waiting_)
    for (Instant* const at : {&message.arrival, &message.copy}) *at = sooner.of(link, *at);
  return gain;
}

}  // namespace sim
