#include "core/replicate/local_events.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace core {

EventId LocalEvents::accept(const Context& c, Submission submission, std::uint64_t origin) {
  check(!outbox_.full(), "an event is accepted only if there is room");
  const EventId id{origin, outbox_.next_number()};
  auto event = std::make_shared<const Event>(Event{.id = id,
                                                   .depends_on = std::move(submission.depends_on),
                                                   .type = std::move(submission.type),
                                                   .payload = std::move(submission.payload),
                                                   .rejects = encode_since(submission.since),
                                                   .client = submission.client,
                                                   .client_number = submission.client_number});
  c.out.persist(EventAccepted{event});
  c.out.fact(Record{.kind = Kind::submit, .node = c.self, .id = id}, event);
  outbox_.push(std::move(event));
  return id;
}

void LocalEvents::restart_wait(const Context& c) {
  outbox_.repeat.restart(c.now, std::max(outbox_.repeat.wait, c.config.timing.retransmit));
}

void LocalEvents::forward(const Context& c, Member next_hop) {
  next_hop_ = next_hop;
  const auto send_up_to = [&](std::uint64_t last, After after) {
    for (std::vector<EventRef> events = outbox_.unsent(last); !events.empty(); events = outbox_.unsent(last))
      c.send(next_hop, Submit{0, std::move(events)}, after);
  };
  send_up_to(synced_, After::nothing);
  if (syncing_ == 0) {
    const std::uint64_t newest = outbox_.next_number() - 1;
    send_up_to(newest, After::writes);
    if (outbox_.any_unsent() && newest > synced_ && c.config.storage == Storage::durable)
      syncing_ = newest, c.send_back(Submit{});
  }
  outbox_.repeat.arm(c.now, c.config.timing.retransmit);
  c.timers.set(Timer::submit, outbox_.repeat.due);
}

void LocalEvents::forward_to_self(const Context& c) {
  next_hop_ = c.self;
  for (std::vector<EventRef> events = outbox_.unsent(); !events.empty(); events = outbox_.unsent())
    c.send_back(Submit{0, std::move(events)});
}

bool LocalEvents::on_route(Member next_hop) {
  if (next_hop == kNobody || next_hop == std::exchange(next_hop_, next_hop)) return false;
  outbox_.rewind();
  return true;
}

void LocalEvents::on_heard_again(const Context& c) {
  if (outbox_.empty() || outbox_.repeat.wait <= c.config.timing.retransmit) return;
  outbox_.repeat.restart(c.now, c.config.timing.retransmit);
  c.timers.set(Timer::submit, outbox_.repeat.due);
}

// The oldest events may be lost, and the others wait for them. All are sent again only through a relay, where the
// leader cannot ask for them, when nothing has moved for long, and then more and more rarely. Otherwise a slow link
// would be filled with repeats of events that are merely late, and might never be empty again. A large event is not
// repeated while it, or the answer to it, is on its way.
void LocalEvents::on_timer(const Context& c, Member next_hop, bool relayed) {
  if (outbox_.empty()) return outbox_.repeat.stop();
  const auto is_large_event = [](const EventRef& event) { return is_large(*event); };
  const bool large = c.large.is_sending(next_hop) ||
                     (c.large.awaits_answer(next_hop, c.now) && std::ranges::any_of(outbox_.pending(), is_large_event));
  if (large && is_large(*outbox_.pending().front())) {
    outbox_.repeat.restart(c.now, outbox_.repeat.wait);
    return c.timers.set(Timer::submit, outbox_.repeat.due);
  }
  const bool long_since =
      relayed && !large && outbox_.repeat.wait >= Backoff::kMost && std::has_single_bit(++longest_waits_);
  outbox_.repeat.again(c.now);
  if (long_since) {
    outbox_.rewind();
    forward(c, next_hop);
  } else {
    std::vector<EventRef> oldest = outbox_.oldest();
    const std::uint64_t last = oldest.back()->id.number;
    repeated_ = outbox_.any_sent() ? outbox_.newest_sent()->id.number : last;
    c.send(next_hop, Submit{0, std::move(oldest)});
    // By the newest one the leader sees what else is lost, and asks for all of it at once.
    if (outbox_.any_sent() && outbox_.newest_sent()->id.number > last && !large)
      c.send(next_hop, Submit{0, {outbox_.newest_sent()}});
  }
  c.timers.set(Timer::submit, outbox_.repeat.due);
}

void LocalEvents::resend(const Context& c, Member leader, const Resubmit& m) const {
  std::uint64_t next = m.first;
  for (std::vector<EventRef> events = outbox_.numbered(next, m.last); !events.empty();
       events = outbox_.numbered(next, m.last)) {
    next = events.back()->id.number + 1;
    c.send(leader, Submit{0, std::move(events)});
  }
}

void LocalEvents::on_delivered(const Context& c, const Entry& entry, std::uint64_t origin) {
  const Event& event = *entry.event;
  const bool rejected = event.id.internal() && event.type == kRejected;
  const EventId id = rejected ? event.rejects : event.id;
  if (id.origin != origin || !outbox_.resolve(id.number)) return;
  c.out.persist(EventsDecided{id.number});
  // The events may have been late and not lost. Then the repeat is still queued behind them, and will delay the next
  // one. So the wait stays long until that is back (Karn, Partridge, SIGCOMM 1987), or repeats would fill a thin link.
  // The wait for a cause says nothing about the link. Where repeats are cheap, that is taken to be the reason.
  const bool held = (rejected || !event.depends_on.empty()) && size_of(event) + outbox_.bytes() < kRepairBytes / 4;
  Duration wait = outbox_.repeat.wait;
  if (id.number > repeated_ || held) {
    repeated_ = longest_waits_ = 0;
    const bool timed = !held && outbox_.repeat.due != Instant::never();
    wait = timed ? std::min(wait, (c.now - outbox_.repeat.begun()) * 2) : Duration{};
  }
  outbox_.repeat.restart(c.now, std::max(wait, c.config.timing.retransmit));
  c.timers.set(Timer::submit, outbox_.repeat.due);
  if (rejected)
    c.out.fact(Record{.kind = Kind::reject, .node = c.self, .id = id}, Details{.text = event.payload});
  else
    c.out.fact(Record{.kind = Kind::ack, .node = c.self, .seq = entry.seq, .id = id});
}

void LocalEvents::on_snapshot(const Context& c, const ClientTable& clients, std::uint64_t origin) {
  const std::uint64_t last = clients.last_of(origin);
  const std::deque<EventRef> pending = outbox_.pending();
  if (!outbox_.resolve(last)) return;
  c.out.persist(EventsDecided{last});
  for (const EventRef& event : pending)
    if (event->id.number <= last && clients.rejected(event->id))
      c.out.fact(Record{.kind = Kind::reject, .node = c.self, .id = event->id},
                 Details{.text = std::string{kRejectedWhileAway}});
}

}  // namespace core
