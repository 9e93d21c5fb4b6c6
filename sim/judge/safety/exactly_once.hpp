// Checks, for `integrity`, that an event which its client has numbered is in the order at most once; and that it is
// there if a client of a load is told that it is ordered, or a repetition; and never if it is told that it is rejected.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/judge/verdict/findings.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// REQUIRES: all that is given outlives it.
class ExactlyOnce {
 public:
  ExactlyOnce(const core::Config& group, Findings& findings) : findings_{findings}, names_{group} {}

  // An event or a rejection is delivered for the first time. If the request was ordered before, this returns the
  // earlier event, and otherwise a null id.
  core::EventId on_first_delivery(const core::Record& record);
  // If the client is told that its request is ordered, this returns the request's event, and otherwise a null id.
  core::EventId on_answer(const core::Record& record);

 private:
  struct Decided {
    std::uint64_t number = 0;
    core::EventId event;  // null: it is rejected for good
    bool is_called_rejected = false;
  };
  using Numbers = std::vector<Decided>;  // ascending

  static Numbers::iterator place_of(Numbers& numbers, std::uint64_t number);

  void report_false_rejection(core::EventId request, core::EventId copy, core::Instant at);

  Findings& findings_;
  Names names_;
  std::map<std::string, Numbers> clients_;
  std::vector<Numbers*> of_loads_;  // by the number of the client; null: not looked up yet
};

}  // namespace sim
