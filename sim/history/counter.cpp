// Checks `g-counter` and `pn-counter`: each final read is the sum of all acknowledged adds and of some of those whose
// result is unknown.
#include <algorithm>
#include <map>
#include <optional>

#include "sim/history/checkers.hpp"

namespace tools {

namespace {

using Sums = std::vector<std::int64_t>;  // ascending

constexpr std::size_t kMostSums = 4'000'000;

// The sums with and without `delta`.
Sums with_and_without(const Sums& sums, std::int64_t delta) {
  Sums moved = sums, all;
  for (std::int64_t& each : moved) each += delta;
  all.reserve(2 * sums.size());
  std::set_union(sums.begin(), sums.end(), moved.begin(), moved.end(), std::back_inserter(all));
  return all;
}

// Adds 0 to `count` times `delta`, in steps of 1, 2, 4, ...: that is every number of times.
void add_up_to(Sums& sums, std::int64_t delta, std::int64_t count) {
  for (std::int64_t step = 1; count > 0 && sums.size() <= kMostSums; step *= 2) {
    const std::int64_t times = std::min(step, count);
    sums = with_and_without(sums, times * delta);
    count -= times;
  }
}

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

// Nothing if there are too many.
std::optional<Sums> possible_sums(const Adds& adds) {
  Sums sums{adds.acknowledged};
  for (const auto& [delta, count] : adds.unknown) {
    add_up_to(sums, delta, count);
    if (sums.size() > kMostSums) return std::nullopt;
  }
  return sums;
}

std::string expected_sums(const Adds& adds, const Sums& sums) {
  const std::string certain = "the acknowledged adds make " + std::to_string(adds.acknowledged);
  if (sums.size() == 1) return certain;
  return certain + ", and with those of unknown result the sum can be from " + std::to_string(sums.front()) + " to " +
         std::to_string(sums.back()) +
         (static_cast<std::uint64_t>(sums.back() - sums.front()) < sums.size() ? "" : ", with gaps");
}

}  // namespace

void check_counter(const History& history, const HistoryRules& options, Contradictions& found) {
  check_counter_reads(history, options, found);
  if (options.fresh_reads) return;
  const Adds adds = adds_of(history);
  const std::optional<Sums> sums = possible_sums(adds);
  if (!sums) return found.add_not_decided("too many adds have an unknown result");
  bool read = false;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Operation& each = history[i];
    if (!each.last || each.result != Operation::Result::ok || each.request.at("type") != "read") continue;
    read = true;
    const std::int64_t value = each.answer.at("value").get<std::int64_t>();
    if (std::binary_search(sums->begin(), sums->end(), value)) continue;
    found.add("wrong-sum",
              "the final read at " + found.node(each) + " is " + std::to_string(value) + ", but " +
                  expected_sums(adds, *sums),
              {i});
  }
  if (!read && !history.empty()) found.add_not_decided("no final read was answered, so no sum could be checked");
}

}  // namespace tools
