// What the nodes of a run have sent to each other.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/trace/record.hpp"

namespace sim {

struct SentTotals {
  struct Amount {
    std::uint64_t messages = 0, bytes = 0;
  };
  using ByType = std::array<Amount, core::kMessageTypes>;
  static constexpr std::size_t kMostProgramTypes = 64;  // all further ones count as PROGRAM

  ByType by_type{};
  ByType before_faults{};                                           // up to the first fault
  std::map<std::string, std::uint64_t, std::less<>> of_programs{};  // by the types that they give their messages
  std::vector<std::uint64_t> bytes{};                               // by sender

  [[nodiscard]] std::uint64_t messages() const {
    std::uint64_t sum = 0;
    for (const Amount& amount : by_type) sum += amount.messages;
    return sum;
  }

  // REQUIRES: a `send` of a member.
  void add(const core::Record& send) {
    Amount& amount = by_type[static_cast<std::size_t>(send.type)];
    ++amount.messages;
    amount.bytes += send.seq;
    bytes[send.node] += send.seq;
  }

  void add_of_program(std::string_view type) {
    auto found = of_programs.find(type);
    if (found == of_programs.end()) {
      const bool has_room = of_programs.size() < kMostProgramTypes && !type.empty();
      found = of_programs.emplace(has_room ? type : name_of(core::MessageType::program), 0).first;
    }
    ++found->second;
  }
};

}  // namespace sim
