// Which node a server means by the text that `(?<leader>...)` or `(?<peer>...)` captures.
#pragma once

#include <map>
#include <set>
#include <string>

#include "sim/scenario/scenario.hpp"

namespace sim {

class NodeNumbers {
 public:
  explicit NodeNumbers(const Scenario& scenario);

  // By its name, address or id, else by its number. HOST:PORT is tried as both parts. kNobody: there is none.
  [[nodiscard]] Member node_called(const std::string& text) const;
  // The text is a number, and the servers are given both {number} and {number0}.
  [[nodiscard]] bool is_ambiguous(const std::string& text) const { return ambiguous_.contains(text); }

 private:
  std::map<std::string, Member> nodes_;
  std::set<std::string> ambiguous_;
};

}  // namespace sim
