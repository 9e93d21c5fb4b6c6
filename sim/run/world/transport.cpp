#include "sim/run/world/transport.hpp"

#include <algorithm>

#include "sim/run/record/carried_events.hpp"
#include "sim/run/world/flatten.hpp"
#include "sim/scenario/message_items.hpp"

namespace sim {
namespace {

core::Details drop_reason(const char* text) {
  return {.text = text, .detail = {}, .nodes = {}, .closed = {}};
}

// The number of a message in the trace is the insertion number of its arrival. Its duplicate is queued right after it.
std::uint64_t number_of(const Due& due) {
  return due.kind() == Due::Kind::deliver_copy ? due.insertion_number() - 1 : due.insertion_number();
}

// `send` is a record of the sender; `recv` and `drop` are records of the receiver.
inline core::Record record_of(core::Kind kind, core::Link link, core::MessageType type, std::uint64_t number,
                              core::Epoch epoch = 0, std::size_t bytes = 0) {
  const bool sent = kind == core::Kind::send;
  core::Record record;
  record.kind = kind;
  record.type = type;
  record.node = sent ? link.from : link.to;
  record.peer = sent ? link.to : link.from;
  record.number = number;
  record.epoch = epoch;
  record.seq = bytes;
  return record;
}

}  // namespace

Transport::Transport(const Scenario& scenario, Timeline& timeline, Network& network, Recorder& recorder,
                     DecisionLog* decisions)
    : timeline_{timeline},
      network_{network},
      recorder_{recorder},
      decisions_{decisions},
      lost_{drop_reason("lost")},
      closed_{drop_reason("closed")},
      down_{drop_reason("down")} {
  names_events_ = chooses_messages_by_event(scenario);
  if (scenario.transport == TransportModel::tcp)
    tcp_ = std::make_unique<TcpMesh>(scenario.group, timeline, network, *this);
}

BELLWETHER_FLATTEN void Transport::send(core::Link link, MessagePool::Slot slot, core::Epoch epoch) {
  if (tcp_ && !(tcp_->is_open(link) && tcp_->is_datagram(link, pool_.at(slot)))) return send_by_tcp(link, slot, epoch);
  const core::MessageType type = pool_.type(slot);
  std::string_view called;
  if (type == core::MessageType::program) called = std::get<core::ProgramMessage>(pool_.at(slot).body).type;
  const std::size_t bytes = pool_.bytes(slot);
  if (names_events_) name_events_in(slot);
  const Fate fate = network_.send(timeline_.now(), link.from, link.to, bytes, type, called, carried_);
  if (decisions_ != nullptr) decisions_->transmissions.push_back({link, type, bytes, timeline_.now(), fate});
  const bool arrives = fate.kind == Fate::Kind::arrives;
  const std::uint64_t number = arrives ? schedule(link, slot, fate) : timeline_.next_insertion_number();
  if (!recorder_.take_unread(record_of(core::Kind::send, link, type, number, epoch, bytes)))
    write(record_of(core::Kind::send, link, type, number, epoch, bytes), slot);
  if (!arrives)
    write(record_of(core::Kind::drop, link, type, number), slot, fate.kind == Fate::Kind::lost ? &lost_ : &closed_);
}

[[gnu::noinline]] void Transport::name_events_in(MessagePool::Slot slot) {
  carried_ = names_in(pool_.at(slot), recorder_.names()).value_or(std::vector<std::string>{});
}

[[gnu::noinline]] void Transport::send_by_tcp(core::Link link, MessagePool::Slot slot, core::Epoch epoch) {
  Due arrival{timeline_.now(), Due::Kind::deliver, link.to, link.from, slot};
  arrival.rank = timeline_.next_insertion_number();
  const core::Record record =
      record_of(core::Kind::send, link, pool_.type(slot), number_of(arrival), epoch, pool_.bytes(slot));
  if (!recorder_.take_unread(record)) write(record, slot);
  pool_.share(slot);
  tcp_->send(arrival, pool_.bytes(slot));
}

// Returns the number of the message.
inline std::uint64_t Transport::schedule(core::Link link, MessagePool::Slot slot, const Fate& fate) {
  pool_.share(slot);
  const std::uint64_t number = timeline_.push({fate.at, Due::Kind::deliver, link.to, link.from, slot});
  if (fate.copy != core::Instant::never()) {
    pool_.share(slot);
    timeline_.push({fate.copy, Due::Kind::deliver_copy, link.to, link.from, slot});
  }
  return number;
}

void Transport::drain() {
  const SoonerArrivals sooner = network_.drain(timeline_.now());
  if (sooner.empty()) return;
  timeline_.move_all([&](const Due& due) {
    return due.is_arrival() ? sooner.of({due.peer(), due.node()}, due.at) : due.at;
  });
  if (tcp_) tcp_->on_sooner(sooner);
  if (decisions_ == nullptr) return;
  for (DecisionLog::Transmission& sent : decisions_->transmissions) {
    sent.fate.at = sooner.of(sent.link, sent.fate.at);
    sent.fate.copy = sooner.of(sent.link, sent.fate.copy);
  }
}

void Transport::received(const Due& due) {
  const core::Link link{due.peer(), due.node()};
  const core::MessageType type = pool_.type(due.arg);
  if (!recorder_.take_unread(record_of(core::Kind::recv, link, type, number_of(due))))
    write(record_of(core::Kind::recv, link, type, number_of(due)), due.arg);
}

[[gnu::noinline]] void Transport::drop(const Due& due, const core::Details& reason) {
  write(record_of(core::Kind::drop, {due.peer(), due.node()}, pool_.type(due.arg), number_of(due)), due.arg, &reason);
  pool_.release(due.arg);
}

[[gnu::noinline]] void Transport::write(core::Record record, MessagePool::Slot slot, const core::Details* reason) {
  record.more = reason;
  if (record.type == core::MessageType::program) {
    const auto& [type, body, source] = std::get<core::ProgramMessage>(pool_.at(slot).body);
    program_message_.text = reason != nullptr ? reason->text : "";
    program_message_.detail = type;
    program_message_.fact = body;
    record.more = &program_message_;
  } else if (record.kind == core::Kind::send && recorder_.has_single_events()) {
    if (auto names = names_in(pool_.at(slot), recorder_.names())) {
      contents_.carried = std::move(*names);
      record.more = &contents_;
    }
  }
  recorder_.on(record);
}

}  // namespace sim
