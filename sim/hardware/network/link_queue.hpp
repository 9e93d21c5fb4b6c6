// The messages that wait for a thin link. Their arrivals are scheduled when they are sent, by the bandwidth of that
// moment. When the link gets its bandwidth back, they come sooner.
#pragma once

#include <deque>
#include <map>
#include <utility>

#include "core/trace/record.hpp"
#include "sim/hardware/network/link_models.hpp"

namespace sim {

// The new times of arrivals, by their links and old times.
class SoonerArrivals {
 public:
  void add(core::Link link, core::Instant was, core::Instant is);

  [[nodiscard]] bool empty() const { return !any_; }
  [[nodiscard]] core::Instant of(core::Link link, core::Instant was) const;

 private:
  std::map<std::pair<core::Link, core::Instant>, core::Instant> times_;
  bool any_ = false;
};

class LinkQueue {
 public:
  struct Message {
    std::size_t bytes = 0;
    core::Instant begin, end;  // of its transmission
    // never(): there is none, or the scenario prescribes it.
    core::Instant arrival = core::Instant::never(), copy = core::Instant::never();
    core::Instant not_before{};  // the arrival of the messages that it must not overtake
    bool keeps_order = true;
  };

  void add(core::Instant now, const Message& message);
  // Transmits what is left by this model, if that is quicker. Returns by how much sooner the link is free.
  core::Duration drain(core::Instant now, const LinkModels::Ready& model, core::Link link, SoonerArrivals& sooner);

 private:
  void forget_sent(core::Instant now);

  std::deque<Message> waiting_;
};

}  // namespace sim
