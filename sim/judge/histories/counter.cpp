// Checks `g-counter` and `pn-counter`: each final read is the sum of all acknowledged adds and of some of those whose
// result is unknown.
#include <algorithm>
#include <map>
#include <numeric>

#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/operations/subset_sums.hpp"

namespace tools {

namespace {

struct Adds {
  std::int64_t acknowledged = 0;                 // their sum
  std::map<std::int64_t, std::int64_t> unknown;  // how many there are of each
};

Adds adds_of(const History& history) {
  Adds adds;
  const auto first_final = std::ranges::find_if(history, &Operation::last);
  for (const Operation& each : history) {
    if (each.request.at("type") != "add") continue;
    const std::int64_t delta = each.request.at("delta").get<std::int64_t>();
    const bool in_time = first_final == history.end() || each.end <= first_final->begin;
    if (each.result == Operation::Result::ok && in_time)
      adds.acknowledged += delta;
    else if (each.result != Operation::Result::failed)
      ++adds.unknown[delta];
  }
  return adds;
}

// The more adds have an unknown result, the fewer gaps are between the multiples of their common divisor.
class FinalSums {
 public:
  explicit FinalSums(const Adds& adds) : acknowledged_{adds.acknowledged} {
    std::vector<std::pair<std::int64_t, std::int64_t>> unknown{adds.unknown.begin(), adds.unknown.end()};
    std::ranges::sort(unknown, {}, [](const auto& each) { return std::pair{std::abs(each.first), each.first}; });
    for (const auto& [delta, count] : unknown) unit_ = std::gcd(unit_, delta);
    unit_ = std::max<std::int64_t>(unit_, 1);
    for (const auto& [delta, count] : unknown) add_up_to(delta / unit_, count);
  }

  [[nodiscard]] bool is_exact() const { return units_.is_exact(); }
  [[nodiscard]] bool has(std::int64_t sum) const {
    return sum >= least() && sum <= most() && (sum - acknowledged_) % unit_ == 0 &&
           units_.has((sum - acknowledged_) / unit_);
  }
  [[nodiscard]] std::string text() const {
    const std::string certain = "the acknowledged adds make " + std::to_string(acknowledged_);
    if (least() == most()) return certain;
    return certain + ", and with those of unknown result the sum can be from " + std::to_string(least()) + " to " +
           std::to_string(most()) + (unit_ > 1 || units_.has_gaps() ? ", with gaps" : "");
  }

 private:
  static constexpr std::size_t kMostRanges = 4'000'000;

  [[nodiscard]] std::int64_t least() const { return acknowledged_ + units_.least() * unit_; }
  [[nodiscard]] std::int64_t most() const { return acknowledged_ + units_.most() * unit_; }

  // Adds 0 to `count` times `units`, in steps of 1, 2, 4, ...: that is every number of times.
  void add_up_to(std::int64_t units, std::int64_t count) {
    for (std::int64_t step = 1; count > 0 && is_exact(); step *= 2) {
      const std::int64_t times = std::min(step, count);
      units_.add(times * units);
      count -= times;
    }
  }

  std::int64_t acknowledged_, unit_ = 0;
  SubsetSums units_{kMostRanges};
};

}  // namespace

void check_counter(const History& history, const HistoryRules& options, Contradictions& found) {
  check_counter_reads(history, options, found);
  if (options.fresh_reads) return;
  const FinalSums sums{adds_of(history)};
  if (!sums.is_exact()) return found.add_not_decided("the adds of unknown result make too many different sums");
  bool read = false;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Operation& each = history[i];
    if (!each.last || each.result != Operation::Result::ok || each.request.at("type") != "read") continue;
    read = true;
    const std::int64_t value = each.answer.at("value").get<std::int64_t>();
    if (sums.has(value)) continue;
    found.add("wrong-sum",
              "the final read at " + found.node(each) + " is " + std::to_string(value) + ", but " + sums.text(), {i});
  }
  if (!read && !history.empty()) found.add_not_decided("no final read was answered, so no sum could be checked");
}

}  // namespace tools
