#include "tools/live/replay/similarity.hpp"

#include <algorithm>
#include <map>
#include <tuple>

namespace tools {
namespace {

// The length of the longest common subsequence. Each element of `a` is replaced by its place in `b`; then the answer is
// the longest increasing subsequence (Schensted: "Longest increasing and decreasing subsequences", 1961).
std::size_t common_length(const std::vector<core::EventId>& a, const std::vector<core::EventId>& b) {
  std::map<std::pair<core::EventId, std::size_t>, std::size_t> places;  // of an event's nth occurrence
  std::map<core::EventId, std::size_t> turns;
  for (std::size_t i = 0; i < b.size(); ++i) places[{b[i], ++turns[b[i]]}] = i;
  turns.clear();
  std::vector<std::size_t> ends;  // ends[k]: the smallest last place of an increasing subsequence of length k + 1
  for (const core::EventId id : a) {
    const auto place = places.find({id, ++turns[id]});
    if (place == places.end()) continue;
    const auto longer = std::lower_bound(ends.begin(), ends.end(), place->second);
    if (longer == ends.end())
      ends.push_back(place->second);
    else
      *longer = place->second;
  }
  return ends.size();
}

}  // namespace

RunSummary summary_of(const std::vector<RecordedRun>& runs) {
  RunSummary summary;
  summary.delivered.resize(runs.front().initial_state.config.size());
  std::vector<const RecordedRun*> in_order;
  for (const RecordedRun& run : runs) in_order.push_back(&run);
  std::sort(in_order.begin(), in_order.end(),
            [](const RecordedRun* a, const RecordedRun* b) { return a->replayed.begun < b->replayed.begun; });
  std::vector<std::tuple<core::Instant, core::Member, core::Epoch>> led;
  for (const RecordedRun* run : in_order) {
    auto& delivered = summary.delivered[run->initial_state.self];
    delivered.insert(delivered.end(), run->delivered.begin(), run->delivered.end());
    for (const RecordedRun::Led& one : run->led) led.emplace_back(one.at, run->initial_state.self, one.epoch);
    summary.received += run->received.size();
  }
  std::sort(led.begin(), led.end());
  for (const auto& [at, member, epoch] : led) summary.leaders.emplace_back(member, epoch);
  return summary;
}

void RunSummarySink::on(const core::Record& record) {
  if (record.kind == core::Kind::deliver) summary_.delivered[record.node].push_back(record.id);
  if (record.kind == core::Kind::recv) ++summary_.received;
  if (record.kind == core::Kind::role && record.role == core::Role::leader)
    summary_.leaders.emplace_back(record.node, record.epoch);
}

std::size_t same_deliveries(const RunSummary& a, const RunSummary& b) {
  std::size_t same = 0;
  for (std::size_t member = 0; member < a.delivered.size(); ++member)
    same += common_length(a.delivered[member], b.delivered[member]);
  return same;
}

std::size_t deliveries(const RunSummary& summary) {
  std::size_t count = 0;
  for (const auto& of_one : summary.delivered) count += of_one.size();
  return count;
}

}  // namespace tools
