#include "core/step/large_messages.hpp"

#include <algorithm>

#include "core/base/codec.hpp"
#include "core/message/binary.hpp"
#include "core/order/outbox.hpp"
#include "core/step/context.hpp"

namespace core {
namespace {

constexpr std::uint64_t kMostWindow = 1 << 20, kMostTotal = 64 << 20;

}  // namespace

// Sent whole, and again and again, a large event would fill a thin link, and all heartbeats would wait behind it.
bool LargeMessages::is_large(const Body& body) {
  if (const auto* order = std::get_if<Order>(&body))
    return !order->entries.empty() && core::is_large(*order->entries.back().event);
  if (const auto* submit = std::get_if<Submit>(&body))
    return !submit->events.empty() && core::is_large(*submit->events.back());
  if (const auto* found = std::get_if<Entries>(&body))
    return !found->entries.empty() && core::is_large(*found->entries.back().event);
  return false;
}

LargeMessages::Encoded LargeMessages::encode(const Message& message) {
  return std::make_shared<const std::string>(to_binary(message));
}

void LargeMessages::send(const Context& c, Member to, Encoded message, After after) {
  Outgoing& outgoing = to_[to];
  outgoing.messages.push_back({std::move(message), after});
  if (outgoing.messages.size() > 1) return;
  const Duration idle = c.now - outgoing.sent;
  if (idle > c.config.timing.heartbeat_interval * 2) outgoing.window = kLeast;  // the link may be thinner than it was
  begin(c, to, outgoing);
}

// The time makes numbers unique, also after a restart.
void LargeMessages::begin(const Context& c, Member to, Outgoing& outgoing) {
  outgoing.number = std::max(outgoing.number + 1, static_cast<std::uint64_t>(c.now.ns));
  outgoing.offset = 0;
  outgoing.next = 0;
  outgoing.timed = 0;
  outgoing.begun = c.now;
  outgoing.gone_back = false;
  outgoing.repeat.restart(c.now, std::max(c.config.timing.heartbeat_interval, outgoing.round_trip * 2));
  fill_window(c, to, outgoing);
}

// Sends again what has not arrived. Nothing is timed until that has, since an answer may be to the first copy.
void LargeMessages::go_back(const Context& c, Member to, Outgoing& outgoing) {
  outgoing.timed = std::min(std::max(outgoing.timed, outgoing.next), outgoing.offset + outgoing.window * 4);
  outgoing.timed_from = Instant::never();
  outgoing.next = outgoing.offset;
  fill_window(c, to, outgoing);
}

void LargeMessages::fill_window(const Context& c, Member to, Outgoing& outgoing) {
  const auto& [message, after] = outgoing.messages.front();
  while (outgoing.next < message->size() && outgoing.next < outgoing.offset + outgoing.window) {
    Fragment fragment{outgoing.number, message->size(), outgoing.next,
                      message->substr(outgoing.next, outgoing.window / 2)};
    outgoing.next += fragment.bytes.size();
    outgoing.sent = c.now;
    if (outgoing.timed == 0) outgoing.timed = outgoing.next, outgoing.timed_from = c.now;
    // What the message must wait for has long been written when a part of it has arrived.
    c.out.send(to, c.make(std::move(fragment)), outgoing.offset == 0 ? after : After::nothing);
  }
}

// The answer tells how much has arrived, in one piece. All that are under way behind a lost fragment tell of the gap:
// the first one is enough.
void LargeMessages::on_ack(const Context& c, Member from, const FragmentAck& m) {
  const auto found = to_.find(from);
  if (found == to_.end() || found->second.messages.empty()) return;
  Outgoing& outgoing = found->second;
  const std::uint64_t total = outgoing.messages.front().message->size();
  if (m.number != outgoing.number || m.received > total) return;
  // The receiver has lost what it had. It may have got something since, if a late answer from before was believed.
  const bool restarted = m.received < outgoing.offset && (m.received == 0 || m.gap);
  if (m.received <= outgoing.offset && !restarted) {
    if (m.received < outgoing.offset || !m.gap || outgoing.gone_back) return;
    outgoing.gone_back = true;
    return go_back(c, from, outgoing);
  }
  outgoing.gone_back = false;
  outgoing.offset = m.received;
  if (restarted) return go_back(c, from, outgoing);
  outgoing.next = std::max(outgoing.next, m.received);
  if (outgoing.timed_from == Instant::never() && m.received >= outgoing.timed) outgoing.timed = 0;
  // A wait that has grown stays until a fragment was timed: else one that is too short would never be corrected.
  const bool timed = outgoing.timed > 0 && m.received >= outgoing.timed;
  if (timed) on_timed(c, outgoing);
  const Duration usual = std::max(c.config.timing.heartbeat_interval, outgoing.round_trip * 2);
  outgoing.repeat.restart(c.now, timed ? usual : std::max(usual, outgoing.repeat.wait));
  if (m.received < total) return fill_window(c, from, outgoing);
  outgoing.messages.pop_front();
  outgoing.took = c.now - outgoing.begun;
  outgoing.arrived = c.now;
  if (!outgoing.messages.empty()) begin(c, from, outgoing);
}

// Fragments that have occupied the link for long make the next ones smaller, so that heartbeats never wait for long.
// What the smallest ones take is the distance, which no smaller ones can shorten. Only the time of a fragment that was
// sent once means anything (Karn and Partridge, 1987).
void LargeMessages::on_timed(const Context& c, Outgoing& outgoing) {
  const Duration took = c.now - outgoing.timed_from, interval = c.config.timing.heartbeat_interval;
  outgoing.round_trip = outgoing.window == kLeast ? took : std::min(took, outgoing.round_trip);
  const Duration occupied = took - outgoing.round_trip;
  if (occupied < interval / 8) outgoing.window = std::min(outgoing.window * 2, kMostWindow);
  if (occupied > interval / 2) outgoing.window = std::max<std::uint64_t>(outgoing.window / 2, kLeast);
  outgoing.timed = 0;
}

// A fragment that comes twice or out of place changes nothing: the answer tells where to go on.
std::optional<Message> LargeMessages::on_fragment(const Context& c, Member from, const Fragment& m) {
  if (m.total > kMostTotal || m.offset + m.bytes.size() > m.total) return std::nullopt;
  Incoming& incoming = from_[from];
  if (m.number != incoming.number) incoming = {.number = m.number, .bytes = {}};
  const bool next = m.offset == incoming.bytes.size() && !incoming.complete;
  const bool gap = m.offset > incoming.bytes.size() && !incoming.complete;
  if (next && m.offset == 0) incoming.bytes.reserve(m.total);
  if (next) incoming.bytes += m.bytes;
  const bool last = next && incoming.bytes.size() == m.total;
  // Nothing needs to be on the disk: after a crash the whole message is lost, as any other may be.
  c.send(from, FragmentAck{m.number, incoming.complete ? m.total : incoming.bytes.size(), gap}, After::nothing);
  if (!last) return std::nullopt;
  incoming.complete = true;
  return from_binary(std::exchange(incoming.bytes, {}), c.config.size());
}

void LargeMessages::on_heartbeat(const Context& c, const FailureDetector& links) {
  for (auto& [to, outgoing] : to_) {
    if (outgoing.messages.empty()) continue;
    if (!links.hears(to)) {
      outgoing.messages.clear();
    } else if (c.now >= outgoing.repeat.due) {  // lost, or the link is thinner than that
      outgoing.window = std::max<std::uint64_t>(outgoing.window / 2, kLeast);
      outgoing.repeat.again(c.now);
      go_back(c, to, outgoing);
    }
  }
}

void LargeMessages::forget_unsent() {
  for (auto& [to, outgoing] : to_) outgoing.messages.clear();
}

bool LargeMessages::is_sending(Member to) const {
  const auto found = to_.find(to);
  return found != to_.end() && !found->second.messages.empty();
}

bool LargeMessages::awaits_answer(Member to, Instant now) const {
  const auto found = to_.find(to);
  if (found == to_.end()) return false;
  const Outgoing& outgoing = found->second;
  // An answer takes at least as long again: the receiver may have to send the same event to others.
  return !outgoing.messages.empty() || now < outgoing.arrived + outgoing.took * 4;
}

bool LargeMessages::answer_is_under_way(Member to, Instant received_until) const {
  const auto found = to_.find(to);
  return found != to_.end() && (!found->second.messages.empty() || received_until < found->second.sent);
}

}  // namespace core
