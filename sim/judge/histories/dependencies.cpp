#include "sim/judge/histories/dependencies.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <queue>

namespace tools {

namespace {

using Dependencies = std::vector<Dependency>;
using Type = Dependency::Type;

struct CycleKind {
  const char* name;
  Type greatest;           // of the dependencies without real time
  bool apart = false;      // no two read-write dependencies follow each other
  bool real_time = false;  // dependencies that need it are allowed
};

// The worst first: by Forbidden::Level, without real time and with it. Each includes those of lower levels.
constexpr std::array<CycleKind, 8> kCycleKinds{{{"G0", Type::write_write},
                                                {"G1c", Type::write_read},
                                                {"G-nonadjacent", Type::read_write, true},
                                                {"G2", Type::read_write},
                                                {"G0-realtime", Type::write_write, false, true},
                                                {"G1c-realtime", Type::write_read, false, true},
                                                {"G-nonadjacent-realtime", Type::read_write, true, true},
                                                {"G2-realtime", Type::read_write, false, true}}};

constexpr std::size_t kLevels = kCycleKinds.size() / 2;

// The kind that includes all forbidden ones.
std::size_t widest_kind(const Forbidden& forbidden) {
  return static_cast<std::size_t>(forbidden.level) + (forbidden.order == Forbidden::Order::none ? 0 : kLevels);
}

// From snapshot isolation on, a fractured read is a cycle like others.
bool has_rule_for_fractured_reads(const Forbidden& forbidden) {
  return forbidden.fractured_reads && forbidden.level < Forbidden::Level::broken_snapshots;
}

bool allows(const CycleKind& kind, const Dependency& dependency) {
  if (dependency.type == Type::real_time) return kind.real_time;
  if (dependency.type == Type::overlooked) return kind.real_time && kind.greatest == Type::read_write;
  return dependency.type <= kind.greatest;
}

// A node stands for a transaction that was reached over a read-write dependency (odd) or over another one (even), so
// that a path knows whether it may go on over one.
bool may_follow(const CycleKind& kind, std::size_t node, const Dependency& dependency) {
  return allows(kind, dependency) && (node % 2 == 0 || (kind.apart && !dependency.is_read_write()));
}

std::size_t node_after(const CycleKind& kind, const Dependency& dependency) {
  return std::size_t{2} * dependency.to + (kind.apart && dependency.is_read_write() ? 1 : 0);
}

void each_successor(const std::vector<Dependencies>& from, const CycleKind& kind, std::size_t node, auto&& use) {
  for (const Dependency& each : from[node / 2])
    if (may_follow(kind, node, each)) use(node_after(kind, each), each);
}

// Searches for the shortest cycle of one kind.
class CycleSearch {
 public:
  CycleSearch(const std::vector<Dependencies>& from, const CycleKind& kind)
      : from_{from}, kind_{kind}, before_(2 * from.size()), incoming_(2 * from.size()) {}

  [[nodiscard]] bool has_cycle() {
    remove_sources();
    return left_ != 0;
  }

  // REQUIRES: has_cycle() was called once.
  Dependencies shortest() {
    Dependencies best;
    steps_ = 0;
    for (Node start = 0; start < incoming_.size() && best.size() != 2; ++start) {
      if (incoming_[start] == 0) continue;
      if (!best.empty() && steps_ > kMostSteps) break;
      Dependencies found = cycle_through(start);
      if (!found.empty() && (best.empty() || found.size() < best.size())) best = std::move(found);
    }
    return best;
  }

 private:
  using Node = std::size_t;
  struct Arrival {
    Node start = SIZE_MAX;  // of the search in which the node was reached
    Node from = 0;
    const Dependency* over = nullptr;
  };
  static constexpr std::uint64_t kMostSteps = 20'000'000;

  void each_next(Node node, auto&& use) const { each_successor(from_, kind_, node, use); }

  // Nodes that no other one leads to are on no cycle; without them there may be more. Some are left if there is a
  // cycle.
  void remove_sources() {
    for (Node node = 0; node < incoming_.size(); ++node)
      each_next(node, [&](Node next, const Dependency&) { ++incoming_[next]; });
    std::vector<Node> sources;
    for (Node node = 0; node < incoming_.size(); ++node) {
      if (incoming_[node] == 0) sources.push_back(node);
    }
    left_ = incoming_.size();
    while (!sources.empty()) {
      const Node node = sources.back();
      sources.pop_back();
      --left_;
      each_next(node, [&](Node next, const Dependency&) {
        if (--incoming_[next] == 0) sources.push_back(next);
      });
    }
  }

  // Breadth first. Empty if there is none.
  Dependencies cycle_through(Node start) {
    std::vector<Node> queue{start};
    for (std::size_t i = 0; i < queue.size() && before_[start].start != start; ++i) {
      each_next(queue[i], [&](Node next, const Dependency& over) {
        ++steps_;
        if (before_[next].start == start) return;
        before_[next] = {start, queue[i], &over};
        queue.push_back(next);
      });
    }
    Dependencies cycle;
    if (before_[start].start != start) return cycle;
    Node node = start;
    do {
      cycle.push_back(*before_[node].over);
      node = before_[node].from;
    } while (node != start);
    std::reverse(cycle.begin(), cycle.end());
    return cycle;
  }

  const std::vector<Dependencies>& from_;
  const CycleKind& kind_;
  std::vector<Arrival> before_;
  std::vector<std::size_t> incoming_;  // 0: removed
  std::size_t left_ = 0;
  std::uint64_t steps_ = 0;
};

// If a ended before b began, and b before c, then a ended before c began.
Dependencies without_detours(Dependencies cycle) {
  const auto other =
      std::find_if(cycle.begin(), cycle.end(), [](const auto& each) { return each.type != Type::real_time; });
  if (other == cycle.end()) return cycle;
  std::rotate(cycle.begin(), other, cycle.end());
  Dependencies merged;
  for (const Dependency& each : cycle) {
    if (each.type == Type::real_time && merged.back().type == Type::real_time) {
      merged.back().to = each.to;
    } else {
      merged.push_back(each);
    }
  }
  return merged;
}

std::string anomaly_name(const CycleKind& kind, const Dependencies& cycle) {
  const bool single = std::ranges::count_if(cycle, &Dependency::is_read_write) == 1;
  if (!kind.apart || !single) return kind.name;
  return kind.real_time ? "G-single-realtime" : "G-single";
}

}  // namespace

void DependencyGraph::add(const Dependency& dependency) {
  if (dependency.from == dependency.to || full()) return;
  from_[dependency.from].push_back(dependency);
  ++size_;
}

void DependencyGraph::remove(const Dependency& dependency) {
  Dependencies& all = from_[dependency.from];
  const auto found = std::find(all.rbegin(), all.rend(), dependency);
  if (found == all.rend()) return;
  all.erase(found.base() - 1);
  --size_;
}

// A transaction has seen one write of the writer, and missed a second one.
Dependencies DependencyGraph::fractured_read_of(std::uint32_t writer, std::uint64_t& steps) const {
  for (const Dependency& seen : from_[writer]) {
    if (seen.type != Type::write_read) continue;
    steps += from_[seen.to].size();
    for (const Dependency& missed : from_[seen.to])
      if (missed.type == Type::read_write && missed.to == writer) return {seen, missed};
  }
  return {};
}

DependencyCycle DependencyGraph::fractured_read() const {
  std::uint64_t steps = 0;
  for (std::uint32_t writer = 0; writer < from_.size(); ++writer)
    if (Dependencies cycle = fractured_read_of(writer, steps); !cycle.empty()) return {"G-single", std::move(cycle)};
  return {};
}

DependencyCycle DependencyGraph::forbidden_cycle(const Forbidden& forbidden) const {
  const auto level = static_cast<std::size_t>(forbidden.level);
  const std::size_t last = widest_kind(forbidden);
  if (!CycleSearch{from_, kCycleKinds[last]}.has_cycle())
    return has_rule_for_fractured_reads(forbidden) ? fractured_read() : DependencyCycle{};
  for (std::size_t i = 0; i <= last; ++i) {
    if (i % kLevels > level) continue;
    CycleSearch search{from_, kCycleKinds[i]};
    if (!search.has_cycle()) continue;
    const Dependencies cycle = without_detours(search.shortest());
    std::string name = anomaly_name(kCycleKinds[i], cycle);
    if (i >= kLevels && forbidden.order == Forbidden::Order::session)
      name = name.substr(0, name.rfind('-')) + "-process";
    return {name, cycle};
  }
  return {};
}

// As far as the dependencies allow, the first order is that of the history.
CycleGuard::CycleGuard(DependencyGraph& graph, const Forbidden& forbidden)
    : graph_{graph}, forbidden_{forbidden}, places_(2 * graph.from_.size()), before_(places_.size()) {
  const CycleKind& kind = kCycleKinds[widest_kind(forbidden)];
  std::vector<std::size_t> incoming(places_.size());
  for (Node node = 0; node < incoming.size(); ++node)
    each_successor(graph.from_, kind, node, [&](Node next, const Dependency&) { ++incoming[next]; });
  std::priority_queue<Node, std::vector<Node>, std::greater<>> sources;
  for (Node node = 0; node < incoming.size(); ++node)
    if (incoming[node] == 0) sources.push(node);
  while (!sources.empty()) {
    const Node node = sources.top();
    sources.pop();
    places_[node] = order_.size();
    order_.push_back(node);
    each_successor(graph.from_, kind, node, [&](Node next, const Dependency&) {
      if (--incoming[next] == 0) sources.push(next);
    });
  }
}

Dependencies CycleGuard::add(const Dependencies& dependencies, std::uint64_t& steps) {
  const CycleKind& kind = kCycleKinds[widest_kind(forbidden_)];
  for (const Dependency& each : dependencies) graph_.add(each);
  steps += dependencies.size();
  Dependencies cycle;
  if (has_rule_for_fractured_reads(forbidden_)) cycle = graph_.fractured_read_of(dependencies.front().to, steps);
  for (const Dependency& each : dependencies) graph_.remove(each);
  auto next = dependencies.begin();
  for (; cycle.empty() && next != dependencies.end(); ++next) {
    for (const Node from : {Node{2} * next->from, Node{2} * next->from + 1})
      if (cycle.empty() && next->from != next->to && may_follow(kind, from, *next))
        cycle = put_in_order(from, *next, steps);
    graph_.add(*next);
  }
  while (!cycle.empty() && next != dependencies.begin()) graph_.remove(*--next);
  return cycle;
}

// Moves all that the dependency leads to behind `from`. If that is among them, returns the cycle instead.
Dependencies CycleGuard::put_in_order(Node from, const Dependency& over, std::uint64_t& steps) {
  const CycleKind& kind = kCycleKinds[widest_kind(forbidden_)];
  const Node start = node_after(kind, over);
  const std::size_t first = places_[start], last = places_[from];
  if (first > last) return {};
  std::vector<Node> reached{start};
  before_[start] = {from, &over};
  for (std::size_t i = 0; i < reached.size() && before_[from].over == nullptr; ++i) {
    each_successor(graph_.from_, kind, reached[i], [&](Node next, const Dependency& each) {
      ++steps;
      if (places_[next] > last || before_[next].over != nullptr) return;
      before_[next] = {reached[i], &each};
      reached.push_back(next);
    });
  }
  Dependencies cycle;
  if (before_[from].over != nullptr) {
    for (Node node = start; cycle.empty() || node != start; node = before_[node].from)
      cycle.push_back(*before_[node].over);
    std::ranges::reverse(cycle);
  } else {
    std::ranges::sort(reached, {}, [&](Node node) { return places_[node]; });
    std::size_t place = first;
    for (std::size_t i = first; i <= last; ++i)
      if (before_[order_[i]].over == nullptr) order_[place++] = order_[i];
    for (const Node node : reached) order_[place++] = node;
    for (std::size_t i = first; i <= last; ++i) places_[order_[i]] = i;
    steps += (last - first) / 4;
  }
  for (const Node node : reached) before_[node] = {};
  return cycle;
}

}  // namespace tools
