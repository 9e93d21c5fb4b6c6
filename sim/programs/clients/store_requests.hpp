// The requests of Maelstrom's workload `lin-kv` (read, write, cas) as operations of the replicated key-value store.
// Reads go through the log like all others, so they never see an old value.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/event/submission.hpp"
#include "core/trace/record.hpp"
#include "sim/judge/operations/wire.hpp"

namespace tools {

// Maelstrom's error codes. After the last one a client does not know whether its request had an effect.
constexpr int kUnavailable = 11, kMalformedRequest = 12, kNoSuchKey = 20, kOtherValue = 22, kUnknownResult = 13;

// The event for a request, or the body of an error.
std::variant<core::Submission, Json> event_for(const Json& request);

// The body of the answer. `result`: what the store adds to the trace, "x = 2" or "x = 7, not 1"
// (core/apps/key_value/key_value.cpp).
Json answer_for(const Json& request, std::string_view result);

// The requests whose events the group has not decided yet.
class PendingRequests {
 public:
  struct Answered {
    WireMessage request;
    Json answer;  // a body
  };

  void add(core::EventId event, WireMessage request) { requests_.emplace(event, std::move(request)); }
  // What can be answered after this record of the node. REQUIRES: it gets all records, in order.
  std::vector<Answered> on(const core::Record& record);

 private:
  std::map<core::EventId, WireMessage> requests_;
  std::string result_;  // of the operation that was applied last
};

}  // namespace tools
