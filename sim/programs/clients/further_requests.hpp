// The requests with which clients answer questions after their load.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "sim/judge/verdict/undecided.hpp"
#include "sim/programs/clients/read_back.hpp"
#include "sim/programs/clients/request_generator.hpp"

namespace tools {

// Types of question that no workload has.
constexpr const char* kAnyRequest = "";
constexpr const char* kReadBack = "read back";

class FurtherRequests {
 public:
  // REQUIRES: all but the seed outlive it.
  FurtherRequests(const TestPlan& plan, RequestGenerator& generator, ReadBack& read_back, std::uint64_t seed);

  // Those that were asked longest ago come first.
  [[nodiscard]] std::vector<sim::Question> in_turn(const sim::Questions& questions) const;
  // Concurrent requests may abort each other even in a right system, so such a question is repeated alone.
  [[nodiscard]] bool must_wait(const sim::Question& question, core::Instant now, const History& history) const;
  // REQUIRES: the history has a request of that type, and gets the new one next.
  Json make(const sim::Question& question, std::uint32_t client, const History& history);

 private:
  struct Asked {
    std::size_t operation = 0;  // in the history
    bool is_alone = false;
  };

  [[nodiscard]] bool went_unanswered(const sim::Question& question, const History& history) const;
  Json of_type(const std::string& type, std::uint32_t client, const History& history);
  Json draw(const std::string& type, std::uint32_t client);

  RequestGenerator& generator_;
  ReadBack& read_back_;
  bool repeats_;
  core::Duration head_start_;  // of a request that is alone
  core::Rng rng_;
  std::map<sim::Question, Asked> asked_;  // its last request
};

}  // namespace tools
