// Measures, at a follower, how much the leader has to send and whether the follower's own events wait.
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

#include "core/message/message.hpp"
#include "core/order/outbox.hpp"
#include "core/placement/lag_constants.hpp"

namespace core {

class LoadMeter {
 public:
  void on_message_of_leader(const Message& message) {
    if (message.type() == MessageType::order || message.type() == MessageType::fragment) received_ += size_of(message);
  }

  // `crowded`: probes fill the links of the leader, so that less of the load arrives than there is.
  void on_heartbeat(Instant now, const Outbox& outbox, bool crowded) {
    const std::uint64_t mean = ((load_ * (lag::kLoadMemory - 1)) + std::exchange(received_, 0)) / lag::kLoadMemory;
    load_ = crowded ? std::max(load_, mean) : mean;
    if (marks_.empty() || marks_.back().next_number < outbox.next_number())
      marks_.push_back({outbox.next_number(), now});
    const std::uint64_t oldest = outbox.empty() ? outbox.next_number() : outbox.pending().front()->id.number;
    std::erase_if(marks_, [&](const Mark& mark) { return mark.next_number <= oldest; });
    backlog_age_ = outbox.pending().size() >= lag::kBacklog ? now - marks_.front().at : Duration{};
  }

  [[nodiscard]] std::uint64_t bytes_per_heartbeat() const { return load_; }
  // How long the oldest own event has waited, if several do.
  [[nodiscard]] Duration backlog_age() const { return backlog_age_; }

 private:
  // The own events before this number were there at this heartbeat.
  struct Mark {
    std::uint64_t next_number;
    Instant at;
  };

  std::uint64_t received_ = 0;  // since the last heartbeat
  std::uint64_t load_ = 0;
  std::vector<Mark> marks_;  // of undecided events
  Duration backlog_age_;
};

}  // namespace core
