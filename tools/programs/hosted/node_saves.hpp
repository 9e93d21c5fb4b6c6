// What one node of a shared object has saved, across its crashes. The simulated disk decides when those of
// save_later() end, and which of them a crash keeps.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>

#include "core/trace/record.hpp"
#include "sim/run/world/nodes.hpp"

namespace tools {

class NodeSaves {
 public:
  using Values = std::map<std::string, std::string>;

  void on_start(const sim::NodeStart& start);
  // After the disk's own crash(). Returns the details of a `loss` record, if a save is lost.
  std::optional<core::Details> on_crash();
  [[nodiscard]] const Values& durable() const { return durable_; }

  // These are durable at once. An earlier save of the key that ends later does not undo them.
  void save(const std::string& key, std::string value);
  void erase(const std::string& key);

  void begin(std::string key, std::string value, core::Instant now);
  [[nodiscard]] bool has_pending() const { return !pending_.empty(); }
  [[nodiscard]] bool awaits_sync() const { return disk_->unsynced() > 0; }
  [[nodiscard]] bool has_ended_one() const { return has_pending() && pending_.front().write <= disk_->safe(); }
  std::string take_ended();  // returns its key. REQUIRES: has_ended_one()

 private:
  struct Pending {
    std::string key;
    std::optional<std::string> value;  // none: overtaken
    std::uint64_t write;               // its number on the disk
    core::Instant begun;
  };

  void overtake(const std::string& key);

  sim::Disk* disk_ = nullptr;
  Values durable_;
  std::deque<Pending> pending_;  // oldest first
};

}  // namespace tools
