#include "tools/base/scenario_files.hpp"

#include <filesystem>

#include "sim/scenario/decode.hpp"
#include "sim/scenario/text_check.hpp"
#include "tools/base/annotation.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/input_place.hpp"
#include "tools/base/memory_need.hpp"
#include "tools/base/style.hpp"
#include "tools/base/text_file.hpp"

namespace tools {
namespace {

struct IncludedFiles : sim::FileReader {
  [[nodiscard]] sim::Parsed<std::string> read(const std::string& path) const override {
    std::error_code ignored;
    if (std::filesystem::is_other(path, ignored)) return sim::Parsed<std::string>::wrong(path + ": is no regular file");
    try {
      return read_file(path);
    } catch (const BadInput& unreadable) {
      return sim::Parsed<std::string>::wrong(unreadable.what());
    }
  }
};

std::string problems_text(std::vector<sim::Problem> found, const std::string& path, bool warning) {
  std::string text;
  for (sim::Problem& problem : found) {
    annotate({warning, problem.file.empty() ? path : problem.file, problem.line, problem.message});
    if (warning) problem.message.insert(0, "warning: ");
    text += describe(problem, path) + "\n";
  }
  return text;
}

std::vector<sim::Scenario> load(const std::string& path, const std::vector<std::string>& overrides,
                                std::string* warnings) {
  const IncludedFiles files;
  std::vector<sim::Problem> found;
  auto decoded =
      sim::decode_all(read_file(path), path,
                      {.files = &files, .overrides = overrides, .warnings = warnings != nullptr ? &found : nullptr});
  if (const auto* problems = std::get_if<std::vector<sim::Problem>>(&decoded))
    throw BadInput(problems_text(*problems, path, false));
  if (warnings != nullptr) *warnings += problems_text(found, path, true);
  return std::get<std::vector<sim::Scenario>>(std::move(decoded));
}

}  // namespace

std::string read_file(const std::string& path) {
  std::error_code ignored;
  if (std::filesystem::is_directory(path, ignored))
    throw BadInput(path + ": is a folder; name the scenario files in it, as in " + path + "/*.yaml");
  return sim::yaml::text_to_parse(read_file_bytes(path, sim::yaml::kMaxBytes >> 20, "no scenario needs that"));
}

std::vector<sim::Scenario> load_scenarios(const std::vector<std::string>& files,
                                          const std::vector<std::string>& overrides, std::string* warnings) {
  std::vector<sim::Scenario> scenarios;
  std::string complaints;
  for (const std::string& file : files) {
    try {
      for (sim::Scenario& one : load(input_path(file), overrides, warnings)) scenarios.push_back(std::move(one));
    } catch (const BadInput& wrong) {
      complaints += wrong.what();
      if (!complaints.ends_with('\n')) complaints += '\n';
    }
  }
  while (complaints.ends_with('\n')) complaints.pop_back();
  if (!complaints.empty()) throw BadInput(complaints);
  return scenarios;
}

sim::Scenario load_scenario(const std::string& file, const std::vector<std::string>& overrides) {
  std::vector<sim::Scenario> variants = load_scenarios({file}, overrides);
  need_memory(variants);
  if (variants.size() == 1) return std::move(variants.front());
  throw BadInput(
      file + ": its matrix has " + std::to_string(variants.size()) +
      " variants, and this command takes one; leave the matrix out, or choose for `explain` and `shrink` with" +
      set_flags(variants.front()));
}

void refuse_tests(const std::vector<sim::Scenario>& scenarios, const std::string& command) {
  for (const sim::Scenario& scenario : scenarios)
    if (scenario.test)
      throw BadInput(scenario.file + ": tests programs, which `" + command + "` cannot do; use `run`, with --seeds");
}

}  // namespace tools
