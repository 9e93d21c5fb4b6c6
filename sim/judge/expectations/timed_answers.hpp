// Overtime must not change what a file expects of its `duration`, such as a number of messages. So the answers to most
// expectations of programs and servers are kept from then. Their rows say which are not.
#pragma once

#include <vector>

#include "sim/judge/verdict/verdict.hpp"

namespace sim {

class TimedAnswers {
 public:
  void keep(std::vector<Expectation> at_duration);
  // Of those that may still come to hold.
  [[nodiscard]] bool any_awaited() const;
  void update_awaited(const std::vector<Expectation>& now);

  [[nodiscard]] bool any_failed() const;
  void put_into(std::vector<Expectation>& at_end) const;

 private:
  std::vector<Expectation> kept_;
};

}  // namespace sim
