// The kinds of fault that a search may draw: those that the programs claim to survive.
#pragma once

#include <set>

#include "sim/scenario/scenario.hpp"

namespace sim {

enum class FaultKind : std::uint8_t {
  partition,
  link,
  pause,
  clock,
  crash,
  terminate,
  power_off,
  torn_write,
  full,
  io_error,
  flip_bit,
  cut_file,
  corrupt,
  rollback,
  remove
};
inline constexpr std::array<std::string_view, 15> kFaultKindNames{
    "partition", "link",     "pause",    "clock",    "crash",   "terminate", "power_off", "torn_write",
    "full",      "io_error", "flip_bit", "cut_file", "corrupt", "rollback",  "remove"};

using FaultKinds = std::set<FaultKind>;

std::optional<FaultKind> fault_kind_named(std::string_view name);
std::optional<FaultKind> kind_of_fault(const Action& action);  // no value: it does no harm by itself

// Those of the network, pauses, clocks, and all that the scenario has.
FaultKinds kinds_allowed_by(const Scenario& scenario);

// A sentence on those that are not drawn, though they could be; "": there are none.
std::string kinds_left_out(const Scenario& scenario, const FaultKinds& kinds);
// A sentence on each choice of kinds that tests less than it seems to.
std::vector<std::string> advice_on_kinds(const Scenario& scenario, const FaultKinds& kinds);

}  // namespace sim
