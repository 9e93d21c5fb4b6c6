#include "tools/runs/explain/program_steps.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "tools/runs/explain/step_text.hpp"

namespace tools {
namespace {

constexpr std::size_t kMostOfAKind = 4;  // of lost messages, faults and so on

class RequestSteps {
 public:
  RequestSteps(const CausalGraph& graph, const sim::Scenario& scenario, const std::vector<core::EventId>& ids)
      : graph_{graph}, scenario_{scenario}, names_{scenario.group} {
    for (const core::EventId id : ids) {
      const auto find = [&](core::Kind kind) {
        return graph.first([&](const core::Record& record) { return record.kind == kind && record.id == id; });
      };
      const Request request{find(core::Kind::request), find(core::Kind::answer)};
      if (request.asked == kNoRecord) continue;
      requests_.push_back(request);
      first_ = std::min(first_, request.asked), last_ = std::max(last_, request.end());
    }
  }

  [[nodiscard]] std::vector<ExplanationStep> steps() const {
    std::map<RecordIndex, ExplanationStep> steps;
    const auto add = [&](const std::vector<RecordIndex>& records) {
      for (std::size_t i = 0; i < std::min(records.size(), kMostOfAKind); ++i) steps[records[i]] = step_of(records[i]);
    };
    if (requests_.empty()) return {};
    for (const Request& request : requests_) steps[request.asked] = step_of(request), add(messages_for(request));
    add(faults()), add(lost_messages()), add(rare_messages());
    std::vector<ExplanationStep> all;
    for (auto& [index, step] : steps) all.push_back(std::move(step));
    return all;
  }

 private:
  struct Request {
    RecordIndex asked, answered;  // kNoRecord: the run ended first
    [[nodiscard]] RecordIndex end() const { return answered == kNoRecord ? asked : answered; }
  };

  [[nodiscard]] ExplanationStep step_of(const Request& request) const {
    const core::Record& question = graph_.at(request.asked);
    const std::string body = request.answered == kNoRecord ? "" : graph_.at(request.answered).more->fact;
    const std::string answer = body.empty() ? "no answer comes in time" : "the answer is " + cut(body, kMostQuoted);
    return {question.at,
            "a client asks " + names_.of(question.node) + " " + cut(question.more->fact, kMostQuoted) + "; " + answer,
            true, request.asked};
  }

  [[nodiscard]] ExplanationStep step_of(RecordIndex index) const {
    return {graph_.at(index).at, StepText{graph_, scenario_}.of(index), false, index};
  }

  // From the answer backwards: the last message that its node got, the last one that the sender had got, and so on.
  [[nodiscard]] std::vector<RecordIndex> messages_for(const Request& request) const {
    std::vector<RecordIndex> chain;
    for (RecordIndex index = request.end(); index != kNoRecord && index > request.asked;) {
      const bool arrives = graph_.at(index).kind == core::Kind::recv;
      if (arrives) chain.push_back(index);
      index = arrives ? graph_.sent(index) : graph_.before(index);
    }
    return chain;
  }

  // Those in force at some time between the requests, the newest first.
  [[nodiscard]] std::vector<RecordIndex> faults() const {
    std::vector<RecordIndex> found;
    for (RecordIndex index = last_; index-- > 0;) {
      const core::Record& record = graph_.at(index);
      if (record.kind != core::Kind::fault || record.number >= scenario_.faults.size()) continue;
      const core::Duration lasts = scenario_.faults[record.number].lasts.value_or(core::Duration::forever());
      if (record.at + lasts >= graph_.at(first_).at) found.push_back(index);
    }
    return found;
  }

  // What nodes seldom say, such as a vote, changes more than what they say all the time. The newest first, and of each
  // type and link only that; none from before the fault that began it all.
  [[nodiscard]] std::vector<RecordIndex> rare_messages() const {
    constexpr std::size_t kRare = 20;  // one in so many
    std::map<std::string_view, std::size_t> counts;
    std::size_t all = 0;
    for (RecordIndex index = 0; index < graph_.size(); ++index)
      if (graph_.at(index).kind == core::Kind::recv) ++counts[type_of_message(graph_.at(index))], ++all;
    const std::vector<RecordIndex> struck = faults();
    std::set<std::tuple<std::string_view, core::Member, core::Member>> seen;
    std::vector<RecordIndex> found;
    for (RecordIndex index = last_; index > std::min(first_, struck.empty() ? first_ : struck.back()); --index) {
      const core::Record& record = graph_.at(index);
      if (record.kind != core::Kind::recv || counts[type_of_message(record)] * kRare > all) continue;
      if (seen.emplace(type_of_message(record), record.peer, record.node).second) found.push_back(index);
    }
    return found;
  }

  // While a node handles one of the requests, it sends what follows from it. If nothing of that was lost, something
  // else between these nodes may have been.
  [[nodiscard]] std::vector<RecordIndex> lost_messages() const {
    std::vector<RecordIndex> sent_for_request, others;
    for (RecordIndex index = first_; index < last_; ++index) {
      const core::Record& record = graph_.at(index);
      if (record.kind != core::Kind::drop || !is_asked(record.node) || !is_asked(record.peer)) continue;
      (follows_from_request(record) ? sent_for_request : others).push_back(index);
    }
    return sent_for_request.empty() ? others : sent_for_request;
  }

  [[nodiscard]] bool is_asked(core::Member node) const {
    return std::ranges::any_of(requests_, [&](const Request& one) { return graph_.at(one.asked).node == node; });
  }

  [[nodiscard]] bool follows_from_request(const core::Record& record) const {
    return std::ranges::any_of(requests_, [&](const Request& request) {
      const core::Record& question = graph_.at(request.asked);
      return question.node == record.peer && question.at <= record.at && record.at <= graph_.at(request.end()).at;
    });
  }

  const CausalGraph& graph_;
  const sim::Scenario& scenario_;
  sim::Names names_;
  std::vector<Request> requests_;
  RecordIndex first_ = kNoRecord, last_ = 0;  // of their records
};

}  // namespace

std::optional<ExplanationThread> thread_of_requests(const CausalGraph& graph, RecordIndex violation,
                                                    const sim::Scenario& scenario) {
  const auto& requests = graph.at(violation).more->requests;
  std::vector<ExplanationStep> steps = RequestSteps{graph, scenario, requests}.steps();
  if (steps.empty()) return std::nullopt;
  const std::string subject = requests.size() == 1 ? "The request" : "The requests that contradict each other";
  return ExplanationThread{subject + ", and what led there", std::move(steps)};
}

}  // namespace tools
