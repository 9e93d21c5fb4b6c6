// The different link models of a run. Each is prepared once and then known by a number.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "sim/hardware/network/latency_table.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

class LinkModels {
 public:
  struct Ready {
    LinkModel model;
    const LatencyTable* latency;
    std::uint64_t whole_ns_per_byte = 0;  // 0: it is no whole number. With the usual rates, it saves a division

    // Time that the sender needs to put so many bytes on the link, rounded up to whole nanoseconds.
    [[nodiscard]] Duration transmission(std::size_t bytes) const {
      if (whole_ns_per_byte != 0) return {static_cast<std::int64_t>(bytes * whole_ns_per_byte)};
      return {
          static_cast<std::int64_t>((bytes * kNsPerByteAtOneBit + model.bits_per_second - 1) / model.bits_per_second)};
    }
  };

  // Number of the model equal to this one, which is added if it is new. The first one gets 0.
  std::uint32_t number_of(const LinkModel& model);
  // REQUIRES: number_of() has returned this number.
  [[nodiscard]] const Ready& operator[](std::uint32_t number) const { return models_[number]; }

 private:
  static constexpr std::uint64_t kNsPerByteAtOneBit = 8'000'000'000;  // a byte takes so many ns at one bit a second

  const LatencyTable& table_of(const Latency& latency);

  struct Table {
    Latency latency;
    LatencyTable table;
  };
  std::vector<Ready> models_;
  std::deque<Table> tables_;  // a deque, because models_ points into it
};

}  // namespace sim
