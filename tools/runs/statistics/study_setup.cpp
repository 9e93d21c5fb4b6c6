#include "tools/runs/statistics/study_setup.hpp"

#include <algorithm>
#include <span>

#include "sim/base/text/excerpt.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/style.hpp"
#include "tools/runs/statistics/scenario_settings.hpp"

namespace tools {
namespace {

// A key of one line, over all variants.
struct SharedSetting {
  Setting setting;
  std::size_t agreeing = 0;  // variants that have this value
};
using SharedLine = std::vector<SharedSetting>;

void add_variant(const SettingsLine& settings, SharedLine& line) {
  for (const Setting& one : settings) {
    auto shared = std::ranges::find_if(line, [&](const SharedSetting& known) { return known.setting.key == one.key; });
    if (shared == line.end()) shared = line.insert(shared, {one});
    if (shared->setting.value == one.value) ++shared->agreeing;
    // A load ends when the variant with the latest fault asks it to, so only there is its end the default.
    shared->setting.is_default = shared->setting.is_default || one.is_default;
    shared->setting.is_minor = shared->setting.is_minor && one.is_minor;
  }
}

void append(std::string& text, const std::string& separator, const std::string& part) {
  if (!part.empty()) text += (text.empty() ? "" : separator) + part;
}

std::string line_text(const SharedLine& line, std::size_t variants) {
  constexpr std::size_t kWidestValue = 60;
  std::string text, defaults, varying;
  for (const auto& [setting, agreeing] : line) {
    if (setting.is_minor) continue;
    std::string words = setting.key;
    append(words, " ", cut(setting.value, kWidestValue));
    if (agreeing < variants)
      append(varying, ", ", setting.key);
    else
      append(setting.is_default ? defaults : text, ", ", words);
  }
  if (!defaults.empty()) append(text, "; ", "defaults: " + defaults);
  if (!varying.empty()) append(text, "; ", "varies: " + varying);
  return inert_text(text, Keep::nothing);
}

std::vector<std::string> lines_of_topic(std::span<const SharedLine> shared, std::size_t variants) {
  constexpr std::size_t kMostLines = 4;
  std::vector<std::string> lines;
  for (const SharedLine& line : shared)
    if (std::string text = line_text(line, variants); !text.empty()) lines.push_back(std::move(text));
  if (lines.size() > kMostLines) {
    lines[kMostLines - 1] = "and " + std::to_string(lines.size() - kMostLines + 1) + " more";
    lines.resize(kMostLines);
  }
  return lines;
}

// A saved failure may add its own seed before or after the range.
Setting seeds_setting(const Jobs& jobs, std::size_t first, std::size_t count) {
  const auto seed = [&](std::size_t nth) { return jobs.at(first + nth).seed; };
  const auto range = [&](std::size_t from, std::size_t to) {
    return std::to_string(seed(from)) + (from == to ? "" : ".." + std::to_string(seed(to)));
  };
  const std::size_t last = count - 1;
  if (seed(last) - seed(0) == last) return {count == 1 ? "seed" : "seeds", range(0, last)};
  const std::size_t second = seed(1) - seed(0) > 1 ? 1 : last;
  return {"seeds", range(0, second - 1) + " and " + range(second, last)};
}

// Of the file whose jobs begin at `index`, which then is that of the next file.
StudySetup next_setup(const Jobs& jobs, std::size_t& index) {
  StudySetup setup{jobs.at(index).scenario->file, 0, {}};
  std::vector<std::vector<SharedLine>> shared;  // by topic
  while (index < jobs.size() && jobs.at(index).scenario->file == setup.file) {
    const sim::Scenario& scenario = *jobs.at(index).scenario;
    const std::size_t runs = jobs.count_of(scenario);
    const std::vector<SettingsTopic> topics = settings_of(scenario, seeds_setting(jobs, index, runs));
    shared.resize(topics.size());
    setup.topics.resize(topics.size());
    for (std::size_t topic = 0; topic < topics.size(); ++topic) {
      const auto& [name, lines] = topics[topic];
      setup.topics[topic].name = name;
      shared[topic].resize(std::max(shared[topic].size(), lines.size()));
      for (std::size_t line = 0; line < lines.size(); ++line) add_variant(lines[line], shared[topic][line]);
    }
    ++setup.variants;
    index += runs;
  }
  for (std::size_t topic = 0; topic < shared.size(); ++topic) {
    auto& [name, lines] = setup.topics[topic];
    lines = lines_of_topic(shared[topic], setup.variants);
    if (shared[topic].empty()) lines = {"none"};
  }
  std::erase_if(setup.topics, [](const StudySetup::Topic& topic) { return topic.lines.empty(); });
  return setup;
}

}  // namespace

std::vector<StudySetup> setups_of(const Jobs& jobs) {
  std::vector<StudySetup> setups;
  for (std::size_t index = 0; index < jobs.size();) setups.push_back(next_setup(jobs, index));
  return setups;
}

std::string setup_text(const StudySetup& setup) {
  constexpr std::size_t kNameWidth = 9;
  std::string text = setup.file + (setup.variants > 1 ? " · " + std::to_string(setup.variants) + " variants\n" : "\n");
  for (const auto& [name, lines] : setup.topics)
    for (const std::string& line : lines)
      text += "  " + padded(&line == &lines.front() ? name : "", kNameWidth) + line + "\n";
  return text + "\n";
}

}  // namespace tools
