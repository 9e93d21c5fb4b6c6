#include "sim/history/dependencies.hpp"

#include <algorithm>
#include <array>
#include <optional>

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

// Searches for the shortest cycle of one kind. A node stands for a transaction that was reached over a read-write
// dependency (odd) or over another one (even), so that a path knows whether it may go on over one.
class CycleSearch {
 public:
  CycleSearch(const std::vector<Dependencies>& from, const CycleKind& kind)
      : from_{from}, kind_{kind}, before_(2 * from.size()), incoming_(2 * from.size()) {}

  [[nodiscard]] bool has_cycle() {
    remove_sources();
    return left_ != 0;
  }

  Dependencies through(std::uint32_t transaction, std::uint64_t& steps) {
    Dependencies cycle = cycle_through(Node{2} * transaction);
    if (cycle.empty() && kind_.apart) cycle = cycle_through(Node{2} * transaction + 1);
    steps += steps_ + from_.size();
    return cycle;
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

  void each_next(Node node, auto&& use) const {
    for (const Dependency& each : from_[node / 2]) {
      if (!allows(kind_, each) || (node % 2 == 1 && each.is_read_write())) continue;
      use(Node{2} * each.to + (kind_.apart && each.is_read_write() ? 1 : 0), each);
    }
  }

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

Dependencies DependencyGraph::cycle_through(std::uint32_t transaction, const Forbidden& forbidden,
                                            std::uint64_t& steps) const {
  if (has_rule_for_fractured_reads(forbidden))
    if (Dependencies cycle = fractured_read_of(transaction, steps); !cycle.empty()) return cycle;
  return CycleSearch{from_, kCycleKinds[widest_kind(forbidden)]}.through(transaction, steps);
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

}  // namespace tools
