// Clients that hide nothing: few requests, in the same instant, on fresh keys, with values that never recur. Each key
// is read after all faults. Only `lin-kv` and `total-order` have them; other tests keep their random clients.
#pragma once

#include "sim/search/styles/draft.hpp"

namespace sim {

class Collisions {
 public:
  // `hop`: the usual latency. REQUIRES: the draft has its `until`, and outlives this.
  Collisions(Draft& draft, Duration hop);

  void add(Duration at, const std::vector<Member>& nodes);
  void end();  // puts them into the draft

 private:
  void ask(Duration at, Member node, const std::string& type, const std::string& fields);
  std::string new_value() { return std::to_string(++values_); }

  Draft& draft_;
  Duration hop_;
  bool with_cas_;
  std::uint64_t keys_ = 0, values_ = 0;
  std::multimap<Duration, PlannedEvent> requests_;
};

}  // namespace sim
