#include "core/placement/link_fitness.hpp"

#include <algorithm>
#include <utility>

#include "core/order/outbox.hpp"
#include "core/step/claim_timeout.hpp"

namespace core {
namespace {

constexpr std::uint64_t kRateTimesPace = std::uint64_t{kWindowBytes} * 1'000'000'000;
constexpr std::int64_t kPause = 3;           // heartbeat intervals between trials
constexpr std::uint32_t kLongSaturated = 8;  // heartbeats

// It takes more to win the lead than to keep it, so that chance does not move it to and fro on lossy links.
constexpr std::uint32_t kLeadersProbes = 8;
constexpr std::uint32_t kLeadersAnswers = 5;
constexpr std::uint32_t kProbes = 24;
constexpr std::uint32_t kAnswers = 16;
constexpr std::uint32_t kAnswersUnderLoad = 19;
constexpr std::uint32_t kMostAnswers = 22;
constexpr std::uint32_t kManyFailures = 6;
constexpr std::uint32_t kMostFailures = 8;
constexpr std::int64_t kSlowLoss = 280;  // thousandths of the round trips; well links lose up to 190

// This pace is always good enough.
Duration quick_pace(const Timing& timing) {
  return std::min(timing.heartbeat_interval, claim_timeout(timing) / 2);
}

// With `takeover: never`, a leader that is replaced does not return.
Duration slow_pace(const Config& config) {
  return config.timing.heartbeat_interval * (config.takeover == Takeover::never ? 4 : 2);
}

std::uint64_t rate_at(const Timing& timing, Duration pace) {
  return pace > quick_pace(timing) / 2 ? kRateTimesPace / static_cast<std::uint64_t>(pace.ns) + 1 : 0;
}

// Twice the leader's pace. But if this node would be slow and the leader is not, or its claims would need more
// doublings of their timeout, it would only lose the lead again.
Duration matching_pace(const Config& config, Duration leaders) {
  Duration limit = leaders * 2;
  for (Duration step : {slow_pace(config), claim_timeout(config.timing)}) {
    while (step < leaders) step = step * 2;
    limit = std::min(limit, step);
  }
  return std::max(limit, quick_pace(config.timing));
}

// Fewer answers will do beside a leader whose pace may be due to loss.
std::uint32_t relaxed(const Config& config, std::uint32_t answers, Duration leaders) {
  return answers -
         static_cast<std::uint32_t>(std::min<std::int64_t>(leaders.ns * 5 / slow_pace(config).ns, answers - kAnswers));
}

// Of the probes before the last one that a peer has answered, several are missing: at this peer, or at most others.
bool shows_loss(const LinkTrial& trial, Member peer) {
  const auto has_gaps = [](const auto& one) {
    return std::cmp_greater(std::bit_width(one.second), std::popcount(one.second) + 1);
  };
  const auto& answers = trial.answers();
  return has_gaps(*answers.find(peer)) || std::ranges::count_if(answers, has_gaps) * 2 > std::ssize(answers);
}

// A node submits one window, half of which waits for the commit to come back. So the leader's need not be full.
bool fills_window(const ReplicatedLog& log) {
  std::size_t bytes = 0;
  for (Seq seq = log.commit() + 1; seq <= log.entries().size() && bytes < kWindowBytes / 4; ++seq)
    bytes += size_of(*log.entries().at(seq).event);
  return bytes >= kWindowBytes / 4;
}

// A longer pace shows a queue in the links: neither jitter nor the CPU time of the waiting entries explains it.
Duration unqueued_pace(const Timing& timing, Duration round_trip, const ReplicatedLog& log) {
  const auto waiting = static_cast<std::int64_t>(log.entries().size() - log.commit());
  return round_trip * 4 + timing.heartbeat_interval / 16 + Duration::us(500) * waiting;
}

bool has_just_committed_large_entry(const ReplicatedLog& log) {
  constexpr Seq kRecent = 256;
  const Log& entries = log.entries();
  for (Seq seq = log.commit(); seq > entries.base().seq && seq + kRecent > log.commit(); --seq)
    if (entries.at(seq).epoch == entries.last().epoch && is_large(*entries.at(seq).event)) return true;
  return false;
}

}  // namespace

Duration LinkFitness::pace_at(std::uint64_t rate) {
  return {rate == 0 ? 0 : static_cast<std::int64_t>(kRateTimesPace / rate)};
}

bool LinkFitness::is_slow(const Config& config, std::uint64_t rate) {
  return pace_at(rate) > slow_pace(config);
}

std::uint64_t LinkFitness::slow_rate(const Config& config) {
  return rate_at(config.timing, slow_pace(config) * 3);
}

void LinkFitness::on_new_leader(const Context& c, Member leader) {
  trial_.reset();
  // By then, a follower knows whether its disk has taken the promise.
  next_trial_ = leader == c.self ? Instant{} : c.now + c.config.timing.heartbeat_interval;
  from_leader_ = {};
  log_end_ = 0;
  asked_ = false;
  saturated_ = 0;
}

void LinkFitness::on_lead(const Context& c, Duration claim) {
  on_new_leader(c, c.self);
  set_pace(c.config, {});
  loss_ = {};
  claim_ = claim;
}

void LinkFitness::set_pace(const Config& config, Duration pace) {
  pace_ = pace;
  unfit_ = pace > slow_pace(config);
}

bool LinkFitness::was_slow(const Config& config) const {
  return pace_ > slow_pace(config);
}

void LinkFitness::on_relieved(const Config& config) {
  trial_.reset();
  set_pace(config, slow_pace(config) * 2);
}

std::uint64_t LinkFitness::own_rate(const Config& config) const {
  return rate_at(config.timing, pace_);
}

// Long trials measure loss only slowly, while each repeat costs seconds.
std::uint64_t LinkFitness::reported_rate(const Config& config) const {
  const bool distant = pace_ > config.timing.heartbeat_interval * 2 && !was_slow(config);
  const Duration with_repeats = distant ? pace_ + pace_ / 1'000 * loss_.loss() * 6 : pace_;
  return rate_at(config.timing, std::max(with_repeats, slow_pace(config) / kSlowLoss * loss_.loss()));
}

// The limit doubles with each failure. So a leader counts as slow only in its third trial, not after a short outage.
void LinkFitness::on_leading(const Context& c, const ReplicatedLog& log) {
  const Timing& timing = c.config.timing;
  if (skips_trials_ || log.quorum(c.config) == 1) return set_pace(c.config, {});
  const bool entries_wait = log.commit() < std::exchange(log_end_, log.entries().size());
  const bool full = fills_window(log);
  // Probes pass between the fragments of large entries, so they do not show that these fill the links.
  const auto is_idle = [&](Member peer) { return !c.large.is_sending(peer); };
  const bool sends_large = entries_wait && !log.is_quorum(c.config, c.self, is_idle);
  const bool queued = full && pace_ > unqueued_pace(timing, claim_, log);
  saturated_ = sends_large || queued ? std::min(saturated_ + 1, kLongSaturated + 4) : std::max(saturated_, 2U) - 2;
  // A single large entry is no lasting load, and a successor would only begin the same transfer again.
  const bool overloaded =
      saturated_ >= kLongSaturated && ((queued && !sends_large) || has_just_committed_large_entry(log));
  const bool limits_throughput = pace_ > timing.heartbeat_interval || overloaded;
  if (limits_throughput && !trial_ && full) set_pace(c.config, std::max(pace_, slow_pace(c.config) / 8 * 9));
  if (trial_) {
    set_pace(c.config, std::max(pace_, trial_->elapsed(c.now)));
    if (!trial_->has_failed(c.now)) return;
  }
  const bool wanted = entries_wait || full || asked_ || own_rate(c.config) != 0 || loss_.loss() > kSlowLoss / 8;
  const bool urgent = unfit() || loss_.loss() > kSlowLoss / 3;
  if (!wanted || (c.now < next_trial_ && !urgent)) return;
  asked_ = false;
  challenge_.reset();
  const Duration limit = std::clamp(pace_ * 2, timing.heartbeat_interval, timing.heartbeat_interval * 16);
  trial_.emplace(c, LinkTrial::Demand{limit, kLeadersProbes, kLeadersAnswers}, log.voters().now());
  loss_.on_trial(*trial_, limit, log.quorum(c.config));
}

// The two clocks may differ in rate by half. A queue that grows more slowly lets the leader's first report through.
// After that, the queue is the likelier reason.
void LinkFitness::on_message_of_leader(const Context& c, const Message& message, std::uint64_t reported) {
  FromLeader& last = from_leader_;
  last.bytes += size_of(message);
  if (skips_trials_ || message.sent < last.sent) return;
  const Duration apart = std::min(message.sent - last.sent, Duration::s(3'600));
  const Duration drift = pace_at(reported) > c.config.timing.heartbeat_interval ? apart / 8 : apart / 2;
  last.queued = std::max(last.queued + (c.now - last.arrived) - apart - drift, Duration{});
  last.sent = message.sent;
  last.arrived = c.now;
}

std::uint64_t LinkFitness::leaders_rate(const Config& config, std::uint64_t reported) const {
  const Duration queued = from_leader_.queued;
  return queued > std::max(pace_at(reported), slow_pace(config)) ? rate_at(config.timing, queued) : reported;
}

// The events of a node that was slow are load, too: its thin links may be just what keeps them from being committed.
void LinkFitness::on_following(const Context& c, std::uint64_t waiting) {
  const std::uint64_t own = was_slow(c.config) ? waiting : 0;
  const std::uint64_t received = std::exchange(from_leader_.bytes, 0);
  load_ = std::max(received, load_ - load_ / 4);
  mean_load_ = (mean_load_ * 7 + received) / 8;
  if (own > std::max<std::uint64_t>(load_, kWindowBytes / 4))  // probes would hold up that backlog
    next_trial_ = c.now + c.config.timing.heartbeat_interval;
  else
    load_ = std::max(load_, received + own);
  if (!trial_ || (challenge_ && !trial_->has_failed(c.now))) return;
  if (challenge_ == Challenge::match) {
    unfit_ = true;
    if (trial_->demand().probes > 1) ++failures_;
  }
  trial_.reset();
}

// One empty probe goes first, so that a full trial never joins a queue that the last one has left.
bool LinkFitness::challenge(const Context& c, Challenge kind, std::uint64_t leaders_rate, const MemberSet& voters,
                            std::size_t quorum) {
  if (skips_trials_ || quorum == 1) {
    on_passed(c.now);
    return true;
  }
  if (trial_ || c.now < next_trial_) return false;
  leaders_pace_ = pace_at(leaders_rate);
  const Duration limit = kind == Challenge::outdo ? leaders_pace_ / 4 : matching_pace(c.config, leaders_pace_);
  challenge_ = kind;
  voters_ = voters;
  trial_.emplace(c, LinkTrial::Demand{std::min(limit, c.config.timing.election_timeout)}, voters_);
  return false;
}

// The leader's pace includes its loss. So where all links are lossy, a higher node may lose more probes, and no lower
// one outdoes the leader.
std::uint32_t LinkFitness::answers_under_load(const Config& config) const {
  const Duration slow = slow_pace(config);
  if (challenge_ == Challenge::outdo) return leaders_pace_ < slow * 2 ? kMostAnswers : kAnswersUnderLoad;
  const bool lossy = loss_.loss() > kSlowLoss * 3 / 4 || failures_ >= kMostFailures;
  return std::min(lossy ? kMostAnswers : kAnswersUnderLoad, relaxed(config, kMostAnswers, leaders_pace_));
}

// Idle links say nothing about their bandwidth, so the probes carry a part of the load. To replace a slow leader they
// carry four times the load, and twice the load after this node was slow itself, or has failed so often that it
// might pass by chance.
void LinkFitness::begin_full_trial(const Context& c, Duration limit, Duration round_trip) {
  constexpr std::uint64_t kMostPadding = LinkTrial::kMostPadding;
  const Duration interval = c.config.timing.heartbeat_interval;
  LinkTrial::Demand demand{limit, kProbes, kAnswers};
  Duration carried = std::min(limit - round_trip, interval) / 2;  // the load of so much time
  const bool outdoes = challenge_ == Challenge::outdo;
  const bool under_load = outdoes || was_slow(c.config) || failures_ >= kManyFailures;
  if (under_load) {
    demand.limit = std::min(limit, round_trip * 2 + interval / 2);
    demand.answers = answers_under_load(c.config);
    carried = demand.limit * (outdoes ? 4 : 2);
  }
  bursts_ = under_load || own_rate(c.config) != 0 ? 2 : 1;  // once may be chance
  if (!outdoes && demand.answers > kAnswersUnderLoad) {
    // Many easy bursts stop a node that loses 24% as surely as few strict ones, and let one pass that loses 13%.
    bursts_ = (demand.answers - kAnswersUnderLoad) * (voters_.count() <= 3 ? 4 : 2);  // more links, less chance
    demand.answers = kAnswersUnderLoad + 1;
  }
  const auto percent = static_cast<std::uint64_t>(carried.ns / std::max<std::int64_t>(interval.ns / 100, 1));
  const std::uint64_t margin =
      std::min<std::uint64_t>(load_ / 2, 400);  // very thin links also carry heartbeats and repeats
  const std::uint64_t padding = ((outdoes ? mean_load_ : load_) * percent / 100 + margin) / demand.answers;
  demand.padding = std::min(padding, kMostPadding);
  if (padding > kMostPadding && under_load) {  // the same rate, for a shorter time
    const Duration sending =
        demand.limit * static_cast<std::int64_t>(kMostPadding) / static_cast<std::int64_t>(padding);
    demand.limit = std::min(demand.limit, round_trip * 2 + sending);
  }
  // Large probes that have failed before occupy the links for long, and would leave no room for anything else.
  const bool burdens = failures_ > 0 && padding > kMostPadding / 2;
  next_trial_ = c.now + (burdens ? c.config.timing.election_timeout : interval * kPause);
  trial_.emplace(c, demand, voters_);
}

std::optional<Challenge> LinkFitness::on_probe_ack(const Context& c, Member from, const ProbeAck& m,
                                                   std::size_t quorum) {
  loss_.on_answer(from, m);
  if (doubted_) doubted_->count_answer(from, m);
  if (!trial_ || !trial_->on_answer(c.now, from, m, quorum)) return std::nullopt;
  const Duration time = trial_->elapsed(c.now);
  LinkTrial::Demand demand = trial_->demand();
  const bool lossy = shows_loss(*trial_, from);
  std::optional<LinkTrial> passed = std::exchange(trial_, std::nullopt);
  if (!challenge_) {
    set_pace(c.config, time);
    asked_ = asked_ || lossy;
    next_trial_ = lossy ? c.now : c.now + c.config.timing.heartbeat_interval * kPause;
    return std::nullopt;
  }
  if (demand.probes == 1) {
    // Beside a leader whose pace may be due to loss, it would pass, and then claim in vain again.
    const bool too_far = time > claim_timeout(c.config.timing) && time <= slow_pace(c.config);
    if (unfit_ && too_far && challenge_ == Challenge::match) return std::nullopt;
    begin_full_trial(c, demand.limit, time);
    return std::nullopt;
  }
  --bursts_;
  const std::uint32_t stricter = relaxed(c.config, kAnswersUnderLoad, leaders_pace_);
  const std::uint32_t shown = std::max(demand.answers, demand.usual_answers);
  if (lossy && shown < stricter) {  // the easy trial lets a node pass that loses 40%
    demand.padding = demand.padding * demand.answers / stricter;
    demand.usual_answers = stricter;      // among many links, one would nearly always fall short
    failures_ = std::min(failures_, 4U);  // the leader may not have measured its own loss yet
    bursts_ = 3 + (failures_ / 2);
    doubted_ = std::move(passed);
  } else if (demand.usual_answers != 0 && doubted_ && doubted_->peers_with(kProbes) + 1 >= quorum) {
    bursts_ = 0;  // its answers were only reordered
  }
  if (bursts_ > 0) {
    trial_.emplace(c, demand, voters_);
    return std::nullopt;
  }
  on_passed(c.now);
  return challenge_;
}

void LinkFitness::on_passed(Instant now) {
  if (unfit()) fit_since_ = now;
  unfit_ = false;
  failures_ = 0;
  next_trial_ = {};
}

}  // namespace core
