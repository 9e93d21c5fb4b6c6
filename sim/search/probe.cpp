#include "sim/search/probe.hpp"

#include <algorithm>

#include "core/group/settings.hpp"
#include "sim/check/outages.hpp"
#include "sim/hunt/failure.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/units.hpp"
#include "sim/search/draft.hpp"

namespace sim {
namespace {

using core::Kind;

constexpr Duration kLongestTimeout = Duration::s(10), kLongestFailover = Duration::s(15);
constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
constexpr std::string_view kWordSigns = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

class MomentCounter {
 public:
  void add(When when, std::uint64_t count = 1) {
    constexpr std::size_t kMost = 300;
    const std::string key = when.type + '\n' + when.file + when.log;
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
      : has_clients_{has_clients(scenario)}, isolation_{isolation}, restart_{restart} {}

  void on(const core::Record& record) override {
    const Duration now = record.at - core::Instant{};
    const bool under_load = has_clients_ ? served_.has_value() : now >= Duration::s(1);
    if (is_served(record)) on_answer(record.more->detail, now);
    if ((record.kind == Kind::send || record.kind == Kind::recv) && now < restart_) on_message(record, now);
    if (record.kind == Kind::log && under_load && now < restart_)
      if (const std::string pattern = line_pattern(record.more->text); !pattern.empty())
        lines_.add({.kind = Kind::log, .plus = {}, .log = pattern});
    if (record.kind == Kind::call && under_load)
      (now < restart_ ? calls_ : recovery_calls_)
          .add({.kind = Kind::call, .plus = {}, .type = record.more->detail, .file = file_pattern(record.more->file)});
  }

  Probe result() {
    return {.timeout = timeout(),
            .serves_by = served_.value_or(Duration{}),
            .messages = messages_.rarest_first(),
            .answers = answers_.rarest_first(),
            .lines = lines_.rarest_first(),
            .calls = calls_.rarest_first(),
            .recovery_calls = recovery_calls_.rarest_first()};
  }

 private:
  void on_answer(const std::string& type, Duration now) {
    if (!served_) served_ = now;
    if (type != "error" && type != "read_ok" && type != "poll_ok")
      answers_.add({.kind = Kind::answer, .plus = {}, .type = type});
  }

  void on_message(const core::Record& record, Duration now) {
    constexpr Duration kReaction = Duration::ms(20);
    if (record.more != nullptr && record.more->fact.find("\"repeated\":true") != std::string::npos) return;  // by TCP
    messages_.add({.kind = Kind::recv, .plus = {}, .type = std::string{type_of_message(record)}},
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

  bool has_clients_;
  Duration isolation_, restart_;
  std::optional<Duration> served_;
  std::map<Member, Duration> talked_;
  std::vector<Duration> silences_;
  MomentCounter messages_, answers_, lines_, calls_, recovery_calls_;
};

// How long after the leader's isolation another node leads.
class FailoverReader final : public core::RecordSink {
 public:
  FailoverReader(Duration from, Duration until) : from_{from}, until_{until} {}

  void on(const core::Record& record) override {
    if (record.kind != Kind::role || record.role != core::Role::leader) return;
    const Duration now = record.at - core::Instant{};
    if (now < from_)
      leader_ = record.node;
    else if (now < until_ && leader_ && record.node != leader_ && !failover_)
      failover_ = now - from_;
  }

  // In whole seconds, rounded down, since it includes an election. Zero if there was none.
  [[nodiscard]] Duration timeout() const {
    return std::min(Duration::s(failover_.value_or(Duration{}).ns / Duration::s(1).ns), kLongestTimeout);
  }

  [[nodiscard]] std::string warning() const {
    if (failover_) return {};
    const std::string begin = "faults may be too short for a failover: ";
    if (!leader_)
      return begin + "the probe saw no leader within " + show(from_) +
             "; if the servers start slowly, add `observe.ready`";
    return begin + "no other node led within " + show(until_ - from_) +
           " of the leader's isolation; if one should, shorten the servers' timers";
  }

 private:
  Duration from_, until_;
  std::optional<Member> leader_;
  std::optional<Duration> failover_;
};

}  // namespace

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
    const std::size_t varies = word.find_first_of("0123456789*?[\\");
    const bool is_id = word.find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos ||
                       word.find_first_of(kLetters, varies) != std::string_view::npos;
    pattern +=
        varies == std::string_view::npos ? std::string{word} : std::string{word.substr(0, is_id ? 0 : varies)} + "*";
    at = end;
  }
  return pattern;
}

Probe probe_programs(const Scenario& given, const FaultKinds& kinds) {
  constexpr std::uint64_t kMostMessages = 200'000;
  Scenario run = without_trouble(given);
  run.disk_latency = given.disk_latency;
  run.expect.at_most = {{Kind::send, kMostMessages}};
  if (given.file.empty()) run.test->stop = Duration::s(5);
  if (!awaits_readiness(given)) run.test->stop = std::min(run.test->stop, run.test->start + Duration::s(30));
  const bool may_fail_over = observes_leaders(given) && given.group.size() > 1;
  const Duration idle = run.test->stop + Duration::s(1);
  const Duration isolation = idle + (may_fail_over ? kLongestFailover : Duration{});
  const Duration restart = isolation + (given.group.size() < 2 ? Duration{} : Duration::s(given.servers ? 10 : 20));
  run.duration = restart + Duration::s(3);
  if (may_fail_over)
    run.faults.push_back({.trigger = At{idle}, .action = Isolate{current_leader()}, .lasts = restart - idle});
  run.faults.push_back({.trigger = At{isolation}, .action = Isolate{everybody()}, .lasts = restart - isolation});
  if (const auto stop = gentlest_stop(kinds))
    run.faults.push_back({.trigger = At{restart}, .action = *stop, .lasts = Duration::ms(500)});
  // Calls are recorded only while a fault waits for one.
  if (node_traits(given).make_calls && kinds.lower_bound(FaultKind::crash) != kinds.end())
    run.faults.push_back(
        {.trigger = When{.kind = Kind::call, .nth = UINT64_MAX, .plus = {}}, .action = HealAll{}, .lasts = {}});
  core::seal(run.group);
  ProbeReader reader{run, isolation, restart};
  FailoverReader failover{idle, isolation};
  Outcome outcome;
  try_out(run, 1, &outcome, std::array<core::RecordSink*, 2>{&reader, &failover});
  Probe probe = reader.result();
  if (outcome.programs.ready_at != core::Instant::never())
    probe.ready_by = Duration::ms(outcome.programs.ready_at.ns / 1'000'000 * 5 / 4);
  probe.serves_by = std::max(Duration::ms(probe.serves_by.ns / 1'000'000), probe.ready_by);
  if (given.servers) probe.timeout = std::clamp(probe.timeout, Duration::s(1), Duration::s(4));
  probe.timeout = std::max(probe.timeout, failover.timeout());  // heartbeats can hide a longer timer
  if (may_fail_over) probe.warning = failover.warning();
  return probe;
}

}  // namespace sim
