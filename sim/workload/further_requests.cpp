#include "sim/workload/further_requests.hpp"

#include <algorithm>
#include <ranges>

#include "sim/history/wire.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {
namespace {

// The nodes of a file with single requests may know no others. But an event, a lock or money can be used only once.
bool repeats_requests(const TestPlan& plan) {
  using enum sim::DataModel;
  const sim::DataModel model = sim::workload_named(plan.workload).model;
  return !plan.requests.empty() && model != events && model != locks && model != accounts;
}

}  // namespace

FurtherRequests::FurtherRequests(const TestPlan& plan, RequestGenerator& generator, std::uint64_t seed)
    : generator_{generator},
      repeats_{repeats_requests(plan)},
      rng_{core::Rng::stream(seed, core::Purpose::client, {4})} {}

std::vector<sim::Question> FurtherRequests::in_turn(const sim::Questions& questions) const {
  std::vector<sim::Question> sorted{questions.begin(), questions.end()};
  std::ranges::sort(sorted, {}, [&](const sim::Question& one) {
    return std::pair<std::uint64_t, const sim::Question&>{asked_.contains(one) ? asked_.at(one) : 0, one};
  });
  return sorted;
}

Json FurtherRequests::make(const sim::Question& question, std::uint32_t client, const History& history) {
  asked_[question] = ++made_;
  Json request = of_type(question.type, client, history);
  if (!question.key.empty()) request["key"] = Json::parse(question.key);
  return request;
}

// A new request, if the workload draws that type by itself. Some only follow another, as a commit follows a poll.
Json FurtherRequests::of_type(const std::string& type, std::uint32_t client, const History& history) {
  if (type == "acquire") return generator_.harmless(client, rng_);  // a node may wait for a lock that is held
  if (Json drawn = repeats_ ? Json() : draw(type, client); !drawn.is_null()) return drawn;
  const auto is_of_type = [&](const Operation& one) { return type_in(one.request) == type; };
  return std::ranges::find_if(history.rbegin(), history.rend(), is_of_type)->request;
}

Json FurtherRequests::draw(const std::string& type, std::uint32_t client) {
  constexpr int kTries = 64;
  for (int tries = 0; tries < kTries; ++tries)
    if (Json request = generator_.next(client, rng_); type_in(request) == type) return request;
  return nullptr;
}

}  // namespace tools
