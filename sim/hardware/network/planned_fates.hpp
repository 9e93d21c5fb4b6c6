// The messages whose fate the scenario prescribes (`messages:`). Finds them by counting the messages of each type on
// each link; types and links without a prescribed fate are not counted.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

// `never`: the scenario does not say when.
struct PlannedFate {
  bool drop = false;
  core::Instant at = core::Instant::never();    // arrival
  core::Instant copy = core::Instant::never();  // arrival of a duplicate
  // The places in Scenario::messages of the items that say so.
  static constexpr std::uint32_t kNoItem = UINT32_MAX;
  std::uint32_t item = kNoItem, item_of_copy = kNoItem;
};

class PlannedFates {
 public:
  explicit PlannedFates(const std::vector<MessageFate>& fates);

  [[nodiscard]] bool empty() const { return lanes_.empty(); }

  // To be called exactly once for each message that is sent, and (without a type) for each notice of a broken
  // connection. Null: the scenario prescribes nothing for it. Valid as long as this object. `called`: see MessageFate.
  // `carried`: the names of its single events.
  const PlannedFate* next(core::Link link, std::optional<core::MessageType> type, std::string_view called = {},
                          std::span<const std::string> carried = {});
  // How many messages that this item could mean next() has counted.
  [[nodiscard]] std::uint64_t counted(const MessageFate& item) const;

 private:
  struct Planned {
    std::uint64_t nth = 1;
    PlannedFate fate;
  };
  // The messages of one type on one link.
  struct Lane {
    std::uint64_t key = 0;  // see key_of()
    std::string called;                   // see MessageFate::lane()
    std::uint64_t sent = 0;               // messages so far
    std::size_t next = 0, end = 0;        // range in planned_ of the fates that are still to come
    std::optional<PlannedFate> others{};  // by `nth: all`
  };

  [[nodiscard]] std::size_t lane_of(std::uint64_t key, std::string_view called) const;  // none: the number of lanes
  const PlannedFate* next_in_lane(std::uint64_t key, std::string_view called);

  std::vector<Planned> planned_;
  std::vector<Lane> lanes_;  // by key
};

}  // namespace sim
