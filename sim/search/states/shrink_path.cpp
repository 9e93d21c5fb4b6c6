#include "sim/search/states/shrink_path.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/check.hpp"

namespace sim {
namespace {

class PathShrinker {
 public:
  PathShrinker(const core::Config& config, std::uint64_t seed, Counterexample example)
      : model_{config, unlimited(), seed, Remember::no}, best_{std::move(example)} {
    std::erase_if(best_.path, [](const Step& step) { return step.kind == Step::Kind::delay; });
    states_.push_back(model_.initial_state());
    core::check(try_from(0, best_.path), "the path violates the invariant when it is taken again");
  }

  Counterexample run() {
    for (std::size_t size = best_.path.size() / 2; size > 1; size /= 2) leave_out(size);
    while (leave_out(1)) {
    }
    return std::move(best_);
  }

 private:
  // Goes backwards, because the last steps are the cheapest to leave out. False: no steps could be left out.
  bool leave_out(std::size_t size) {
    bool any = false;
    for (std::size_t end = best_.path.size(); end > 0;) {
      const std::size_t begin = end - std::min(size, end);
      const std::vector<Step> rest(best_.path.begin() + static_cast<std::ptrdiff_t>(end), best_.path.end());
      any = try_from(begin, rest) || any;
      end = begin;
    }
    return any;
  }

  // Takes the first `begin` steps of the best path and then `rest`. If that violates the same invariant, it becomes the
  // best path.
  bool try_from(std::size_t begin, const std::vector<Step>& rest) {
    if (model_.processes() > 10 * states_.size()) model_.forget_all_but(states_);
    std::vector<Step> taken;
    std::vector<State> states{states_[begin]};
    for (const Step& step : rest) {
      if (!is_enabled(states.back(), step)) continue;
      taken.push_back(step);
      states.push_back(model_.apply_checked(states.back(), step));
      const std::optional<InvariantViolation>& violation = states.back().ghost->violation();
      if (!violation) continue;
      if (violation->invariant != best_.violation.invariant) return false;
      best_.violation = *violation;
      best_.path.resize(begin);
      best_.path.insert(best_.path.end(), taken.begin(), taken.end());
      states_.resize(begin);
      states_.insert(states_.end(), states.begin(), states.end());
      return true;
    }
    return false;
  }

  Model model_;
  Counterexample best_;
  std::vector<State> states_;  // states_[i]: before step i of the best path
};

std::string_view type_of(const InFlightMessage& sent) {
  return sent.message == nullptr ? "LINK_DOWN" : name_of(sent.message->type());
}

}  // namespace

Counterexample shrink_path(const core::Config& config, std::uint64_t seed, Counterexample example) {
  return PathShrinker(config, seed, std::move(example)).run();
}

std::vector<PlannedStep> as_planned(const core::Config& config, std::uint64_t seed, const std::vector<Step>& path) {
  Model model(config, unlimited(), seed, Remember::no);
  State state = model.initial_state();
  std::vector<PlannedStep> planned;
  for (const Step& step : path) {
    if (!is_enabled(state, step)) continue;
    const bool carried = concerns_message(step.kind);
    planned.push_back({step, carried ? type_of(*state.oldest({step.peer, step.node})) : ""});
    state = model.apply_checked(state, step);
  }
  return planned;
}

}  // namespace sim
