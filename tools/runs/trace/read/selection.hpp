// A part of a trace: a span of time and some nodes.
#pragma once

#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools {

// As the user typed it.
struct Wanted {
  std::string from, until, nodes;  // "2s", "5s", "n1,n2"; empty: no limit
};

class Selection {
 public:
  // A whole trace.
  explicit Selection(const sim::Scenario& scenario) : nodes_(scenario.group.size(), true) {}
  // Throws BadInput if a time cannot be read or a node does not exist.
  Selection(const Wanted& wanted, const sim::Scenario& scenario);

  [[nodiscard]] bool has(core::Member node) const { return node < nodes_.size() && nodes_[node]; }
  // Faults and violations belong to no node: only their time counts.
  [[nodiscard]] bool has(const core::Record& record) const {
    return record.at >= from_ && record.at < until_ && (record.node == core::kNobody || has(record.node));
  }
  [[nodiscard]] bool has_begun(const core::Record& record) const { return record.at >= from_; }
  [[nodiscard]] bool past(const core::Record& record) const {
    return record.at >= until_;
  }                                                         // true for all later ones, too
  [[nodiscard]] std::vector<core::Member> members() const;  // ascending

 private:
  core::Instant from_, until_ = core::Instant::never();
  std::vector<bool> nodes_;  // by member
};

// The items of a list: "a,b". REQUIRES: `list` is not empty.
std::vector<std::string> words_of(const std::string& list);

}  // namespace tools
