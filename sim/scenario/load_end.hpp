// When loads end that have no `stop`.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

// How long a load of built-in nodes goes on after the last fault, so that its events also meet the recovery.
inline constexpr Duration kLoadAfterFaults = Duration::s(5);

// What a scenario asks of the end of its loads.
struct LoadEnd {
  Duration usual;          // without faults
  Duration after_faults;   // so late, they meet all faults
  Duration latest;         // for the sake of faults, they last no longer
  Duration late_faults{};  // of a test: so late, it meets those that it would miss otherwise; 0: there are none
  Duration earliest{};     // of a test: a short run still has a load

  [[nodiscard]] Duration stop(Duration start) const;
  // Makes it fit another variant of a matrix, too.
  void share_with(const LoadEnd& other);
};

// Loads of built-in nodes end 15 s before the run, or after the last fault if that is later. No timer has a part in
// this. The clients of a test stop `settle` before the end of the run, or later, when the last fault ends. But they
// leave a third of `settle`, so that right programs can answer and recover. For later faults, the run must be longer.
LoadEnd default_load_end(const Scenario& scenario);

}  // namespace sim
