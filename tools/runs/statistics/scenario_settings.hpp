// The settings of a scenario on which its figures depend, by topic, with the keys and units of scenario files.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace tools {

struct Setting {
  std::string key, value;
  bool is_default = false;  // by its value, whether or not the file names it
  bool is_minor = false;    // a default that is not worth saying
};
using SettingsLine = std::vector<Setting>;

struct SettingsTopic {
  std::string name;
  std::vector<SettingsLine> lines;  // loads and faults have one each
};

// All scenarios have the same topics.
std::vector<SettingsTopic> settings_of(const sim::Scenario& scenario, const Setting& seeds);

}  // namespace tools
