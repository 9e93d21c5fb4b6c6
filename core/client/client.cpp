#include "core/client/client.hpp"

#include <algorithm>
#include <utility>

#include "core/group/config.hpp"

namespace core {
namespace {

using Step = Client::Step;
using StepKind = Step::Kind;

constexpr std::size_t kMostOpenRequests = 1'000, kMostOpenBytes = 4 << 20;
constexpr Duration kConnectInterval = Duration::ms(50), kLongestConnectInterval = Duration::ms(250);
constexpr Duration kStatusInterval = Duration::s(1);
constexpr Duration kOverdue = Duration::ms(200);  // after this silence with pending requests, it asks for the status
constexpr Duration kLeastStatusTimeout = Duration::ms(750), kStatusTimeout = Duration::s(2);
constexpr Duration kTimeOfByte = Duration::us(8);   // on a link of 1 Mbit/s
constexpr Duration kElectionTime = Duration::s(5);  // with default timers, and some to spare

Duration doubled(Duration time, std::size_t times) {
  constexpr std::size_t kMost = 4;
  return time * (std::int64_t{1} << std::min(times, kMost));
}

// The longer a wait has lasted, the less often the client looks whether it is over.
Duration interval_after(Duration waited, Duration least, Duration most) {
  constexpr std::int64_t kShare = 16;
  return std::clamp(waited / kShare, least, most);
}

}  // namespace

void Client::add(Submission&& event) {
  if (is_idle()) search_began_.reset();
  bytes_ += event.payload.size();
  queued_.push_back({std::move(event)});
}

bool Client::has_room() const {
  return !stopped_ && pending_.size() + queued_.size() < kMostOpenRequests && bytes_ < kMostOpenBytes;
}

bool Client::awaits(std::uint64_t number) const {
  return std::ranges::find(pending_, number, &Request::number) != pending_.end();
}

bool Client::takes_requests() const {
  return session_.is_open && session_.is_node && !session_.closing && !stopped_;
}

Step Client::next(Instant now, std::size_t nodes) {
  if (!session_.is_open) return look(now, nodes);
  const Step at_node = watch_node(now, nodes);
  if (at_node.kind != StepKind::wait || !session_.is_node) return at_node;
  if (takes_requests() && !queued_.empty() && !must_drain(now)) {
    send(now);
    return {StepKind::send};
  }
  const Step status = watch_status(now);
  return {status.kind, std::min(at_node.until, status.until)};
}

Step Client::look(Instant now, std::size_t nodes) {
  const Duration searched = now - search_began_.value_or(now);
  const bool has_searched_enough = (searched - kElectionTime) / static_cast<std::int64_t>(nodes) > options_.timeout;
  if (now - last_success_ > options_.give_up_after || timeouts_ >= nodes || has_searched_enough)
    return {StepKind::give_up};
  if (now < next_connect_) return {StepKind::wait, next_connect_};
  next_connect_ = now + interval_after(searched, kConnectInterval, kLongestConnectInterval);
  session_ = {.asked = now, .owes_status = now};
  ++strangers_;
  return {StepKind::connect, now + status_timeout(nodes)};
}

// It grows where a shorter time has not helped. The question waits behind the oldest request.
Duration Client::status_timeout(std::size_t nodes) const {
  const Duration least = nodes == 1 ? kStatusTimeout : kLeastStatusTimeout + round_trip_ * 4;
  if (!session_.is_node) return std::min(doubled(least, (strangers_ - 1) / nodes), std::max(least, kStatusTimeout));
  if (pending_.empty()) return std::max(least, kStatusTimeout);
  const Duration sending = kTimeOfByte * static_cast<std::int64_t>(pending_.front().event.payload.size());
  return std::min(doubled(least, desertions_), std::max(least, kElectionTime)) + doubled(sending, desertions_);
}

// During an election, requests are ordered soonest where they are, and the next node may be a worse one.
bool Client::awaits_election() const {
  return session_.has_served && session_.trouble == Trouble::no_leader && session_.hears_quorum;
}

bool Client::has_lasting_trouble() const {
  if (session_.trouble == Trouble::mute) return true;
  if (!session_.troubled_since) return false;
  const Duration lasted = session_.asked - *session_.troubled_since;
  if (session_.asked - session_.last_answer >= kElectionTime) return lasted >= kOverdue;
  const Duration least = std::max(kOverdue, quickest_answer_.value_or(Duration{}) * 4);
  return !session_.hears_quorum && lasted >= doubled(least, desertions_);
}

// Leaves the node, or says until when it may stay silent.
Step Client::watch_node(Instant now, std::size_t nodes) {
  const Instant status_ends = session_.owes_status ? *session_.owes_status + status_timeout(nodes) : Instant::never();
  if (now >= status_ends) {
    if (!session_.is_node) return {StepKind::leave_stranger};
    session_.trouble = Trouble::mute;
  }
  const Instant until = now < status_ends ? status_ends : Instant::never();
  if (pending_.empty()) {
    if (session_.closing) return {StepKind::close};
    if (session_.trouble != Trouble::none && !awaits_election() && looks_for_serving_node(now, nodes))
      return {StepKind::leave_troubled};
    if (session_.is_node && queued_.empty()) last_success_ = now;
    return {StepKind::wait, until};
  }
  if (now >= session_.last_answer + options_.timeout) {
    ++timeouts_;
    last_success_ = now;  // the next node gets the full time to be reached
    return {StepKind::leave_silent};
  }
  if (has_lasting_trouble() && looks_for_serving_node(now, nodes)) {
    ++desertions_;
    return {StepKind::leave_troubled};
  }
  return {StepKind::wait, std::min(until, session_.last_answer + options_.timeout)};
}

Step Client::watch_status(Instant now) {
  if (session_.owes_status) return {StepKind::wait, Instant::never()};
  Instant due = session_.asked + kStatusInterval;
  if (!pending_.empty()) {
    const Instant quiet = std::max(session_.last_answer, session_.asked);
    due = std::min(due, quiet + interval_after(quiet - session_.last_answer, kOverdue, kStatusInterval));
  }
  if (now < due) return {StepKind::wait, due};
  session_.owes_status = session_.asked = now;
  return {StepKind::ask_status};
}

// A request gets no newer `since` than a pending one: else the group could order it, and reject that one as uncertain.
void Client::send(Instant now) {
  Request& request = queued_.front();
  if (pending_.empty()) session_.last_answer = pending_since_ = now;
  if (is_only_copy(request)) request.event.since = pending_.empty() ? position_ : pending_.back().event.since;
  request.sent = now;
  pending_.push_back(std::move(request));
  queued_.pop_front();
}

// So a client that is always busy has to pause at times, or its `since` would get older than what the group remembers.
bool Client::must_drain(Instant now) const {
  if (pending_.empty() || now - pending_since_ < kStatusInterval) return false;
  return position_ - pending_.back().event.since.value_or(position_) > kRememberedClients;
}

// Whether to leave a node that does not serve. One that only lags will do if no other is found in the time of an
// election. One in trouble gets no requests, which would keep the client there.
bool Client::looks_for_serving_node(Instant now, std::size_t nodes) {
  if (!options_.outlasts_outages) return nodes > 1 || pending_.empty();
  if (nodes == 1) return false;
  if (!search_began_) search_began_ = now;
  if (now > *search_began_ + kElectionTime && (session_.trouble == Trouble::none || is_idle())) return false;
  last_success_ = now;
  return true;
}

void Client::on_closed() {
  for (Request& request : pending_) {
    request.was_submitted = true;
    queued_.push_back(std::move(request));
  }
  std::ranges::sort(queued_, {}, &Request::number);
  pending_.clear();
  session_.is_open = false;
}

void Client::on_status(Instant now, const NodeReport& report, std::size_t nodes) {
  if (!std::exchange(session_.is_node, true)) round_trip_ = now - session_.asked;
  strangers_ = 0;
  session_.owes_status.reset();
  session_.trouble = report.trouble;
  session_.hears_quorum = report.hears_quorum;
  session_.has_served = session_.has_served || report.serves;
  if (report.trouble == Trouble::none)
    session_.troubled_since.reset();
  else if (!session_.troubled_since)
    session_.troubled_since = session_.asked;
  position_ = std::max(position_, report.delivered);
  if (!pending_.empty()) return;
  if (report.serves && queued_.empty()) search_began_.reset();
  if (!report.serves && !awaits_election() && looks_for_serving_node(now, nodes)) session_.closing = true;
}

std::optional<Client::Request> Client::on_reply(Instant now, std::uint64_t number, Reply reply, Seq seq) {
  const auto found = std::ranges::find(pending_, number, &Request::number);
  std::optional<Request> request = std::move(*found);
  found == pending_.begin() ? pending_.pop_front() : void(pending_.erase(found));
  session_.last_answer = now;
  if (session_.owes_status) session_.owes_status = now;
  if (session_.trouble == Trouble::mute) session_.trouble = Trouble::none;
  session_.troubled_since.reset();
  timeouts_ = 0;
  const bool is_too_old = reply == Reply::uncertain && is_only_copy(*request);
  if (reply == Reply::decided || reply == Reply::repeated || (reply == Reply::uncertain && !is_too_old)) {
    quickest_answer_ = std::min(now - request->sent, quickest_answer_.value_or(Duration::forever()));
    position_ = std::max(position_, seq);
    bytes_ -= request->event.payload.size();
    on_success(now);
    return request;
  }
  if (is_too_old || (reply == Reply::overloaded && !session_.closing)) last_success_ = now;
  request->was_submitted = request->was_submitted || reply == Reply::ask_another;
  session_.closing = true;
  next_connect_ = now + kConnectInterval;
  const auto place = std::ranges::upper_bound(queued_, number, {}, &Request::number);
  queued_.insert(place, std::move(*request));
  request.reset();
  return request;
}

void Client::on_success(Instant now) {
  session_.last_answer = last_success_ = now;
  if (session_.owes_status) session_.owes_status = now;
  timeouts_ = desertions_ = 0;
  search_began_.reset();
}

}  // namespace core
