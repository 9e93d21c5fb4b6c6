// What a campaign has to do, all its shards together. Results can be merged only if their plans are equal.
#pragma once

#include <optional>
#include <string>

#include "core/json/json.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/search/fuzz/fuzz_options.hpp"

namespace tools {

struct Plan {
  std::string file;                   // the scenario to vary; "": scenarios are completely random
  std::string content;                // hash of the file
  std::uint64_t variants = 0;         // of the file; each is first run as it is written
  bool test = false;                  // the nodes are programs
  std::string program;                // flags that name the program and its test: "--program ./mine"; "": the file does
  std::uint64_t seed = 1;             // of the first run
  std::optional<std::uint64_t> runs;  // nullopt: as many as there is time for
  std::uint64_t keep = 1;             // of each signature; a campaign of programs ends with so many failing runs
  bool shrink = true;
  bool learn = false;  // then what a shard runs depends on the number of shards
  bool shuffle = false;
  friend bool operator==(const Plan&, const Plan&) = default;

  [[nodiscard]] std::uint64_t seed_of(std::uint64_t index) const { return seed + index; }
  [[nodiscard]] Json json() const;
  static Plan from_json(const Json& json);  // throws Json::Error
};

// `variants`: of the scenario, if there is one.
Plan plan_of(const FuzzOptions& options, const std::vector<sim::Scenario>& variants);

}  // namespace tools
