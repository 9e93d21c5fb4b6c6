#include "tools/programs/hosted/node_saves.hpp"

#include <algorithm>
#include <vector>

#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/group_text.hpp"
#include "sim/judge/operations/wire.hpp"
#include "sim/judge/verdict/names.hpp"

namespace tools {

void NodeSaves::on_start(const sim::NodeStart& start) {
  disk_ = &start.disk;
  if (start.forgot) durable_.clear();
}

std::optional<core::Details> NodeSaves::on_crash() {
  constexpr std::size_t kMostKeys = 6;
  constexpr std::size_t kLongestKey = 40;
  const std::size_t all = pending_.size();
  while (has_ended_one()) take_ended();
  const std::deque<Pending> lost = std::exchange(pending_, {});
  if (lost.empty()) return std::nullopt;

  std::vector<std::string> keys;
  for (const Pending& save : lost) {
    const std::string key = "`" + cut(as_utf8(save.key), kLongestKey) + "`";
    if (keys.size() <= kMostKeys && std::ranges::count(keys, key) == 0) keys.push_back(key);
  }
  if (keys.size() > kMostKeys) keys.back() = "others";
  const std::string part = lost.size() == all ? "" : "the last " + std::to_string(lost.size()) + " of ";
  return core::Details{.text = "loses " + part + sim::counted(all, "save") + " that had not ended: of " +
                               list_text(keys) + ", begun from " + sim::in_seconds(lost.front().begun) + " on",
                       .file = as_utf8(lost.front().key),
                       .written = lost.front().begun};
}

void NodeSaves::save(const std::string& key, std::string value) {
  overtake(key);
  durable_[key] = std::move(value);
}

void NodeSaves::erase(const std::string& key) {
  overtake(key);
  durable_.erase(key);
}

void NodeSaves::begin(std::string key, std::string value, core::Instant now) {
  pending_.push_back({std::move(key), std::move(value), disk_->write_in_background(), now});
}

std::string NodeSaves::take_ended() {
  Pending ended = std::move(pending_.front());
  pending_.pop_front();
  if (ended.value) durable_[ended.key] = std::move(*ended.value);
  return std::move(ended.key);
}

void NodeSaves::overtake(const std::string& key) {
  for (Pending& earlier : pending_)
    if (earlier.key == key) earlier.value.reset();
}

}  // namespace tools
