// What transactions may promise, by the names that Elle and Maelstrom use, and what each promise forbids.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace tools {

// In the order of sim::format::kConsistencyModels.
enum class ConsistencyModel : std::uint8_t {
  read_uncommitted,
  read_committed,
  snapshot_isolation,
  serializable,
  strict_serializable,
  monotonic_atomic_view,
  cursor_stability,
  read_atomic,
  update_atomic,
  repeatable_read,
  strong_session_read_uncommitted,
  strong_session_read_committed,
  strong_session_snapshot_isolation,
  strong_session_serializable,
  strong_read_uncommitted,
  strong_read_committed,
  strong_snapshot_isolation,
  strong_serializable,
};

// By its name: "strict-serializable". Nothing if the name is unknown.
std::optional<ConsistencyModel> consistency_model(std::string_view name);
// Of names with commas between them. Unknown ones are left out.
std::vector<ConsistencyModel> consistency_models(std::string_view names);

struct Forbidden {
  // Each includes those before it: G0; G1; G-single and G-nonadjacent; G2.
  enum class Level : std::uint8_t { write_cycles, dirty_reads, broken_snapshots, all_cycles };
  // What else orders transactions: the order of each client's requests, or that of all requests.
  enum class Order : std::uint8_t { none, session, real_time };

  Level level = Level::write_cycles;
  Order order = Order::none;
  bool fractured_reads = false;  // to see only a part of another transaction, or of oneself
  bool lost_updates = false;

  [[nodiscard]] bool dirty_reads() const { return level >= Level::dirty_reads; }
};
Forbidden forbidden_by(ConsistencyModel model);

}  // namespace tools
