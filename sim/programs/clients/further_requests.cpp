#include "sim/programs/clients/further_requests.hpp"

#include <algorithm>
#include <ranges>

#include "sim/judge/operations/wire.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {
namespace {

// The nodes of a file with single requests may know no others. But an event, a lock or money can be used only once.
bool repeats_requests(const TestPlan& plan) {
  using enum sim::DataModel;
  const sim::DataModel model = sim::workload_named(plan.workload).model;
  return !plan.requests.empty() && model != events && model != locks && model != accounts;
}

// Even a large group of mute nodes must be asked several times before overtime ends.
core::Duration head_start_in(const TestPlan& plan) {
  return std::min(core::Duration::s(1), core::Duration::s(8) / static_cast<std::int64_t>(plan.node_names.size()));
}

bool is_of(const std::string& type, const Json& request) {
  return sim::owed_type(type_in(request), request.dump()) == type;
}

// The workload moves on to new keys, where a cas cannot succeed before a write.
void aim_at_written_key(Json& request, const History& history) {
  const auto write = std::ranges::find_if(history.rbegin(), history.rend(), [](const Operation& one) {
    return one.result == Operation::Result::ok && type_in(one.request) == "write";
  });
  if (write != history.rend()) request["key"] = write->request["key"];
}

}  // namespace

FurtherRequests::FurtherRequests(const TestPlan& plan, RequestGenerator& generator, ReadBack& read_back,
                                 std::uint64_t seed)
    : generator_{generator},
      read_back_{read_back},
      repeats_{repeats_requests(plan)},
      head_start_{head_start_in(plan)},
      rng_{core::Rng::stream(seed, core::Purpose::client, {4})} {}

std::vector<sim::Question> FurtherRequests::in_turn(const sim::Questions& questions) const {
  std::vector<sim::Question> sorted{questions.begin(), questions.end()};
  std::ranges::sort(sorted, {}, [&](const sim::Question& one) {
    return std::pair<std::size_t, const sim::Question&>{asked_.contains(one) ? asked_.at(one).operation + 1 : 0, one};
  });
  return sorted;
}

bool FurtherRequests::went_unanswered(const sim::Question& question, const History& history) const {
  if (!asked_.contains(question)) return false;
  const Operation& last = history[asked_.at(question).operation];
  constexpr int kConflict = 30;
  return last.answer.is_null() || last.result == Operation::Result::unknown ||
         last.answer.value("code", Json()) == kConflict;
}

bool FurtherRequests::must_wait(const sim::Question& question, core::Instant now, const History& history) const {
  const bool is_alone = went_unanswered(question, history);
  return std::ranges::any_of(asked_, [&](const auto& other) {
    const Operation& rival = history[other.second.operation];
    return (is_alone || other.second.is_alone) && rival.answer.is_null() && now < rival.begin + head_start_;
  });
}

Json FurtherRequests::make(const sim::Question& question, std::uint32_t client, const History& history) {
  asked_.insert_or_assign(question, Asked{history.size(), went_unanswered(question, history)});
  if (question.type == kReadBack) return read_back_.next();
  Json request = of_type(question.type, client, history);
  if (!question.key.empty()) request["key"] = Json::parse(question.key);
  return read_back_.before(std::move(request));
}

// A new request, if the workload draws that type by itself. Some only follow another, as a commit follows a poll.
Json FurtherRequests::of_type(const std::string& type, std::uint32_t client, const History& history) {
  if (type == kAnyRequest) return generator_.harmless(client, rng_);
  if (type == "acquire") return generator_.harmless(client, rng_);  // a node may wait for a lock that is held
  if (Json drawn = repeats_ ? Json() : draw(type, client); !drawn.is_null()) {
    if (type == "cas") aim_at_written_key(drawn, history);
    return drawn;
  }
  const auto is_of_type = [&](const Operation& one) { return is_of(type, one.request); };
  return std::ranges::find_if(history.rbegin(), history.rend(), is_of_type)->request;
}

Json FurtherRequests::draw(const std::string& type, std::uint32_t client) {
  constexpr int kTries = 64;
  for (int tries = 0; tries < kTries; ++tries)
    if (Json request = generator_.next(client, rng_); is_of(type, request)) return request;
  return nullptr;
}

}  // namespace tools
