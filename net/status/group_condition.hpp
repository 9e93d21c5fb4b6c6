// Whether a group can serve, and how many more voters it can lose, by the answers of its nodes to STATUS. `status` and
// the live page both show these sentences. The answers may be those of earlier releases.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/json/json.hpp"

namespace tools {

using StatusAnswers = std::vector<std::reference_wrapper<const net::Json>>;

struct GroupCondition {
  std::vector<std::string> voters;  // as the node knows them that has come furthest
  std::vector<std::string> down;    // of those: it has not answered, and no node that has hears it
  int may_fail = 0;                 // negative: there is no quorum
  std::string leader;               // empty: none, or one that commits nothing
  bool can_serve = false;
  std::string verdict;              // whether it can serve, and if not, why
  std::vector<std::string> advice;  // how many more voters may fail, and what to do about those that are down
};

// Throws Json::Error if a field has the wrong type. REQUIRES: there is an answer.
GroupCondition condition_of(const StatusAnswers& answers);

}  // namespace tools
