#include "sim/search/shrinking/failure.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/search/shrinking/concrete.hpp"

namespace sim {

Failure failure_by(const Violation& violation) {
  const Reason reason = violation.condition == kRegularEnd ? Reason::regular_end : Reason::violated;
  return {violation.invariant, violation.at, violation.detail, reason, violation.condition};
}

std::optional<Failure> failure_of(const Scenario& scenario, const Outcome& outcome) {
  const auto listed = [](const std::vector<std::string>& names, const std::string& name) {
    return std::find(names.begin(), names.end(), name) != names.end();
  };
  for (const Violation& violation : outcome.judgement.violations)
    if (!listed(scenario.expect.violations, violation.invariant) &&
        !listed(scenario.expect.tolerated, violation.invariant))
      return failure_by(violation);
  // A fault without a target and an invariant with nothing to judge are no failures of the nodes.
  for (const Expectation& expectation : outcome.judgement.expectations)
    if (!expectation.held && expectation.name != "faults" && !listed(scenario.expect.invariants, expectation.name))
      return Failure{"expect " + expectation.name, outcome.end,         expectation.detail,
                     expectation.reason,           expectation.subject, expectation.reached};
  return std::nullopt;
}

bool is_same(const Failure& wanted, const Failure& other) {
  return wanted.signature == other.signature && wanted.reason == other.reason && wanted.subject == other.subject &&
         other.reached >= wanted.reached;
}

Scenario without_trouble(Scenario scenario) {
  std::erase_if(scenario.faults, [](const Fault& fault) { return !is_use(fault.action); });
  scenario.messages.clear();
  scenario.links.clear();
  scenario.disk_latency.reset();
  scenario.network = plain_network();
  return scenario;
}

std::optional<Failure> try_out(const Scenario& scenario, std::uint64_t seed, Outcome* outcome,
                               std::span<core::RecordSink* const> sinks, Shortcuts shortcuts) {
  if (outcome == nullptr) shortcuts.digest = WithDigest::no;
  try {
    Outcome result = replay(scenario, seed, sinks, nullptr, shortcuts);
    std::optional<Failure> failure = failure_of(scenario, result);
    if (outcome != nullptr) *outcome = std::move(result);
    return failure;
  } catch (const core::CheckFailed& error) {
    return Failure{"check", {}, error.what()};
  }
}

}  // namespace sim
