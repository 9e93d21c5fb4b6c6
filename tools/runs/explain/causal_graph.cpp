#include "tools/runs/explain/causal_graph.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace tools {
namespace {

using core::Kind;
using core::Record;

bool belongs_to_a_node(const Record& record) {
  return record.node != core::kNobody && needs_node(record.kind) && !is_derived(record.kind);
}

// The costs of edges in a path. A message costs more than any number of records; one without events costs more than one
// with events, and a heartbeat costs most.
constexpr std::uint64_t kRecord = 1, kNoEvents = 1 << 20, kMessage = 1ULL << 40;

std::uint64_t cost_of(core::MessageType type) {
  using core::MessageType;
  switch (type) {
    case MessageType::submit:
    case MessageType::resubmit:
    case MessageType::order:
    case MessageType::entries:
      return kMessage + kRecord;
    case MessageType::heartbeat:
      return kMessage + 2 * kNoEvents;
    default:
      return kMessage + kNoEvents;
  }
}

}  // namespace

void CausalGraph::on(const Record& record) {
  const RecordIndex index = size();
  records_.push_back(record);
  Record& kept = records_.back();
  if (record.event != nullptr) {
    const core::Event& event = *record.event;
    kept.event = &events_.emplace_back(core::Event{event.id, event.depends_on, event.type, {}, rejected_by(event)});
  }
  if (record.more != nullptr) kept.more = &details_.emplace_back(*record.more);
  if (record.names != nullptr) kept.names = names_.get();
  if (const std::string* name = record.kind == Kind::submit ? name_in(record, record.id) : nullptr)
    names_->insert_or_assign(record.id, *name);
  before_.push_back(kNoRecord);
  sent_.push_back(kNoRecord);
  if (record.kind == Kind::send) sends_[record.number] = index;
  if (record.kind == Kind::recv || record.kind == Kind::drop) {
    const auto send = sends_.find(record.number);
    if (send != sends_.end()) sent_.back() = send->second;
  }
  if (!belongs_to_a_node(record)) return;
  const auto [newest, is_first] = newest_.try_emplace(record.node, index);
  if (!is_first) before_.back() = std::exchange(newest->second, index);
}

// Causes have lower indices than their effects, so one pass from `to` down to `from` finds the cheapest path.
std::vector<RecordIndex> CausalGraph::path(RecordIndex from, RecordIndex to) const {
  if (from == kNoRecord || to == kNoRecord || from > to) return {};
  constexpr std::uint64_t kUnreachable = std::numeric_limits<std::uint64_t>::max();
  std::vector<std::uint64_t> cost(to - from + 1, kUnreachable);  // from each record to `to`
  std::vector<RecordIndex> next(cost.size(), kNoRecord);
  cost.back() = 0;
  for (RecordIndex index = to; index > from; --index) {
    const std::uint64_t here = cost[index - from];
    if (here == kUnreachable) continue;
    const auto relax = [&](RecordIndex cause, std::uint64_t edge) {
      if (cause == kNoRecord || cause < from || here + edge >= cost[cause - from]) return;
      cost[cause - from] = here + edge;
      next[cause - from] = index;
    };
    relax(before_[index], kRecord);
    if (at(index).kind == Kind::recv) relax(sent_[index], cost_of(at(index).type));
  }
  std::vector<RecordIndex> path;
  if (cost.front() == kUnreachable) return path;
  for (RecordIndex index = from; index != kNoRecord; index = next[index - from]) path.push_back(index);
  return path;
}

bool CausalGraph::is_duplicate(RecordIndex index) const {
  if (at(index).kind != core::Kind::recv) return false;
  for (RecordIndex other = before(index); other != kNoRecord && other > sent(index); other = before(other))
    if (sent(other) == sent(index)) return true;
  return false;
}

}  // namespace tools
