#include "sim/run/world/send_limit.hpp"

#include <algorithm>

#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {

std::optional<std::uint64_t> send_limit_of(const Scenario& scenario) {
  for (const Expect::Count& most : scenario.expect.at_most)
    if (node_traits(scenario).are_processes && most.is_of_all(core::Kind::send) && most.count >= kLeastSendLimit)
      return most.count;
  return std::nullopt;
}

void SendLimit::on(const core::Record& record) {
  if (record.kind != core::Kind::send) return;
  ++sent_;
  if (sent_ <= most_ - kLeastSendLimit) return;
  constexpr std::size_t kLongestExample = 400;
  Tally& tally = counts_[{record.node, std::string{type_of_message(record)}}];
  ++tally.count;
  if (record.more != nullptr && record.more->fact.size() <= kLongestExample) tally.example = record.more->fact;
}

void SendLimit::report(const core::Config& group, core::RecordSink& records) const {
  const auto most = std::ranges::max_element(counts_, {}, [](const auto& each) { return each.second.count; });
  const auto& [node, type] = most->first;
  const auto& [count, example] = most->second;
  const core::Details details{.text = kRunaway,
                              .detail = "the run was stopped after " + std::to_string(most_) +
                                        " messages; the most frequent of the last ones is " + type + " from " +
                                        Names{group}.of(node) + " (" + counted(count, "time") + ")" +
                                        (example.empty() ? "" : ", such as " + example)};
  records.on({.kind = core::Kind::violation, .node = node, .more = &details});
}

}  // namespace sim
