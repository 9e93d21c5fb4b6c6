// For the expectation `available_within`: measures how long a node of a connected majority fails all its requests. An
// outage lasts from the begin of its first failed request to the begin of its last, so the time that a client waits
// does not count. A served request ends it, and so does any disturbance of the group.
#pragma once

#include <map>
#include <vector>

#include "sim/check/connectivity.hpp"
#include "sim/check/verdict.hpp"

namespace sim {

// It is a request that sets a node up, such as `init`, or the answer to one.
bool sets_up(const core::Record& record);
// It is an `answer` to a client of the test, and has a result or a refusal that tells the state of the data.
bool is_served(const core::Record& record);

// REQUIRES: everything given outlives it, and processes each record first.
class Availability {
 public:
  Availability(const Scenario& scenario, const Connectivity& connectivity, const Electorate& electorate)
      : scenario_{scenario}, connectivity_{connectivity}, electorate_{electorate} {}

  void on(const core::Record& record);  // `request` or `answer`
  void on_disturbance();
  [[nodiscard]] Expectation answer() const;

 private:
  struct Outage {
    core::Member node = core::kNobody;
    core::Instant from;
    Duration length;
  };

  const Scenario& scenario_;
  const Connectivity& connectivity_;
  const Electorate& electorate_;
  std::map<core::EventId, core::Instant> open_;    // requests since the last disturbance, with their begin
  std::map<core::Member, core::Instant> failing_;  // since when
  std::map<core::Member, core::Instant> served_;   // when last
  Outage longest_;
  bool judged_ = false;
};

}  // namespace sim
