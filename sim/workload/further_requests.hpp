// The requests with which clients answer the judge's questions after their load.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "sim/check/undecided.hpp"
#include "sim/workload/request_generator.hpp"

namespace tools {

class FurtherRequests {
 public:
  // REQUIRES: plan and generator outlive it.
  FurtherRequests(const TestPlan& plan, RequestGenerator& generator, std::uint64_t seed);

  // Those that were asked longest ago come first.
  [[nodiscard]] std::vector<sim::Question> in_turn(const sim::Questions& questions) const;
  // REQUIRES: the history has a request of that type.
  Json make(const sim::Question& question, std::uint32_t client, const History& history);

 private:
  Json of_type(const std::string& type, std::uint32_t client, const History& history);
  Json draw(const std::string& type, std::uint32_t client);

  RequestGenerator& generator_;
  bool repeats_;
  core::Rng rng_;
  std::map<sim::Question, std::uint64_t> asked_;  // the number of its last request
  std::uint64_t made_ = 0;
};

}  // namespace tools
