// The records of a node as server-sent events for the live page. Rare records are sent one by one, with the fields of
// traces. Of deliveries, which come with every event, only the last and their number are sent.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>

#include "core/group/config.hpp"
#include "core/trace/record.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

class EventStream {
 public:
  static constexpr std::size_t kKept = 200;  // events for listeners that come later; at most half of them frequent
  // Frequent records between two calls of flush(). Others are only counted.
  static constexpr std::size_t kMostAtOnce = 20;
  static constexpr core::Duration kDeliveryInterval = core::Duration::s(1);

  // `boot`: a number that differs for each start of the program.
  explicit EventStream(std::uint64_t boot) : boot_{std::to_string(boot)} {}

  // `record.at`: time since the start of the program. `named`: the config with the members' own names. `is_replay`: the
  // last delivery, which may be this record, is of an earlier event (replay_watch.hpp).
  void on(const core::Config& config, const core::Config& named, const core::Record& record, bool is_replay);
  // Returns the new events, of type `record`. A listener that reconnects sends the id of its last event.
  std::string flush(const core::Config& config, const core::Config& named, core::Instant now);
  // The kept events after this id; all of them if the id is unknown.
  [[nodiscard]] std::string after(std::string_view id) const;

 private:
  struct Kept {
    std::uint64_t number;
    bool frequent;
    std::string text;
  };

  void keep(const net::Json& record, bool frequent);
  void drop_oldest();
  void add_deliveries(const core::Config& config, const core::Config& named);

  std::string boot_;
  std::uint64_t number_ = 0, sent_ = 0;  // of the last event, and of the last that flush() has returned
  std::deque<Kept> kept_;
  std::size_t new_frequent_ = 0, left_out_ = 0;  // since flush()
  core::Record delivered_;                       // the last delivery
  std::string type_;                             // of its event
  std::uint64_t deliveries_ = 0;                 // since the last event about them
  bool replays_ = false;                         // those are a replay
  core::Instant deliveries_sent_{};
};

}  // namespace tools
