// The smaller values of a scenario as JSON: numbers with units, targets, faults, messages and steps.
#pragma once

#include <string>

#include "core/json/json.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/scenario/units.hpp"

namespace tools {

Json id_json(core::Id128 id);                // a number, or a UUID where it would not be exact
Json milli_json(std::uint32_t thousandths);  // 8, 8.5

Json latency_json(const sim::Latency& latency);
Json target_json(const sim::Target& target, const sim::Scenario& scenario);

struct KeyWriter;
Json fault_json(const sim::Fault& fault, const KeyWriter& write);
Json message_json(const sim::MessageFate& fate, const sim::Scenario& scenario);
Json step_json(const sim::PlannedStep& planned, const sim::Scenario& scenario);

}  // namespace tools
