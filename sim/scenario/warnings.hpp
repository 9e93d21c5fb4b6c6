// What a valid file asks for and cannot get: a load that never submits, an event at a node that is down, an expectation
// that no run can meet. A warning is certain from the file alone; what depends on the run gives none.
#pragma once

#include <vector>

#include "sim/scenario/downtime.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

// The items of the file from which the scenario's lists were made, in the same order.
struct Items {
  std::vector<const yaml::Node*> loads, events, membership, faults;

  // To be called after each item of the file that was decoded.
  void note(const yaml::Node& item, const Scenario& scenario);
};

// A scenario without mistakes, and the file that it comes from.
struct DecodedFile {
  const Scenario& scenario;
  const yaml::Node& root;
  const Items& items;
  Downtimes downtimes{scenario};
};

// In parts: the workload, the faults, what is expected, the timers, and what programs do not have.
void warn_of_workload(const DecodedFile& file, Problems& warnings);
void warn_of_faults(const DecodedFile& file, Problems& warnings);
void warn_of_expectations(const DecodedFile& file, Problems& warnings);
void warn_of_timing(const DecodedFile& file, Problems& warnings);
void warn_of_programs(const DecodedFile& file, Problems& warnings);

// The value of a key below a map, or the map itself if the key is not there.
const yaml::Node& value_in(const yaml::Node& map, std::string_view key);

inline bool gives_settle(const yaml::Node& root) {
  const yaml::Node& expect = value_in(root, "expect");
  return &value_in(expect, "settle") != &expect;
}

// Why the scenario cannot have so many of these records, for `when` and `at_least`; "": it can, as far as one knows.
std::string impossible_records(const Scenario& scenario, const When& record);

}  // namespace sim
