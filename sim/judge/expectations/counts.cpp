#include "sim/judge/expectations/counts.hpp"

#include <algorithm>
#include <utility>

namespace sim {
namespace {

struct Counted {
  const Scenario& scenario;
  const KindCounts& records;
  const SentCounts& sent;

  [[nodiscard]] std::uint64_t of(const Expect::Count& wanted) const {
    if (wanted.type.empty()) return records[static_cast<std::size_t>(wanted.kind)];
    return sent.contains(wanted.type) ? sent.at(wanted.type) : 0;
  }
};

void add_part(Expectation& answer, const std::string& part) {
  answer.detail += (answer.detail.empty() ? "" : "; ") + part;
}

// The first count that fails gives the reason.
void fail_by(const Expect::Count& count, Reason reason, Expectation& answer) {
  if (!std::exchange(answer.held, false)) return;
  answer.reason = reason;
  answer.subject = count.name();
  answer.evidence = {.kind = count.kind, .type = count.type};
}

Expectation at_least(const Counted& run) {
  Expectation answer{"at_least", true, ""};
  for (const Expect::Count& wanted : run.scenario.expect.at_least) {
    const std::uint64_t count = run.of(wanted);
    add_part(answer, std::to_string(count) + " " + wanted.name() + ", wanted " + std::to_string(wanted.count));
    if (count > 0 && count >= wanted.count) continue;
    if (answer.held) answer.reached = count;
    fail_by(wanted, Reason::too_few, answer);
  }
  return answer;
}

// A type that a program has never sent may be misspelt, or may rightly not occur. `verb`: follows each count.
Expectation at_most(const char* name, const Expect::Counts& limits, const char* verb, const Counted& run) {
  Expectation answer{name, true, ""};
  for (const Expect::Count& allowed : limits) {
    const std::uint64_t count = run.of(allowed);
    const bool is_unknown = count == 0 && !allowed.type.empty() && has_own_message_types(run.scenario);
    const std::string mistake = is_unknown ? misspelling_of(allowed.type, run.sent, run.scenario) : "";
    if (!mistake.empty()) {
      add_part(answer, mistake);
      fail_by(allowed, Reason::no_case, answer);
      continue;
    }
    add_part(answer,
             std::to_string(count) + " " + allowed.name() + verb + ", allowed " + std::to_string(allowed.count));
    if (is_unknown)
      answer.notes.push_back(untested("the limit on " + allowed.type + ", since no node sent such a message"));
    if (count <= allowed.count) continue;
    if (allowed.kind == core::Kind::leader)
      answer.detail += " (each node records whom it takes for the leader; to count elections, use `leader_changes`)";
    fail_by(allowed, Reason::too_many, answer);
  }
  if (answer.notes.size() == limits.size()) answer.judged = 0;
  return answer;
}

}  // namespace

bool counts_types_of_message(const Expect& expect) {
  const auto is_of_type = [](const Expect::Count& count) { return !count.type.empty(); };
  return !expect.sent_at_most.empty() || std::ranges::any_of(expect.at_least, is_of_type) ||
         std::ranges::any_of(expect.at_most, is_of_type);
}

void add_count_answers(const Scenario& scenario, const KindCounts& records, const SentCounts& sent,
                       std::vector<Expectation>& answers) {
  const Expect& expect = scenario.expect;
  const Counted run{scenario, records, sent};
  Expect::Counts of_messages;
  for (const auto& [type, allowed] : expect.sent_at_most) of_messages.push_back({core::Kind::send, allowed, type});
  if (!expect.at_least.empty()) answers.push_back(at_least(run));
  if (!expect.at_most.empty()) answers.push_back(at_most("at_most", expect.at_most, "", run));
  if (!of_messages.empty()) answers.push_back(at_most("sent_at_most", of_messages, " sent", run));
}

}  // namespace sim
