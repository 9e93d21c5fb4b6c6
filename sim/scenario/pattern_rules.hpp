// The parts of the rule `pattern-unmatched`, each of which `expect.tolerated` can name alone.
#pragma once

#include <array>
#include <string>
#include <string_view>

namespace sim {

constexpr const char* kLeaderUnmatched = "pattern-unmatched.leader";
// Nothing violates the second, which the saved failures of releases up to 0.6.0 tolerate.
inline constexpr std::array kPatternRules{kLeaderUnmatched, "pattern-unmatched.follower", "pattern-unmatched.deliver",
                                          "pattern-unmatched.from", "pattern-unmatched.until"};

// `description`: as the violation's condition has it, such as "observe.leader: 'I lead'".
inline std::string rule_of_pattern(std::string_view description) {
  const std::string_view key = description.substr(0, description.find(": '"));
  return "pattern-unmatched" + std::string{key.substr(key.rfind('.'))};
}

}  // namespace sim
