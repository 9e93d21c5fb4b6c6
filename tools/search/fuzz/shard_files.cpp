#include "tools/search/fuzz/shard_files.hpp"

#include <cstdio>
#include <filesystem>
#include <map>

#include "sim/base/text/json.hpp"
#include "tools/base/commit.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/free_name.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/shard_set.hpp"
#include "tools/base/text_file.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kFormat = "bellwether-shard";
constexpr int kVersion = 2;  // features were sequences of records in 1

struct ShardFile {
  Shard shard;
  Plan plan;
  CampaignStats stats;
  std::string writer;  // versions of the format and of the program
};

ShardFile read_shard(const std::string& path) {
  try {
    const Json json = Json::parse(read_text_file(path, 256, "it is no result of a shard"));
    if (json.at("format") != kFormat || json.at("version").get<int>() > kVersion)
      throw BadInput(path + ": is the result of another program, or of a newer bellwether; merge it with that one");
    Plan plan = Plan::from_json(json.at("plan"));
    CampaignStats stats = CampaignStats::from_json(json.at("tally"), plan.keep);
    return {{json.at("shard").get<std::uint32_t>(), json.at("of").get<std::uint32_t>()},
            plan,
            std::move(stats),
            json.at("version").dump() + json.at("program").dump() + json.value("commit", "")};
  } catch (const BadInput&) {
    throw;
  } catch (const std::exception& error) {
    throw BadInput(path + ": is no result of a shard: " + error.what());
  }
}

// By their numbers.
std::map<std::uint32_t, ShardFile> read_all(const std::string& folder, const std::string& program) {
  std::error_code error;
  std::map<std::string, std::string> paths;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    const std::string name = entry.path().filename().string();
    if (name.starts_with("shard-") && name.ends_with(".json")) paths.emplace(name, entry.path().string());
  }
  if (error) throw BadInput(folder + ": cannot be read: " + error.message());
  if (paths.empty()) throw BadInput(folder + ": has no shard-*-of-*.json; `fuzz --shard I/N --out DIR` writes them");
  std::map<std::uint32_t, ShardFile> shards;
  ShardSet set;
  for (const auto& [name, path] : paths) {
    ShardFile file = read_shard(path);
    if (name != shard_file_name(file.shard))
      throw BadInput(path + ": has the result of another shard; was it renamed?");
    set.add(path, file.shard, {{"version", file.writer}, {"campaign", json_text(file.plan.json())}});
    shards.emplace(file.shard.index, std::move(file));
  }
  set.require_all(folder, program + " fuzz");
  return shards;
}

}  // namespace

std::string shard_file_name(const Shard& shard) {
  char name[64];
  std::snprintf(name, sizeof name, "shard-%04u-of-%04u.json", shard.index, shard.count);
  return name;
}

void write_shard(const std::string& folder, const Shard& shard, const Plan& plan, const CampaignStats& stats) {
  const fs::path place = fs::path(folder) / shard_file_name(shard), earlier = name_for_earlier(place);
  OutputFile file(place.string());
  const Json json{{"format", kFormat},       {"version", kVersion},  {"program", BELLWETHER_VERSION},
                  {"commit", commit_name()}, {"shard", shard.index}, {"of", shard.count},
                  {"plan", plan.json()},     {"tally", stats.json()}};
  file.write(json.dump_lossy(1) + "\n");
  std::error_code none;
  fs::rename(place, earlier, none);
  file.commit();
  if (have_same_contents(place, earlier)) fs::remove(earlier, none);
}

Merged merge_shards(const std::string& folder, const std::string& program) {
  const std::map<std::uint32_t, ShardFile> shards = read_all(folder, program);
  Merged merged{shards.begin()->second.plan, CampaignStats(shards.begin()->second.plan.keep)};
  for (const auto& [index, file] : shards) merged.stats.add(file.stats);
  return merged;
}

}  // namespace tools
