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

bool is_read_write(const Dependency& dependency) {
  return dependency.type == Type::read_write || dependency.type == Type::overlooked;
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
      : from_{from}, kind_{kind}, before_(2 * from.size()), incoming_(2 * from.size()) {
    remove_sources();
  }

  [[nodiscard]] bool has_cycle() const { return left_ != 0; }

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
      if (!allows(kind_, each) || (node % 2 == 1 && is_read_write(each))) continue;
      use(Node{2} * each.to + (kind_.apart && is_read_write(each) ? 1 : 0), each);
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
  const bool single = std::count_if(cycle.begin(), cycle.end(), is_read_write) == 1;
  if (!kind.apart || !single) return kind.name;
  return kind.real_time ? "G-single-realtime" : "G-single";
}

}  // namespace

void DependencyGraph::add(const Dependency& dependency) {
  if (dependency.from == dependency.to || full()) return;
  from_[dependency.from].push_back(dependency);
  ++size_;
}

// A transaction has seen one write of another, and missed a second one.
DependencyCycle DependencyGraph::fractured_read() const {
  for (const Dependencies& of_writer : from_)
    for (const Dependency& seen : of_writer)
      if (seen.type == Type::write_read)
        for (const Dependency& missed : from_[seen.to])
          if (missed.type == Type::read_write && missed.to == seen.from) return {"G-single", {seen, missed}};
  return {};
}

DependencyCycle DependencyGraph::forbidden_cycle(const Forbidden& forbidden) const {
  constexpr std::size_t kLevels = kCycleKinds.size() / 2;
  const auto level = static_cast<std::size_t>(forbidden.level);
  const std::size_t last = forbidden.order == Forbidden::Order::none ? level : kLevels + level;
  if (!CycleSearch{from_, kCycleKinds[last]}.has_cycle())
    return forbidden.fractured_reads && forbidden.level < Forbidden::Level::broken_snapshots ? fractured_read()
                                                                                             : DependencyCycle{};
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
