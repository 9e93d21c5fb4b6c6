#include "tools/base/shard_set.hpp"

#include "core/base/bad_input.hpp"

namespace tools {

void ShardSet::add(const std::string& file, const Shard& shard, std::vector<Mark> marks) {
  marks.push_back({"division", std::to_string(shard.count)});
  if (files_.empty()) first_file_ = file, marks_ = marks, count_ = shard.count;
  for (std::size_t i = 0; i < marks.size(); ++i)
    if (marks[i].value != marks_[i].value)
      throw BadInput(file + ": is of another " + marks[i].name + " than " + first_file_ +
                     "; all shards need the same program, files, flags and number of shards");
  if (const auto [other, fresh] = files_.emplace(shard.index, file); !fresh)
    throw BadInput(file + ": is the same shard as " + other->second + "; give each once");
}

void ShardSet::require_all(const std::string& where, const std::string& command) const {
  constexpr std::size_t kMostListed = 100;
  std::string missing;
  std::size_t listed = 0;
  for (std::uint32_t before = 0; before < count_ && listed <= kMostListed; ++before) {
    if (files_.contains(before + 1)) continue;
    missing += ++listed > kMostListed ? "\n  ..." : "\n  " + std::to_string(before + 1) + "/" + std::to_string(count_);
  }
  if (!missing.empty())
    throw BadInput(where + ": shards are missing; run `" + command + " --shard I/N` with the same flags for" + missing);
}

}  // namespace tools
