#include "sim/judge/operations/consistency_model.hpp"

#include <algorithm>
#include <array>

#include "sim/scenario/format_test.hpp"
#include "sim/scenario/word_list.hpp"

namespace tools {

std::optional<ConsistencyModel> consistency_model(std::string_view name) {
  constexpr const auto& kNames = sim::format::kConsistencyModels;
  const auto* found = std::ranges::find(kNames, name);
  if (found == kNames.end()) return std::nullopt;
  return static_cast<ConsistencyModel>(found - kNames.begin());
}

std::vector<ConsistencyModel> consistency_models(std::string_view names) {
  std::vector<ConsistencyModel> models;
  for (const std::string& name : sim::listed_words(names))
    if (const auto model = consistency_model(name)) models.push_back(*model);
  return models;
}

// The workloads have no predicates, so repeatable reads are as strong as serializability.
Forbidden forbidden_by(ConsistencyModel model) {
  using enum Forbidden::Level;
  using enum Forbidden::Order;
  static constexpr auto kByModel = std::to_array<Forbidden>({
      {write_cycles, none, false, false},         // read-uncommitted
      {dirty_reads, none, false, false},          // read-committed
      {broken_snapshots, none, true, true},       // snapshot-isolation
      {all_cycles, none, true, true},             // serializable
      {all_cycles, real_time, true, true},        // strict-serializable
      {dirty_reads, none, false, false},          // monotonic-atomic-view
      {dirty_reads, none, false, true},           // cursor-stability
      {dirty_reads, none, true, false},           // read-atomic
      {dirty_reads, none, true, true},            // update-atomic
      {all_cycles, none, true, true},             // repeatable-read
      {write_cycles, session, false, false},      // strong-session-read-uncommitted
      {dirty_reads, session, false, false},       // strong-session-read-committed
      {broken_snapshots, session, true, true},    // strong-session-snapshot-isolation
      {all_cycles, session, true, true},          // strong-session-serializable
      {write_cycles, real_time, false, false},    // strong-read-uncommitted
      {dirty_reads, real_time, false, false},     // strong-read-committed
      {broken_snapshots, real_time, true, true},  // strong-snapshot-isolation
      {all_cycles, real_time, true, true},        // strong-serializable
  });
  static_assert(kByModel.size() == sim::format::kConsistencyModels.size());
  return kByModel[static_cast<std::size_t>(model)];
}

}  // namespace tools
