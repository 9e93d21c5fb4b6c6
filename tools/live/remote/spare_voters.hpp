// How many more voters a group can lose, by the answers of its nodes to STATUS.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "net/wire/json.hpp"

namespace tools {

struct SpareVoters {
  std::vector<std::string> voters;  // as the node knows them that has come furthest
  std::vector<std::string> down;    // of those: it has not answered, and no node that has hears it
  int may_fail = 0;                 // negative: there is no quorum
  bool halted = false;              // there will be none: too many voters have lost their state
  bool awaits_voters = false;       // the whole group has started again without them

  // REQUIRES: there is an answer.
  explicit SpareVoters(const std::vector<net::Json>& answers);
  // As lines for people.
  [[nodiscard]] std::string describe() const;
};

}  // namespace tools
