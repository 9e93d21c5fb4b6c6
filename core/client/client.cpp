#include "core/client/client.hpp"

#include <algorithm>
#include <utility>

#include "core/group/config.hpp"

namespace core {
namespace {

using Step = Client::Step;
using StepKind = Step::Kind;

constexpr std::size_t kMostOpenRequests = 1'000, kMostOpenBytes = 4 << 20;
constexpr Duration kConnectInterval = Duration::ms(50);
constexpr Duration kStatusInterval = Duration::s(1);
constexpr Duration kStatusTimeout = Duration::s(2);
constexpr Duration kElectionTime = Duration::s(5);  // with default timers, and some to spare
constexpr std::int64_t kTroubledShare = 6;          // a node in trouble gets a sixth of the timeout

}  // namespace

void Client::add(Submission&& event) {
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
  if (now - last_success_ > options_.give_up_after || timeouts_ >= nodes) return {StepKind::give_up};
  if (now < next_connect_) return {StepKind::wait, next_connect_};
  next_connect_ = now + kConnectInterval;
  session_ = {.status_due = now + kStatusInterval, .owes_status = now};
  return {StepKind::connect};
}

// Leaves the node, or says until when it may stay silent.
Step Client::watch_node(Instant now, std::size_t nodes) {
  const Instant status_ends = session_.owes_status ? *session_.owes_status + kStatusTimeout : Instant::never();
  if (now >= status_ends) {
    if (!session_.is_node) return {StepKind::leave_stranger};
    session_.trouble = Trouble::mute;
  }
  Instant until = now < status_ends ? status_ends : Instant::never();
  if (pending_.empty()) {
    if (session_.closing) return {StepKind::close};
    if (session_.trouble == Trouble::mute && looks_for_serving_node(now, nodes)) return {StepKind::leave_troubled};
    if (session_.is_node && queued_.empty()) last_success_ = now;
    return {StepKind::wait, until};
  }
  if (now >= session_.last_answer + options_.timeout) {
    ++timeouts_;
    last_success_ = now;  // the next node gets the full time to be reached
    return {StepKind::leave_silent};
  }
  if (session_.trouble != Trouble::none) {
    const Instant early = session_.last_answer + options_.timeout / kTroubledShare;
    if (now < early)
      until = std::min(until, early);
    else if (looks_for_serving_node(now, nodes))
      return {StepKind::leave_troubled};
  }
  return {StepKind::wait, std::min(until, session_.last_answer + options_.timeout)};
}

Step Client::watch_status(Instant now) {
  if (session_.owes_status) return {StepKind::wait, Instant::never()};
  if (now < session_.status_due) return {StepKind::wait, session_.status_due};
  session_.status_due = now + kStatusInterval;
  session_.owes_status = now;
  return {StepKind::ask_status};
}

// A request gets no newer `since` than a pending one: else the group could order it, and reject that one as uncertain.
void Client::send(Instant now) {
  Request& request = queued_.front();
  if (pending_.empty()) session_.last_answer = pending_since_ = now;
  if (is_only_copy(request)) request.event.since = pending_.empty() ? position_ : pending_.back().event.since;
  pending_.push_back(std::move(request));
  queued_.pop_front();
}

// So a client that is always busy has to pause at times, or its `since` would get older than what the group remembers.
bool Client::must_drain(Instant now) const {
  if (pending_.empty() || now - pending_since_ < kStatusInterval) return false;
  return position_ - pending_.back().event.since.value_or(position_) > kRememberedClients;
}

// Whether to leave a node that does not serve. If no other is found in the time of an election, requests wait at any.
bool Client::looks_for_serving_node(Instant now, std::size_t nodes) {
  if (!options_.waits_at_any_node) return nodes > 1 || pending_.empty();
  if (!search_ends_) search_ends_ = now + kElectionTime;
  if (nodes == 1 || now > *search_ends_) return false;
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
  session_.is_node = true;
  session_.owes_status.reset();
  session_.trouble = report.trouble;
  position_ = std::max(position_, report.delivered);
  if (!pending_.empty()) return;
  if (report.serves && queued_.empty()) search_ends_.reset();
  if (!report.serves && looks_for_serving_node(now, nodes)) session_.closing = true;
}

std::optional<Client::Request> Client::on_reply(Instant now, std::uint64_t number, Reply reply, Seq seq) {
  const auto found = std::ranges::find(pending_, number, &Request::number);
  std::optional<Request> request = std::move(*found);
  found == pending_.begin() ? pending_.pop_front() : void(pending_.erase(found));
  session_.last_answer = now;
  if (session_.owes_status) session_.owes_status = now;
  if (session_.trouble == Trouble::mute) session_.trouble = Trouble::none;
  timeouts_ = 0;
  const bool is_too_old = reply == Reply::uncertain && is_only_copy(*request);
  if (reply == Reply::decided || (reply == Reply::uncertain && !is_too_old)) {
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
  timeouts_ = 0;
  search_ends_.reset();
}

}  // namespace core
