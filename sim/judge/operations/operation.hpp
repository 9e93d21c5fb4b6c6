// The history of a test: what clients asked, and what they were answered. Checkers read nothing else.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/base/text/json.hpp"

namespace tools {

struct Operation {
  enum class Result : std::uint8_t {
    ok,       // answered
    failed,   // certainly without effect
    unknown,  // no answer in time, or one that leaves open whether it takes effect, now or later
  };

  std::uint32_t client = 0;           // a client has one operation at a time; after an unknown one it gets a new number
  core::Member node = core::kNobody;  // that was asked
  Json request;                       // the body, as in {"type": "read", "key": 3}, without msg_id
  Json answer;                        // the body of the answer, or null
  core::Instant begin, end;           // end: of an unknown one, Instant::never()
  Result result = Result::unknown;
  bool last = false;         // one of the final reads, when all faults are over and the group has had time to recover
  std::uint64_t msg_id = 0;  // of the request: the client's first one has 1
  // Of a read of a set, if not empty: its elements, in place of those in `answer`. See packed_elements.hpp.
  std::vector<std::pair<std::uint32_t, std::uint32_t>> packed{};

  // "c3:12", request 12 of client c3: its name in traces.
  [[nodiscard]] std::string name() const { return "c" + std::to_string(client) + ":" + std::to_string(msg_id); }
};
using History = std::vector<Operation>;  // by `begin`

// Why a history is wrong.
struct Contradiction {
  std::string rule;                     // "lost-broadcast", "not-linearizable"
  std::string detail;                   // one or two sentences that name values, operations, nodes and times
  std::vector<std::size_t> operations;  // that contradict each other, as indices in the history, ascending; few
};

}  // namespace tools
