// What has struck the group at each instant, as the end of a sentence about the failover that began then.
#pragma once

#include <map>
#include <string>

#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools {

class FailoverCauses {
 public:
  // REQUIRES: the scenario outlives it.
  explicit FailoverCauses(const sim::Scenario& scenario) : scenario_{scenario} {}

  void on(const core::Record& record);
  // "n3 was isolated"
  [[nodiscard]] std::string at(core::Instant instant) const;

 private:
  // Of several at one instant, the one that comes last here is told.
  enum class Weight : std::uint8_t { fault, node, leader };
  struct Cause {
    Weight weight{};
    std::string text;
  };

  void on_fault(const core::Record& record);
  void on_node(const core::Record& record, const char* what);
  void add(core::Instant at, Cause cause);

  const sim::Scenario& scenario_;
  core::Member leader_ = core::kNobody;  // of the newest term
  std::map<core::Instant, Cause> causes_;
};

}  // namespace tools
