#include "sim/scenario/message_types.hpp"

#include <algorithm>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/suggest.hpp"

namespace sim {
namespace {

bool names_type(const Scenario& scenario, const std::string& type) {
  const Expect& expect = scenario.expect;
  const auto strikes_it = [&](const Fault& fault) {
    const LinkPatch* const patch = patch_of(fault.action);
    return patch != nullptr && std::ranges::count(patch->types, type) > 0;
  };
  return std::ranges::count(expect.at_least, type, &Expect::Count::type) > 0 ||
         std::ranges::count(expect.at_most, type, &Expect::Count::type) > 0 ||
         std::ranges::count(expect.sent_at_most, type, &Expect::MessageCounts::value_type::first) > 0 ||
         std::ranges::any_of(scenario.faults, strikes_it);
}

}  // namespace

bool has_own_message_types(const Scenario& scenario) {
  return scenario.test && !scenario.test->is_built_in;
}

std::string misspelling_of(const std::string& type, const SentCounts& sent, const Scenario& scenario) {
  if (!has_own_message_types(scenario) || sent.contains(type)) return "";
  Words others;
  for (const auto& [other, count] : sent)
    if (!names_type(scenario, other)) others.push_back(other);
  const std::string meant = nearest(type, others);
  if (meant.empty()) return "";
  return "no node sent a message of the type '" + type + "'; did you mean '" + meant +
         "'? If not, name that type too, as under `expect.at_least`";
}

}  // namespace sim
