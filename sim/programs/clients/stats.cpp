#include "sim/programs/clients/stats.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "sim/judge/operations/packed_elements.hpp"
#include "sim/judge/operations/values.hpp"

namespace tools {
namespace {

struct SetElement {
  core::Instant known = core::Instant::never();            // acknowledged or first read
  std::optional<core::Instant> last_present, last_absent;  // when the newest such read began
};

const Json* elements_read(const Operation& operation) {
  if (operation.request != Json{{"type", "read"}} || operation.result != Operation::Result::ok) return nullptr;
  const auto messages = operation.answer.find(operation.answer.contains("messages") ? "messages" : "value");
  return messages != operation.answer.end() && messages->is_array() ? &*messages : nullptr;
}

// `elements`: by their number. What nobody has added gets a higher one. `of_adds`: the numbers of all adds.
void apply_read(const Operation& operation, const Json& read, Numbering& numbers,
                const std::vector<std::uint32_t>& of_adds, std::vector<SetElement>& elements) {
  std::vector<char> present(elements.size());
  each_packed(operation, [&](std::uint32_t add) { present[of_adds[add]] = 1; });
  for (const Json& element : read)
    if (const std::uint32_t number = numbers.number(element); number < present.size()) present[number] = 1;
  for (std::size_t i = 0; i < elements.size(); ++i) {
    if (present[i] != 0) elements[i].known = std::min(elements[i].known, operation.end);
    (present[i] != 0 ? elements[i].last_present : elements[i].last_absent) = operation.begin;
  }
}

std::vector<core::Duration> visibility_latencies(std::span<const Operation> history) {
  Numbering numbers;
  std::vector<SetElement> elements;
  std::vector<std::uint32_t> of_adds;
  for (const Operation& operation : history) {
    const Json* added = added_element(operation.request);
    if (added == nullptr) continue;
    const std::uint32_t number = numbers.number(*added);
    of_adds.push_back(number);
    elements.resize(numbers.size());
    if (operation.result == Operation::Result::ok)
      elements[number].known = std::min(elements[number].known, operation.end);
  }
  if (elements.empty()) return {};
  for (const Operation& operation : history)
    if (const Json* read = elements_read(operation)) apply_read(operation, *read, numbers, of_adds, elements);

  std::vector<core::Duration> latencies;
  for (const SetElement& element : elements) {
    if (!element.last_present || (element.last_absent && *element.last_absent >= *element.last_present)) continue;
    const core::Instant stable = element.last_absent.value_or(core::Instant{});
    latencies.push_back(std::max(stable - element.known, core::Duration{}));
  }
  return latencies;
}

OperationStats::Count& count_of(std::vector<OperationStats::Count>& counts, const std::string& type) {
  const auto found = std::find_if(counts.begin(), counts.end(), [&](const auto& count) { return count.type == type; });
  if (found != counts.end()) return *found;
  counts.push_back({type});
  return counts.back();
}

}  // namespace

LatencyStats latency_stats(std::vector<core::Duration> latencies) {
  if (latencies.empty()) return {};
  std::sort(latencies.begin(), latencies.end());
  const auto quantile = [&](std::size_t percent) { return latencies[(latencies.size() - 1) * percent / 100]; };
  return {latencies.size(), quantile(50), quantile(95), quantile(99), latencies.back()};
}

OperationStats stats_of(std::span<const Operation> history) {
  OperationStats stats;
  std::vector<core::Duration> answers;
  for (const Operation& operation : history) {
    OperationStats::Count& count = count_of(stats.counts, operation.request["type"].get<std::string>());
    switch (operation.result) {
      case Operation::Result::ok:
        ++count.ok;
        answers.push_back(operation.end - operation.begin);
        break;
      case Operation::Result::failed:
        ++count.failed;
        break;
      case Operation::Result::unknown:
        ++count.unknown;
        if (!operation.answer.is_null()) ++count.unclear;
        break;
    }
  }
  stats.answers = latency_stats(std::move(answers));
  stats.visibility = latency_stats(visibility_latencies(history));
  return stats;
}

}  // namespace tools
