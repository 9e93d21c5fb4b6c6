// An index of the leader's log: the newest event of each client in it. The client table alone would forget a client
// within milliseconds if thousands submit at once, and their events would then have to be rejected as uncertain.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <string>

#include "core/order/client_table.hpp"
#include "core/order/log.hpp"

namespace core {

class LoggedClients {
 public:
  // An earlier leader may have had a shorter log, and rejected an event as uncertain. Its client submits that again, so
  // the events that it has sent behind it must be rejected, too. Their `since` lies before that rejection.
  explicit LoggedClients(const Log& log) : base_{log.base().seq}, end_{base_} {
    for (const Entry& entry : log.up_to(log.size())) {
      append(*entry.event);
      if (rejected_by(*entry.event).number != 0 && entry.event->payload == kUncertain) base_ = end_;
    }
  }

  // To be called once for each new entry. Returns its position.
  Seq append(const Event& entry) {
    ++end_;
    if (rejected_by(entry).number != 0 && !entry.depends_on.empty()) keep_first_copy(entry);
    if (entry.client.empty()) return end_;
    Newest& newest = clients_[entry.client];
    newest = {std::max(newest.number, entry.client_number), end_};
    return end_;
  }
  // The log has dropped its entries up to `base`.
  void begin_after(Seq base) {
    base_ = std::max(base_, base);
    std::erase_if(clients_, [&](const auto& client) { return client.second.seq <= base; });
  }

  // These two are as in ClientTable.
  [[nodiscard]] bool repeats(const Event& event) const {
    const auto found = clients_.find(event.client);
    return found != clients_.end() && found->second.number >= event.client_number;
  }
  [[nodiscard]] bool is_complete_after(Seq position) const { return position >= base_; }

  // The ordered copy of an event that is rejected as a repetition; otherwise the event itself.
  [[nodiscard]] EventId first_copy_of(EventId event) const {
    const auto found = first_copies_.find(event);
    return found == first_copies_.end() ? event : found->second;
  }

 private:
  void keep_first_copy(const Event& rejection) {
    constexpr std::size_t kMost = 100'000;
    first_copies_.emplace(rejection.rejects, rejection.depends_on.front());
    repetitions_.push_back(rejection.rejects);
    for (; repetitions_.size() > kMost; repetitions_.pop_front()) first_copies_.erase(repetitions_.front());
  }

  struct Newest {
    std::uint64_t number = 0;
    Seq seq = 0;
  };

  Seq base_, end_;
  std::map<std::string, Newest> clients_;
  std::map<EventId, EventId> first_copies_;
  std::deque<EventId> repetitions_;  // its keys, the oldest first
};

}  // namespace core
