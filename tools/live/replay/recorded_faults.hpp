// The faults of a live run, from its trace, with the real times of their beginnings and ends. Crashes, restarts and
// faults of links are left out: recordings and message fates have them more exactly.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace tools {

struct RecordedFaults {
  std::vector<sim::Fault> faults;                              // in the order of their beginnings
  std::map<core::Member, std::size_t> crashes;                 // how many of its processes were killed or left
  std::set<std::pair<core::Member, std::size_t>> powered_off;  // which of them, from 0
  std::map<std::pair<core::Member, std::uint64_t>, core::Instant> starts;  // by incarnation
  std::set<core::Member> paused_at_end;
  std::vector<std::pair<core::Instant, std::vector<core::Link>>>
      closed;  // each change: since when, and all closed links

  [[nodiscard]] bool open(core::Link link, core::Instant at) const;
};

// `scenario`: the one that was run. Throws BadInput if the file is no trace of it.
RecordedFaults recorded_faults_in(const std::string& trace, const sim::Scenario& scenario);

}  // namespace tools
