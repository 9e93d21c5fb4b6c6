// The dependencies between transactions, and the cycles in them that a consistency model forbids. (Adya: "Weak
// consistency", thesis, MIT 1999; Kingsbury, Alvaro: "Elle", VLDB 2020.)
//
// Snapshot isolation forbids cycles in which no two read-write dependencies follow each other (Cerone, Gotsman:
// "Analysing snapshot isolation", PODC 2016); G-single, with only one of them, is the usual case.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/histories/check.hpp"

namespace tools {

struct Dependency {
  enum class Type : std::uint8_t {
    write_write,  // `to` wrote the key after `from`
    write_read,   // `to` read what `from` wrote
    read_write,   // `from` read the key as it was before `to` wrote it
    overlooked,   // the same, but only real time shows that `to` wrote later than what `from` read
    real_time,    // `from` was acknowledged before `to` began
  };
  std::uint32_t from = 0, to = 0;  // transactions
  Type type = Type::write_write;
  std::uint32_t key = 0;  // has no meaning for real_time

  [[nodiscard]] bool is_read_write() const { return type == Type::read_write || type == Type::overlooked; }
  bool operator==(const Dependency&) const = default;
};

struct DependencyCycle {
  std::string anomaly{};  // "G-single"; "-realtime" or "-process" is added if the cycle needs that order
  std::vector<Dependency> dependencies{};  // each begins where the one before ends. None: there is no such cycle
};

class DependencyGraph {
 public:
  explicit DependencyGraph(std::size_t transactions) : from_(transactions) {}

  // Does nothing if both are the same transaction, or if the graph is full.
  void add(const Dependency& dependency);
  void remove(const Dependency& dependency);  // undoes one add()
  // Dependencies may be missing. Only histories that contradict themselves everywhere have so many.
  [[nodiscard]] bool full() const { return size_ >= kMost + kMostOfTransaction * from_.size(); }
  // A short cycle of the worst kind that the model forbids.
  [[nodiscard]] DependencyCycle forbidden_cycle(const Forbidden& forbidden) const;

 private:
  friend class CycleGuard;

  [[nodiscard]] DependencyCycle fractured_read() const;
  [[nodiscard]] std::vector<Dependency> fractured_read_of(std::uint32_t writer, std::uint64_t& steps) const;

  static constexpr std::size_t kMost = 10'000'000;        // 160 MB
  static constexpr std::size_t kMostOfTransaction = 256;  // on average, beyond that

  std::vector<std::vector<Dependency>> from_;  // by transaction
  std::size_t size_ = 0;
};

// Adds dependencies to a graph unless they close a forbidden cycle. It keeps the transactions in an order that all
// dependencies follow, so only one that leads backwards needs a search, and only between its ends.
// (Marchetti-Spaccamela, Nanni, Rohnert: "Maintaining a topological order under edge insertions", IPL 1996.)
class CycleGuard {
 public:
  // REQUIRES: the graph has no forbidden cycle, and from now on gets dependencies only from this.
  CycleGuard(DependencyGraph& graph, const Forbidden& forbidden);

  // Adds all, or none and returns a cycle. Adds its work to `steps`. REQUIRES: all lead to the same transaction.
  [[nodiscard]] std::vector<Dependency> add(const std::vector<Dependency>& dependencies, std::uint64_t& steps);

 private:
  using Node = std::size_t;  // as in the search for cycles
  struct Arrival {
    Node from = 0;
    const Dependency* over = nullptr;  // null: the present search has not reached the node
  };

  std::vector<Dependency> put_in_order(Node from, const Dependency& over, std::uint64_t& steps);

  DependencyGraph& graph_;
  const Forbidden& forbidden_;
  std::vector<Node> order_;
  std::vector<std::size_t> places_;  // in that, by node
  std::vector<Arrival> before_;      // by node
};

}  // namespace tools
