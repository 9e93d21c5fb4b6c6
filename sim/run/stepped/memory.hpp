// What a search remembers. The states of a group are combinations of far fewer states of its members, and a member does
// the same with an input whatever the others do. So a state only points to its parts (Holzmann: "State compression in
// SPIN", 1997), and each step of a part is computed once and then looked up.
#pragma once

#include <vector>

#include "sim/run/stepped/digest_map.hpp"
#include "sim/run/stepped/ghost.hpp"
#include "sim/run/stepped/process.hpp"

namespace sim {

struct Transition {
  const Outline* after = nullptr;
  const Reaction* reaction = nullptr;
};

// Points into stores.
struct Index {
  DigestMap<Transition> transitions;     // by process and input
  DigestMap<const Ghost*> observations;  // by ghost and what it observes: the ghost after that
  DigestMap<const Outline*> processes;   // by key
  DigestMap<const Ghost*> ghosts;        // by key
  DigestMap<const Reaction*> reactions;  // by fingerprint

  void take_from(Index& other) {
    transitions.take_from(other.transitions), observations.take_from(other.observations);
    processes.take_from(other.processes), ghosts.take_from(other.ghosts), reactions.take_from(other.reactions);
  }
  void clear() { transitions.clear(), observations.clear(), processes.clear(), ghosts.clear(), reactions.clear(); }
};

// Values that stay where they are until clear(). Then new ones are assigned to them, which seldom needs an allocation.
template <class T>
class Pool {
 public:
  T& add(const T& value) {
    if (size_ / kBlock == blocks_.size()) blocks_.emplace_back().reserve(kBlock);
    std::vector<T>& block = blocks_[size_ / kBlock];
    const std::size_t at = size_++ % kBlock;
    if (at == block.size()) return block.emplace_back(value);
    if (at + 1 < block.size()) core::prefetch_all_of(block[at + 1]);
    return block[at] = value;
  }
  void remove_last() { --size_; }
  void clear() { size_ = 0; }
  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  static constexpr std::size_t kBlock = (64 << 10) / sizeof(T);

  std::vector<std::vector<T>> blocks_;
  std::size_t size_ = 0;
};

// Owns what states and indexes point to.
struct Store {
  Pool<Process> processes;
  Pool<Outline> outlines;
  Pool<Reaction> reactions;
  Pool<Ghost> ghosts;
  Pool<core::Message> messages;

  void clear() { processes.clear(), outlines.clear(), reactions.clear(), ghosts.clear(), messages.clear(); }
};

}  // namespace sim
