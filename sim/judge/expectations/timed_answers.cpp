#include "sim/judge/expectations/timed_answers.hpp"

#include <algorithm>

#include "sim/scenario/rules.hpp"

namespace sim {
namespace {

bool is_judged(const Expectation& answer, unsigned way) {
  return rule_named(answer.account().name).is_judged(way);
}

bool is_awaited(const Expectation& answer) {
  return !answer.held && is_judged(answer, judged::kOnceItHolds);
}

void replace(Expectation& answer, const std::vector<Expectation>& others) {
  const auto other = std::ranges::find(others, answer.name, &Expectation::name);
  if (other != others.end()) answer = *other;
}

}  // namespace

void TimedAnswers::keep(std::vector<Expectation> at_duration) {
  kept_ = std::move(at_duration);
  std::erase_if(kept_, [](const Expectation& answer) { return is_judged(answer, judged::kThroughOvertime); });
}

bool TimedAnswers::any_awaited() const {
  return std::ranges::any_of(kept_, is_awaited);
}

void TimedAnswers::update_awaited(const std::vector<Expectation>& now) {
  for (Expectation& answer : kept_)
    if (is_awaited(answer)) replace(answer, now);
}

bool TimedAnswers::any_failed() const {
  return !std::ranges::all_of(kept_, &Expectation::held);
}

void TimedAnswers::put_into(std::vector<Expectation>& at_end) const {
  for (Expectation& answer : at_end) replace(answer, kept_);
}

}  // namespace sim
