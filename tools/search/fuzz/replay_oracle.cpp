#include "tools/search/fuzz/replay_oracle.hpp"

#include <algorithm>
#include <functional>

#include "core/base/check.hpp"
#include "core/base/digest.hpp"
#include "core/json/json.hpp"
#include "sim/base/text/words.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/rules.hpp"
#include "tools/base/in_order.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/search/fuzz/fair_shrinking.hpp"

namespace tools {
namespace {

struct Cancelled {};

void absorb(core::Hasher& hasher, const auto& value, const auto&... more) {
  if constexpr (requires { hasher.text(value); })
    hasher.text(value);
  else
    hasher.word(static_cast<std::uint64_t>(value));
  (absorb(hasher, more), ...);
}

// Ends a run by an exception as soon as its failure is known, or when there is no time left.
class EarlyExit : public core::RecordSink {
 public:
  EarlyExit(const sim::Expect& expect, std::function<bool()> cancelled)
      : expect_(expect), cancelled_(std::move(cancelled)) {}

  void on(const core::Record& record) override {
    constexpr std::uint64_t kAskEvery = 1'024;
    if (++records_ % kAskEvery == 0) on_time(record.at);
    if (record.kind != core::Kind::violation || sim::is_listed(expect_.violations, record.more->text)) return;
    if (!sim::is_listed(expect_.tolerated, record.more->text))
      throw sim::failure_by(
          {record.more->text, std::min(record.at, record.more->happened), record.more->detail, record.more->fact});
  }
  void on_time(core::Instant) override {
    if (cancelled_()) throw Cancelled{};
  }
  [[nodiscard]] bool needs_messages() const override { return false; }

 private:
  const sim::Expect& expect_;
  std::function<bool()> cancelled_;
  std::uint64_t records_ = 0;
};

// Ends a run in which an event depends on one that is not acknowledged yet. Only a causal buffer copes with that.
class EarlyCauses : public core::RecordSink {
 public:
  void on(const core::Record& record) override {
    if (record.kind == core::Kind::ack) acknowledged_.insert(record.id);
    if (record.kind != core::Kind::submit) return;
    for (const core::EventId cause : record.event->depends_on)
      if (!acknowledged_.contains(cause)) throw Cancelled{};
  }
  [[nodiscard]] bool needs_messages() const override { return false; }

 private:
  std::set<core::EventId> acknowledged_;
};

}  // namespace

ReplayOracle::ReplayOracle(sim::Failure wanted, const ShrinkRequest& request)
    : given_(*request.scenario),
      wanted_(std::move(wanted)),
      on_smaller_(request.on_smaller),
      is_timed_(request.time && !request.limits_work),
      threads_(request.threads) {
  take_shortcuts(false);
  if (request.time) {
    time_ = std::chrono::nanoseconds{request.time->ns};
    last_end_ = Clock::now() + time_;
    keep_time_for_checks();
  }
  if (request.progress) line_.emplace(std::chrono::seconds(10));
  const sim::Scenario& scenario = *request.scenario;
  // Smaller tests of programs leave a right program the time that it needs, so it is the program that fails.
  const bool timeless = !scenario.steps.empty() ||
                        (sim::node_traits(scenario).are_processes &&
                         !(node_traits(scenario).are_observed && wanted_.rule().is(sim::failure::kOmission))) ||
                        (wanted_.signature == sim::kNoRecovery && scenario.expect.overtime) ||
                        wanted_.signature == "check";
  needs_trouble_ = !timeless && !fails_without_trouble(scenario);
}

// A failure within the run's own time needs no steady leader after it.
void ReplayOracle::take_shortcuts(bool takes) {
  shortcuts_ = {};
  if (takes) {
    shortcuts_.shared_starts = given_.test->program_seed != 0;
    shortcuts_.longest_overtime = given_.expect.settle + sim::kSteadyAgreement;
    if (wanted_.at < core::Instant{} + given_.duration) shortcuts_.steady = {};
  }
  passing_.clear();
  failing_.clear();
  if (!takes) failing_.emplace(fingerprint(given_), wanted_);
  smallest_ = given_;
  last_failure_ = wanted_;
}

// Enough for a run with its whole overtime, and to try all seeds; but at least half of the time is for the search.
void ReplayOracle::keep_time_for_checks() {
  constexpr int kLeastShare = 8;
  constexpr unsigned kRunsForSeeds = 2 * kTriedSeeds;  // a run that passes is longer than one that fails
  if (!last_end_) return;
  const Clock::duration for_seeds = longest_run_ * kRunsForSeeds;
  const bool affordable = is_timed_ && for_seeds <= time_ / 2;
  const core::Duration whole = core::Duration{wanted_.at.ns};
  const core::Duration tried = core::Duration{last_failure_.at.ns} + core::Duration::s(1);
  const Clock::duration for_whole = std::min<Clock::duration>(longest_run_ * (whole.ns / tried.ns), time_ / 2);
  end_ = *last_end_ - std::max({time_ / kLeastShare, for_whole, affordable ? for_seeds : Clock::duration{}});
}

bool ReplayOracle::cancelled() const {
  return interrupted() || (end_ && Clock::now() >= *end_);
}

std::optional<core::Duration> ReplayOracle::time_left() const {
  if (!end_) return std::nullopt;
  return core::Duration{std::chrono::nanoseconds{*end_ - Clock::now()}.count()};
}

ReplayOracle::Fingerprint ReplayOracle::fingerprint(sim::Scenario scenario) {
  core::Hasher hasher;
  // These two lists may have thousands of items, whose JSON would take a third as long as their run.
  absorb(hasher, scenario.events.size(), scenario.messages.size(), scenario.expect.order.size());
  for (const auto& [name, from, at, after, size, client, number, kv, request, role] : scenario.events) {
    absorb(hasher, name, from, at.ns, after.size(), size, client, number, kv, request);
    absorb(hasher, role.has_value(), role.value_or(sim::AskedRole{}));
    for (const std::uint32_t cause : after) absorb(hasher, cause);
  }
  for (const auto& [link, type, nth, what, at, called, event] : scenario.messages) {
    absorb(hasher, link.from, link.to, type.has_value(), type.value_or(core::MessageType{}), nth, what, at.ns);
    absorb(hasher, called, event);
  }
  for (const std::uint32_t event : scenario.expect.order) absorb(hasher, event);
  for (const std::uint32_t event : scenario.expect.delivered) absorb(hasher, event);
  scenario.expect.delivered.clear();
  scenario.expect.order.clear();  // they refer to the events
  scenario.events.clear();
  scenario.messages.clear();
  hasher.text(scenario_json(scenario).dump_lossy());
  return {hasher.digest().high, hasher.digest().low};
}

// All candidates before the one that it returns have been tried, now or earlier.
std::optional<std::size_t> ReplayOracle::first_failing(const std::vector<sim::Scenario>& candidates) {
  std::vector<Fingerprint> prints(candidates.size());
  std::size_t passed = 0;
  std::vector<std::optional<sim::Failure>> failures(candidates.size());
  std::vector<Clock::duration> took(candidates.size());
  Work<bool> work;
  work.job = [&](std::size_t i) -> std::optional<bool> {
    if (cancelled()) return std::nullopt;
    prints[i] = fingerprint(candidates[i]);
    if (passing_.contains(prints[i])) return false;
    std::optional<TimeLimit> limit;
    if (const auto left = time_left()) limit.emplace(*left);
    const Clock::time_point began = Clock::now();
    failures[i] = failing_.contains(prints[i]) ? failing_.at(prints[i]) : wanted_failure_in(candidates[i]);
    took[i] = Clock::now() - began;
    return failures[i].has_value();
  };
  work.use = [&](bool fails) {
    passed += fails ? 0 : 1;
    return !fails;
  };
  work.meanwhile = [&] {
    if (line_ && line_->due()) line_->show(text_);
  };
  in_order(candidates.size(), threads_, work);
  if (cancelled()) return std::nullopt;
  passing_.insert(prints.begin(), prints.begin() + static_cast<std::ptrdiff_t>(passed));
  tried_ += std::min(passed + 1, candidates.size());
  for (const Clock::duration one : took) longest_run_ = std::max(longest_run_, one);
  if (passed < candidates.size()) longest_run_ = took[passed];
  if (passed < candidates.size()) last_failure_ = failures[passed].value_or(wanted_);
  keep_time_for_checks();
  if (passed == candidates.size()) return std::nullopt;
  smallest_ = candidates[passed];
  failing_.emplace(prints[passed], last_failure_);
  if (on_smaller_ && node_traits(given_).make_calls) on_smaller_(result_so_far());
  return passed;
}

std::optional<unsigned> ReplayOracle::failing_seeds(const sim::Scenario& scenario) const {
  unsigned count = 0;
  Work<bool> work;
  work.job = [&](std::size_t i) -> std::optional<bool> {
    if (cancelled()) return std::nullopt;
    std::optional<TimeLimit> limit;
    if (const auto left = time_left()) limit.emplace(*left);
    sim::Scenario seeded = scenario;
    seeded.seed = i + 1;
    const std::optional<sim::Failure> failure = failure_in(seeded);
    return failure && failure->signature == wanted_.signature;
  };
  work.use = [&](bool failed) {
    count += failed ? 1 : 0;
    return true;
  };
  in_order(kTriedSeeds, threads_, work);
  return cancelled() ? std::nullopt : std::optional{count};
}

std::optional<core::Instant> ReplayOracle::time_of_failure(const sim::Scenario& scenario) {
  const auto known = failing_.find(fingerprint(scenario));
  return known != failing_.end() ? known->second.at : TestOracle::time_of_failure(scenario);
}

ShrinkResult ReplayOracle::result_so_far() const {
  ShrinkResult result{wanted_, {sim::with_new_names(smallest_), tried_}, last_failure_};
  if (!node_traits(given_).serve_requests) return result;
  tolerate_as_before(given_, wanted_, result.shrunk.scenario);
  return result;
}

std::optional<sim::Failure> ReplayOracle::failure_in(const sim::Scenario& scenario) const {
  EarlyExit early_exit(scenario.expect, [this] { return cancelled(); });
  EarlyCauses early_causes;
  std::vector<core::RecordSink*> sinks{&early_exit};
  if (given_.test && given_.test->chain == 1 && given_.events.empty() && wanted_.signature == "causal")
    sinks.push_back(&early_causes);
  try {
    return sim::try_out(scenario, scenario.seed, nullptr, sinks, shortcuts_);
  } catch (const sim::Failure& violated) {
    return violated;
  } catch (const Cancelled&) {
    return std::nullopt;
  } catch (const CutShort&) {  // programs notice Ctrl-C themselves
    return std::nullopt;
  }
}

bool ReplayOracle::fails_without_trouble(const sim::Scenario& scenario) const {
  const std::optional<sim::Failure> failure = failure_in(sim::without_trouble(scenario));
  return failure && failure->signature == wanted_.signature;
}

// A failure that comes from faults must not become one that any run has: a group that has no leader yet after a second,
// or an event that nobody has submitted.
std::optional<sim::Failure> ReplayOracle::wanted_failure_in(const sim::Scenario& scenario) const try {
  if (!gives_same_chance(given_, scenario, wanted_.signature)) return std::nullopt;
  std::optional<sim::Failure> failure = failure_in(scenario);
  if (!failure || !is_same(wanted_, *failure) || (needs_trouble_ && fails_without_trouble(scenario)))
    return std::nullopt;
  if (needs_unwritten_requests(scenario, *failure) && !needs_unwritten_requests(given_, wanted_)) return std::nullopt;
  const bool has_fewer_programs = scenario.test && scenario.group.size() < smallest_.group.size();
  if (has_fewer_programs && !has_enough_nodes(given_, scenario, wanted_.signature)) return std::nullopt;
  return failure;
} catch (const CutShort&) {
  return std::nullopt;
}

void ReplayOracle::progress(const std::string& pass, const sim::Scenario& smallest) {
  const sim::Size size = sim::size_of(smallest);
  text_ = "shrinking: " + pass + "; " + sim::counted(size.nodes, "node") + ", " +
          sim::counted(size.faults, "fault") + ", " + sim::counted(size.sends, "send") + ", " +
          sim::counted(size.fates, "fate");
  if (line_ && line_->due()) line_->show(text_);
}

}  // namespace tools
