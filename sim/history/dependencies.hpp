// The dependencies between transactions, and the cycles in them that a consistency model forbids. (Adya: "Weak
// consistency", thesis, MIT 1999; Kingsbury, Alvaro: "Elle", VLDB 2020.)
//
// Snapshot isolation forbids cycles in which no two read-write dependencies follow each other (Cerone, Gotsman:
// "Analysing snapshot isolation", PODC 2016); G-single, with only one of them, is the usual case.
#pragma once

#include <string>
#include <vector>

#include "sim/history/check.hpp"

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
  [[nodiscard]] bool full() const { return size_ == kMost; }
  // A short cycle of the worst kind that the model forbids.
  [[nodiscard]] DependencyCycle forbidden_cycle(const Forbidden& forbidden) const;
  // Any forbidden cycle that has this transaction, or none. Adds its work to `steps`.
  [[nodiscard]] std::vector<Dependency> cycle_through(std::uint32_t transaction, const Forbidden& forbidden,
                                                      std::uint64_t& steps) const;

 private:
  [[nodiscard]] DependencyCycle fractured_read() const;
  [[nodiscard]] std::vector<Dependency> fractured_read_of(std::uint32_t writer, std::uint64_t& steps) const;

  static constexpr std::size_t kMost = 10'000'000;  // 160 MB

  std::vector<std::vector<Dependency>> from_;  // by transaction
  std::size_t size_ = 0;
};

}  // namespace tools
