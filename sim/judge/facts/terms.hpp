// Which nodes have led, in which epochs and when; and which leader each node follows.
#pragma once

#include <optional>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/verdict/bit_set.hpp"
#include "sim/judge/verdict/span.hpp"

namespace sim {

// A node leads an epoch, by its own account. It goes on while the node is paused or cut off.
struct Term : Span {
  enum class End : std::uint8_t { not_yet, stepped_down, crashed, next_term };

  core::Member leader = core::kNobody;
  core::Epoch epoch = 0;
  bool is_newest = false;  // when it began, no node had led so high an epoch
  End ended_by = End::not_yet;
};

class Terms {
 public:
  explicit Terms(std::size_t size) : nodes_(size) {}

  // REQUIRES: a start, restart, crash, role or leader record of one of the group's nodes.
  void on(const core::Record& record);

  [[nodiscard]] const std::vector<Term>& all() const { return all_; }  // in the order of their begins
  // By the last such record; null: none.
  [[nodiscard]] const Term* just_begun() const { return at(begun_); }
  [[nodiscard]] const Term* just_ended() const { return at(ended_); }

  // Running or not, in the order in which they began to lead.
  [[nodiscard]] const std::vector<core::Member>& leaders() const { return leaders_; }
  [[nodiscard]] bool leads(core::Member node) const { return nodes_[node].term.has_value(); }
  [[nodiscard]] core::Epoch epoch_of(core::Member node) const { return leads(node) ? at(nodes_[node].term)->epoch : 0; }
  [[nodiscard]] core::Epoch highest_epoch() const { return highest_epoch_; }  // that any node has led; 0: none
  // The leader in the last `leader` record of the node's present process.
  [[nodiscard]] core::Member followed_by(core::Member node) const { return nodes_[node].follows; }
  // Those that have ever followed another node.
  [[nodiscard]] const BitSet& followers() const { return followers_; }

 private:
  using Place = std::optional<std::size_t>;  // in `all_`
  struct Node {
    Place term;
    core::Member follows = core::kNobody;
  };

  [[nodiscard]] const Term* at(Place place) const { return place ? &all_[*place] : nullptr; }
  void begin(const core::Record& record);
  void end(const core::Record& record, Term::End by);

  std::vector<Node> nodes_;
  std::vector<Term> all_;
  std::vector<core::Member> leaders_;
  BitSet followers_;
  Place begun_, ended_;
  core::Epoch highest_epoch_ = 0;
};

}  // namespace sim
