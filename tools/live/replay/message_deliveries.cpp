#include "tools/live/replay/message_deliveries.hpp"

#include <algorithm>
#include <tuple>

namespace tools {
namespace {

using core::Duration;
using core::Instant;
using core::Link;
using core::Member;

// Identifies a message: its link, the time at which it was sent, and its number. Two processes of one sender may use
// the same numbers, but at different times.
using Name = std::tuple<Link, Instant, std::uint64_t>;
using Arrival = std::pair<Name, Instant>;

std::vector<Arrival> arrivals_in(const RecordedGroup& group) {
  std::vector<Arrival> arrivals;
  for (Member to = 0; to < group.runs().size(); ++to)
    for (const NodeRun& node_run : group.runs()[to])
      for (const RecordedRun::Received& message : node_run.recorded->received)
        arrivals.push_back({{{message.from, to}, message.stamp, message.number}, group.since_start(message.at)});
  std::sort(arrivals.begin(), arrivals.end());
  return arrivals;
}

class Gatherer {
 public:
  Gatherer(const RecordedGroup& group, Instant end) : group_{group}, end_{end}, arrivals_{arrivals_in(group)} {}

  MessageDeliveries gather() {
    for (Member from = 0; from < group_.runs().size(); ++from)
      for (const NodeRun& node_run : group_.runs()[from])
        for (const RecordedRun::Sent& message : node_run.recorded->sent) send(from, message);
    for (const auto& [at, dead] : deaths()) add_broken_connections(dead, at);
    count_unexplained();
    const auto middle = transits_.begin() + static_cast<std::ptrdiff_t>(transits_.size() / 2);
    std::nth_element(transits_.begin(), middle, transits_.end());
    out_.usual = transits_.empty() ? Duration::ms(1) : std::max(*middle, Duration::us(1));
    return std::move(out_);
  }

 private:
  void send(Member from, const RecordedRun::Sent& message) {
    MessageDelivery delivery{.sent = group_.since_start(message.at)};
    if (delivery.sent > end_) return;
    const Link link{from, message.to};
    const Name name{link, message.stamp, message.number};
    auto arrival = std::lower_bound(arrivals_.begin(), arrivals_.end(), Arrival{name, Instant{INT64_MIN}});
    const auto comes = [&] { return arrival != arrivals_.end() && arrival->first == name && arrival->second <= end_; };
    if (comes()) {
      transits_.push_back(arrival->second - delivery.sent);
      delivery.arrives = (arrival++)->second;
      if (comes()) delivery.copy = arrival->second;
    } else {
      delivery.to_dead = living(message.to, delivery.sent) == nullptr;
    }
    out_.lanes[{link, static_cast<std::size_t>(message.type)}].push_back(delivery);
  }

  // When processes were killed or left and so broke their connections, in the order of time.
  [[nodiscard]] std::vector<std::pair<Instant, Member>> deaths() const {
    std::vector<std::pair<Instant, Member>> deaths;
    for (Member member = 0; member < group_.runs().size(); ++member)
      for (const NodeRun& node_run : group_.runs()[member])
        if ((node_run.end == RunEnd::killed && !node_run.powered_off) || node_run.end == RunEnd::left)
          deaths.emplace_back(group_.ended(node_run), member);
    std::sort(deaths.begin(), deaths.end());
    return deaths;
  }

  void add_broken_connections(Member dead, Instant at) {
    for (Member peer = 0; peer < group_.runs().size(); ++peer) {
      if (peer == dead || at > end_ || !group_.open({dead, peer}, at)) continue;
      const NodeRun* node_run = living(peer, at);
      if (node_run == nullptr) continue;
      const MessageDelivery news{.sent = at, .arrives = std::min(noticed(*node_run, dead, at), end_)};
      out_.lanes[{{dead, peer}, core::kMessageTypes}].push_back(news);
    }
  }

  [[nodiscard]] const NodeRun* living(Member member, Instant at) const {
    for (const NodeRun& node_run : group_.runs()[member])
      if (group_.begun(node_run) <= at && (at <= group_.ended(node_run) || node_run.end == RunEnd::still_running))
        return &node_run;
    return nullptr;
  }

  // When a process noticed that the connection broke. If it never did: when the other node restarted, or it ended
  // itself.
  [[nodiscard]] Instant noticed(const NodeRun& node_run, Member dead, Instant at) const {
    Instant until = node_run.end == RunEnd::still_running ? end_ : group_.ended(node_run) + Duration{1};
    for (const NodeRun& next : group_.runs()[dead])
      if (group_.begun(next) > at) until = std::min(until, group_.begun(next));
    for (const RecordedRun::BrokenConnection& broken : node_run.recorded->broken)
      if (const Instant when = group_.since_start(broken.at); broken.peer == dead && when >= at)
        return std::min(when, until);
    return until;
  }

  void count_unexplained() {
    for (const auto& runs : group_.runs())
      for (const NodeRun& node_run : runs)
        for (const RecordedRun::BrokenConnection& broken : node_run.recorded->broken) {
          const NodeRun* peer = living(broken.peer, group_.since_start(broken.at));
          if (peer != nullptr && group_.since_start(broken.at) < group_.ended(*peer)) ++out_.unexplained;
        }
  }

  const RecordedGroup& group_;
  Instant end_;
  std::vector<Arrival> arrivals_;  // ascending
  std::vector<Duration> transits_;
  MessageDeliveries out_;
};

// Collects fates as a scenario has them.
class FateList {
 public:
  // A message to a node that is not running is lost anyway.
  void add(const std::pair<Link, std::size_t>& lane, std::uint64_t nth, const MessageDelivery& delivery) {
    if (delivery.to_dead) return;
    sim::MessageFate fate{.link = lane.first, .nth = nth, .at = {}};
    fate.type = static_cast<core::MessageType>(lane.second);
    if (lane.second == core::kMessageTypes) fate.type = std::nullopt;  // the notice that the sender has died
    add(fate, delivery.arrives == Instant::never() ? What::drop : What::arrive, delivery.arrives);
    if (delivery.copy != Instant::never()) add(fate, What::copy, delivery.copy);
  }
  std::vector<sim::MessageFate> release() { return std::move(fates_); }

 private:
  using What = sim::MessageFate::What;

  void add(sim::MessageFate fate, What what, Instant at) {
    fate.what = what;
    if (what != What::drop) fate.at = at - Instant{};
    fates_.push_back(fate);
  }

  std::vector<sim::MessageFate> fates_;
};

Duration apart(Instant a, Instant b) {
  return a < b ? b - a : a - b;
}

// For each time in `sent`, the index of the live message that was sent at about that time; SIZE_MAX: none. Each live
// message is used once at most, and they keep their order.
std::vector<std::size_t> nearest_in_time(const std::vector<Instant>& sent, const std::vector<MessageDelivery>& live) {
  std::vector<std::size_t> nearest(sent.size(), SIZE_MAX);
  std::size_t next = 0;
  for (std::size_t i = 0; i < sent.size() && next < live.size(); ++i) {
    while (next + 1 < live.size() && apart(sent[i], live[next + 1].sent) < apart(sent[i], live[next].sent)) ++next;
    const bool later_is_nearer =
        i + 1 < sent.size() && apart(sent[i + 1], live[next].sent) < apart(sent[i], live[next].sent);
    if (!later_is_nearer) nearest[i] = next++;
  }
  return nearest;
}

}  // namespace

std::vector<sim::MessageFate> fates_in_turn(const MessageDeliveries& messages) {
  FateList fates;
  for (const auto& [lane, live] : messages.lanes)
    for (std::size_t i = 0; i < live.size(); ++i) fates.add(lane, i + 1, live[i]);
  return fates.release();
}

std::vector<sim::MessageFate> fates_by_time(const MessageDeliveries& messages, const sim::DecisionLog& simulated) {
  std::map<std::pair<Link, std::size_t>, std::vector<Instant>> lanes;
  for (const sim::DecisionLog::Transmission& passage : simulated.transmissions) {
    const std::size_t type = passage.type ? static_cast<std::size_t>(*passage.type) : core::kMessageTypes;
    lanes[{passage.link, type}].push_back(passage.sent);
  }
  FateList fates;
  for (const auto& [lane, sent] : lanes) {
    const auto live = messages.lanes.find(lane);
    if (live == messages.lanes.end()) continue;
    const std::vector<std::size_t> nearest = nearest_in_time(sent, live->second);
    for (std::size_t i = 0; i < sent.size(); ++i)
      if (nearest[i] != SIZE_MAX && live->second[nearest[i]].arrives >= sent[i])
        fates.add(lane, i + 1, live->second[nearest[i]]);
  }
  return fates.release();
}

MessageDeliveries message_deliveries_of(const RecordedGroup& group, Instant end) {
  return Gatherer(group, end).gather();
}

}  // namespace tools
