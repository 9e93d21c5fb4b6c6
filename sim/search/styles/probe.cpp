#include "sim/search/styles/probe.hpp"

#include <algorithm>

#include "core/group/settings.hpp"
#include "sim/judge/facts/outages.hpp"
#include "sim/judge/facts/run_facts.hpp"
#include "sim/run/record/packet_size.hpp"
#include "sim/run/world/send_limit.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/units.hpp"
#include "sim/search/shrinking/failure.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"
#include "sim/search/styles/draft.hpp"
#include "sim/search/styles/failover_reader.hpp"

namespace sim {
namespace {

using core::Kind;

constexpr Duration kLongestTimeout = Duration::s(10), kAfterRestart = Duration::s(3);
constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
constexpr std::string_view kWordSigns = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

class MomentCounter {
 public:
  void add(When when, std::uint64_t count = 1) {
    constexpr std::size_t kMost = 300;
    const std::string key = when.type + '\n' + when.file + when.log + '\n' + std::to_string(when.bytes);
    if (all_.size() < kMost || all_.contains(key))
      all_.try_emplace(key, Moment{std::move(when)}).first->second.count += count;
  }

  [[nodiscard]] Moments rarest_first() const {
    std::multimap<std::uint64_t, Moment> by_count;
    for (const auto& [key, moment] : all_) by_count.emplace(moment.count, moment);
    Moments moments;
    for (const auto& [count, moment] : by_count) moments.push_back(moment);
    return moments;
  }

 private:
  std::map<std::string, Moment> all_;
};

class ProbeReader final : public core::RecordSink {
 public:
  ProbeReader(const Scenario& scenario, Duration isolation, Duration restart)
      : has_clients_{has_clients(scenario)},
        has_packets_{node_traits(scenario).use_sockets},
        stop_{scenario.test->stop},
        isolation_{isolation},
        restart_{restart} {}

  void on(const core::Record& record) override {
    const Duration now = record.at - core::Instant{};
    if (now > restart_ + kAfterRestart) return;
    const bool under_load = has_clients_ ? served_.has_value() : now >= Duration::s(1);
    if (is_served(record)) on_answer(record.more->detail, now);
    if ((record.kind == Kind::send || record.kind == Kind::recv) && now < restart_) on_message(record, now);
    if (record.kind == Kind::log && under_load && now < restart_)
      if (const std::string pattern = line_pattern(record.more->text); !pattern.empty())
        lines_.add({.kind = Kind::log, .plus = {}, .log = pattern});
    if (record.kind == Kind::call) on_call(*record.more, now);
    if (under_load && now < stop_) ++load_[record.kind];
  }

  Probe result(Duration set_up_by, Duration ready_at) {
    MomentCounter start_calls;
    MomentCounter calls;
    const Duration started = served_.value_or(std::max(ready_at, set_up_by + Duration::s(1)));
    for (const auto& [at, call] : calls_)
      if (at >= set_up_by) (at <= started ? start_calls : calls).add(call);
    const Duration served = served_.value_or(Duration{});
    return {.timeout = timeout(),
            .serves_by = served,
            .messages = messages(),
            .answers = answers_.rarest_first(),
            .lines = lines_.rarest_first(),
            .calls = calls.rarest_first(),
            .recovery_calls = recovery_calls_.rarest_first(),
            .start_calls = start_calls.rarest_first(),
            .set_up_by = set_up_by,
            .sends_per_second = load_[Kind::send] / std::max<std::int64_t>(1, (stop_ - served).ns / Duration::s(1).ns),
            .work_per_request = (load_[Kind::send] + load_[Kind::call]) / (1 + load_[Kind::request])};
  }

 private:
  void on_call(const core::Details& call, Duration now) {
    const When when{.kind = Kind::call, .plus = {}, .type = call.detail, .file = file_pattern(call.file)};
    if (now >= restart_) return recovery_calls_.add(when);
    calls_.emplace_back(now, when);
  }

  // A size that has hardly recurred is no kind of message.
  [[nodiscard]] Moments messages() const {
    MomentCounter kinds;
    for (auto [when, count] : messages_.rarest_first()) {
      if (count < 2) when.bytes = 0;
      kinds.add(when, count);
    }
    return kinds.rarest_first();
  }

  void on_answer(const std::string& type, Duration now) {
    if (!served_) served_ = now;
    if (type != "error" && type != "read_ok" && type != "poll_ok")
      answers_.add({.kind = Kind::answer, .plus = {}, .type = type});
  }

  void on_message(const core::Record& record, Duration now) {
    constexpr Duration kReaction = Duration::ms(20);
    if (record.more != nullptr && record.more->fact.find("\"repeated\":true") != std::string::npos) return;  // by TCP
    messages_.add({.kind = Kind::recv,
                   .plus = {},
                   .type = std::string{type_of_message(record)},
                   .bytes = has_packets_ ? packet_size(record) : 0},
                  record.kind == Kind::recv ? 1 : 0);
    const Duration silence = now - std::exchange(talked_.try_emplace(record.node, now).first->second, now);
    if (now > isolation_ && silence > kReaction) silences_.push_back(silence);
  }

  // The short silences are those between heartbeats. It is rounded, so that a small change of the program changes no
  // run.
  Duration timeout() {
    constexpr Duration kStep = Duration::ms(50);
    if (silences_.empty()) return Probe{}.timeout;
    std::ranges::sort(silences_);
    std::erase_if(silences_, [longest = silences_.back()](Duration one) { return one <= longest / 4; });
    const Duration median = silences_[silences_.size() / 2];
    return std::clamp(kStep * ((median + kStep / 2).ns / kStep.ns), kStep * 2, kLongestTimeout);
  }

  bool has_clients_, has_packets_;
  Duration stop_, isolation_, restart_;
  std::map<Kind, std::int64_t> load_;             // records
  std::vector<std::pair<Duration, When>> calls_;  // before the restart
  std::optional<Duration> served_;
  std::map<Member, Duration> talked_;
  std::vector<Duration> silences_;
  MomentCounter messages_, answers_, lines_, recovery_calls_;
};

// The run of a probe, and when its phases begin.
struct ProbePlan {
  Scenario run;
  Duration idle{}, isolation{}, restart{};
  std::vector<Duration> failovers{};
};

ProbePlan probe_plan(const Scenario& given, const FaultKinds& kinds) {
  constexpr Duration kFailover = kLongestFailover, kRest = Duration::s(8);
  ProbePlan plan{with_general_expectations(without_trouble(given))};
  Scenario& run = plan.run;
  run.seed = 1;
  run.description = "The calibration run of a search.";
  run.disk_latency = given.disk_latency;
  if (std::ranges::count(run.expect.tolerated, kMissedFault) == 0) run.expect.tolerated.emplace_back(kMissedFault);
  if (given.file.empty()) run.test->stop = Duration::s(5);
  if (!awaits_readiness(given)) run.test->stop = std::min(run.test->stop, run.test->start + Duration::s(30));
  const bool may_fail_over = observes_leaders(given) && given.group.size() > 1;
  plan.idle = run.test->stop + Duration::s(1);
  plan.isolation = plan.idle + (may_fail_over ? kFailover : Duration{});
  plan.restart = plan.isolation + (given.group.size() < 2 ? Duration{} : Duration::s(given.servers ? 10 : 20));
  run.duration = plan.restart + kAfterRestart;
  const auto isolate_leader = [&](Duration at, Duration lasts) {
    plan.failovers.push_back(at);
    run.faults.push_back({.trigger = At{at}, .action = Isolate{current_leader()}, .lasts = lasts});
    run.duration = std::max(run.duration, at + lasts);
  };
  if (may_fail_over) isolate_leader(plan.idle, plan.restart - plan.idle);
  if (given.group.size() > 1)
    run.faults.push_back(
        {.trigger = At{plan.isolation}, .action = Isolate{everybody()}, .lasts = plan.restart - plan.isolation});
  if (const auto stop = gentlest_stop(kinds))
    run.faults.push_back({.trigger = At{plan.restart}, .action = *stop, .lasts = Duration::ms(500)});
  for (int more = 0; more < 2 && may_fail_over; ++more)
    isolate_leader(plan.restart + kRest + (kFailover + kRest) * more, kFailover);
  core::seal(run.group);
  return plan;
}

// The probe leaves no time to recover, and cuts links whether or not that is allowed. This run has its allowed faults
// up to the failure, and a proper end. What is judged at the end comes from the load, which had no faults.
Scenario fair_run(ProbePlan plan, const Failure& failure, const Scenario& given, const FaultKinds& kinds) {
  Scenario& run = plan.run;
  const Duration until = failure.at.ns < run.duration.ns ? Duration{failure.at.ns} : Duration{};
  std::erase_if(run.faults, [&](const Fault& fault) {
    return !is_use(fault.action) &&
           (std::get<At>(fault.trigger).at > until ||
            (has_effect(fault.action, effect::kCloseLinks) && !kinds.contains(FaultKind::partition)));
  });
  if (until >= plan.idle) run.test->stop = Duration::s(until.ns / Duration::s(1).ns + 2);
  end_in_test(run);
  return cut_to(run, run.test->stop + std::max(given.duration - given.test->stop, given.expect.settle));
}

// As in "BaBYppCQ".
bool has_random_case(std::string_view word) {
  const auto capitals = std::ranges::count_if(word, [](char letter) { return letter >= 'A' && letter <= 'Z'; });
  return capitals > 2 && std::ranges::any_of(word, [](char letter) { return letter >= 'a' && letter <= 'z'; });
}

// Somewhat early, since each command starts after a random delay.
Duration end_of_setups(const Scenario& given, const ProgramReport& report) {
  if (!given.servers || !has_setup(*given.servers) || report.started_at == core::Instant::never()) return {};
  return Duration::ms(std::max<std::int64_t>(1, (report.started_at.ns / 1'000'000) - 100));
}

}  // namespace

bool Probe::saw_syncs() const {
  const auto has_sync = [](const Moments& moments) {
    return std::ranges::any_of(moments, [](const Moment& call) { return call.when.type == "sync"; });
  };
  return has_sync(calls) || has_sync(recovery_calls) || has_sync(start_calls);
}

std::string line_pattern(std::string_view line) {
  constexpr int kMostWords = 8;
  std::string pattern;
  std::size_t at = line.find_first_of(kWordSigns);
  for (int words = 0; words < kMostWords && at != std::string_view::npos;) {
    const std::size_t end = line.find_first_not_of(kWordSigns, at);
    const std::string_view word = line.substr(at, end - at);
    if (word.size() > 2 && word.find_first_not_of(kLetters) == std::string_view::npos)
      pattern.append(words++ == 0 ? "" : ".*?").append(word);
    at = line.find_first_of(kWordSigns, end);
  }
  return pattern;
}

std::string file_pattern(std::string_view file) {
  std::string pattern;
  for (std::size_t at = 0; at < file.size();) {
    const std::size_t end = std::max(at + 1, std::min(file.find_first_not_of(kWordSigns, at), file.size()));
    const std::string_view word = file.substr(at, end - at);
    const std::size_t varies = has_random_case(word) ? 0 : word.find_first_of("0123456789*?[\\");
    const bool is_id = word.find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos ||
                       word.find_first_of(kLetters, varies) != std::string_view::npos;
    pattern +=
        varies == std::string_view::npos ? std::string{word} : std::string{word.substr(0, is_id ? 0 : varies)} + "*";
    at = end;
  }
  return pattern;
}

Scenario probe_run(const Scenario& given, const FaultKinds& kinds) {
  const Scenario run = probe_plan(given, kinds).run;
  return cut_to(run, run.duration);
}

Probe probe_programs(const Scenario& given, const FaultKinds& kinds) {
  constexpr std::uint64_t kMostMessages = 200'000;
  const ProbePlan plan = probe_plan(given, kinds);
  Scenario run = plan.run;
  run.expect.at_most = {{Kind::send, kMostMessages}};
  // Calls are recorded only while a fault waits for one.
  if (node_traits(given).make_calls && kinds.lower_bound(FaultKind::crash) != kinds.end())
    run.faults.push_back(
        {.trigger = When{.kind = Kind::call, .nth = UINT64_MAX, .plus = {}}, .action = HealAll{}, .lasts = {}});
  ProbeReader reader{run, plan.isolation, plan.restart};
  RunFacts facts{run};
  Outcome outcome;
  const std::optional<Failure> found =
      try_out(run, run.seed, &outcome, std::array<core::RecordSink*, 2>{&reader, &facts}, {.longest_overtime = {}});
  Probe probe = reader.result(end_of_setups(given, outcome.programs), outcome.programs.ready_at - core::Instant{});
  if (found && found->signature != kRunaway && !found->rule().is(failure::kOmission))
    probe.finding = {*found, fair_run(plan, *found, given, kinds)};
  if (outcome.programs.ready_at != core::Instant::never())
    probe.ready_by = Duration::ms(outcome.programs.ready_at.ns / 1'000'000 * 5 / 4);
  probe.serves_by = std::max(Duration::ms(probe.serves_by.ns / 1'000'000), probe.ready_by);
  if (given.servers) probe.timeout = std::clamp(probe.timeout, Duration::s(1), Duration::s(4));
  const FailoverTimes failover = failovers_after(plan.failovers, facts.terms.all());
  // Heartbeats can hide a longer timer.
  probe.timeout = std::max(probe.timeout, std::min(failover.timeout, kLongestTimeout));
  probe.warning = failover.warning;
  return probe;
}

}  // namespace sim
