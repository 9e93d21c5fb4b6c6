#include "tools/search/check/check_shards.hpp"

#include <map>
#include <stdexcept>

#include "core/base/digest.hpp"
#include "sim/base/text/json.hpp"
#include "tools/base/commit.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/shard_set.hpp"
#include "tools/base/text_file.hpp"
#include "tools/search/check/check_report.hpp"

namespace tools {
namespace {

struct ShardResult {
  std::string search;
  std::uint32_t index = 0, count = 0;
  std::string verdict, bound;   // no bound: ""
  std::string invariant, path;  // of its violation and the counterexample; none: ""
};

ShardResult read_result(const std::string& file) {
  const std::string text = read_text_file(file, 32, "name what `check --json` has printed");
  try {
    const Json json = Json::parse(text), &shard = json.at("shard");
    ShardResult result{shard.at("search"), shard.at("index"), shard.at("count"), json.at("verdict"), {}, {}, {}};
    if (result.index < 1 || result.index > result.count) throw std::out_of_range("shard");
    if (result.verdict == "violated")
      result.invariant = json.at("violation").at("invariant"), result.path = json.at("violation").at("file");
    else if (result.verdict != "exhausted")
      result.bound = json.at("bound");
    return result;
  } catch (const std::exception&) {
    throw BadInput(file + ": is not what `check --json` prints when it ends; run this shard again");
  }
}

// By their numbers.
std::map<std::uint32_t, ShardResult> read_results(std::span<const std::string> files) {
  std::map<std::uint32_t, ShardResult> results;
  ShardSet set;
  for (const std::string& file : files) {
    const ShardResult result = read_result(file);
    set.add(file, {result.index, result.count}, {{"search", result.search + "/" + std::to_string(result.count)}});
    results.emplace(result.index, result);
  }
  set.require_all("--merge", "bellwether check");
  return results;
}

Json json_of(const ShardResult& result) {
  return {{"index", result.index},
          {"verdict", result.verdict},
          {"bound", result.bound.empty() ? Json() : Json(result.bound)},
          {"violation", result.path.empty() ? Json() : Json{{"invariant", result.invariant}, {"file", result.path}}}};
}

}  // namespace

std::string search_id(std::span<const Scope> scopes) {
  core::Hasher hasher;
  hasher.text(BELLWETHER_VERSION), hasher.text(commit_name());
  for (const auto& [group, bounds] : scopes)
    hasher.word(group.group.digest), hasher.word(group.seed), hasher.text(bounds_json(bounds).dump());
  return hasher.digest().hex();
}

Json merge_check_shards(std::span<const std::string> files) {
  const auto results = read_results(files);
  Json merged{{"verdict", "exhausted"}, {"shards", Json::array()}};
  for (const auto& [index, result] : results) {
    if (result.verdict != "exhausted" && merged["verdict"] != "violated") merged["verdict"] = result.verdict;
    merged["shards"].push_back(json_of(result));
  }
  return merged;
}

std::string merged_text(const Json& merged) {
  const auto text_of = [](const Json& value) { return value.get<std::string>(); };
  std::string lines;
  std::size_t exhausted = 0;
  for (const Json& shard : merged["shards"]) {
    const std::string name = "  shard " + shard["index"].dump();
    if (const Json& violation = shard["violation"]; !violation.is_null())
      lines +=
          name + " violates " + text_of(violation["invariant"]) + "; it wrote " + text_of(violation["file"]) + "\n";
    else if (!shard["bound"].is_null())
      lines += name + " was stopped: " + text_of(shard["bound"]) + "\n";
    else
      ++exhausted;
  }
  return text_of(merged["verdict"]) + ": " + std::to_string(exhausted) + " of " +
         std::to_string(merged["shards"].size()) + " shards have explored their part without a violation\n" + lines;
}

}  // namespace tools
