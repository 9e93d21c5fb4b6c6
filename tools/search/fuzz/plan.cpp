#include "tools/search/fuzz/plan.hpp"

#include "core/base/digest.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/base/style.hpp"

namespace tools {
namespace {

constexpr std::uint64_t kRuns = 1'000, kProgramRuns = 100;  // when neither runs nor time are given

std::string program_flags(const FuzzOptions& options) {
  const std::string flags = (options.tested.empty() ? "" : " --program " + shell_word(options.tested)) +
                            (options.workload.empty() ? "" : " -w " + options.workload) +
                            (options.crashes ? " --crashes" : "") + (options.power_loss ? " --power-loss" : "") +
                            (options.nodes == 0 ? "" : " --node-count " + std::to_string(options.nodes)) +
                            (options.models.empty() ? "" : " --consistency-models " + options.models);
  return flags.empty() ? flags : flags.substr(1);
}

}  // namespace

Json Plan::json() const {
  return {{"file", file},       {"content", content},  {"test", test},
          {"program", program}, {"seed", seed},        {"runs", runs ? Json(*runs) : Json(nullptr)},
          {"keep", keep},       {"shrink", shrink},    {"learn", learn},
          {"shuffle", shuffle}, {"variants", variants}};
}

Plan Plan::from_json(const Json& json) {
  Plan plan;
  json.at("file").get_to(plan.file);
  json.at("content").get_to(plan.content);
  plan.test = json.value("test", false);  // shards of version 1 lack this, `program` and `learn`
  plan.program = json.value("program", "");
  json.at("seed").get_to(plan.seed);
  if (!json.at("runs").is_null()) plan.runs = json.at("runs").get<std::uint64_t>();
  json.at("keep").get_to(plan.keep);
  json.at("shrink").get_to(plan.shrink);
  plan.learn = json.value("learn", false);
  plan.shuffle = json.value("shuffle", false);
  plan.variants = json.value("variants", std::uint64_t{0});
  return plan;
}

Plan plan_of(const FuzzOptions& options, const std::vector<sim::Scenario>& variants) {
  Plan plan{.file = options.file,
            .content = {},
            .variants = options.file.empty() ? 0 : variants.size(),
            .test = !variants.empty() && node_traits(variants.front()).serve_requests,
            .program = program_flags(options),
            .seed = options.seed,
            .runs = options.runs,
            .keep = options.keep,
            .shrink = !options.as_drawn,
            .learn = options.learn,
            .shuffle = options.shuffle};
  for (const std::string& one : options.overrides)
    plan.program += (plan.program.empty() ? "--set " : " --set ") + shell_word(one);
  if (!options.faults.empty())
    plan.program += (plan.program.empty() ? "--faults " : " --faults ") + shell_word(options.faults);
  if (!plan.runs && !options.time) plan.runs = plan.test ? kProgramRuns : kRuns;
  if (variants.empty()) return plan;
  core::Hasher hasher;
  for (const sim::Scenario& variant : variants) hasher.text(scenario_json(variant).dump());
  plan.content = hasher.digest().hex();
  return plan;
}

}  // namespace tools
