#include "sim/judge/facts/held_up_links.hpp"

#include <algorithm>
#include <utility>
#include "sim/scenario/faults.hpp"

namespace sim {

using core::Kind;

namespace {

bool may_be_datagram(core::MessageType type) {
  using enum core::MessageType;
  return type == heartbeat || type == probe || type == probe_ack;
}

}  // namespace

void HeldUpLinks::on_ended_faults() {
  for (const FaultSpan* span : run_->faults.just_ended())
    if (span->type->has(effect::kDegradeLinks)) on_end(span->nodes);
}

void HeldUpLinks::on_end(const std::vector<core::Member>& nodes) {
  const auto is_among_them = [&](const auto& held) {
    return std::count(nodes.begin(), nodes.end(), held.link.from) +
               std::count(nodes.begin(), nodes.end(), held.link.to) ==
           2;
  };
  std::erase_if(links_, is_among_them);
  std::erase_if(connections_, is_among_them);
  for (const core::Member from : nodes) {
    for (const core::Member to : nodes) {
      if (from == to) continue;
      links_.push_back({{from, to}, 0, {}});
      if (has_tcp_) connections_.push_back({{from, to}, 0, {}});
    }
  }
}

bool HeldUpLinks::on(const core::Record& record) {
  const bool sends = record.kind == Kind::send;
  const core::Link link = sends ? core::Link{record.node, record.peer} : core::Link{record.peer, record.node};
  const bool late_on_connection = !connections_.empty() && on_connection(record, link);
  return on_link(record, link) || late_on_connection;
}

bool HeldUpLinks::on_connection(const core::Record& record, core::Link link) {
  if (may_be_datagram(record.type)) return false;
  const auto held = std::ranges::find(connections_, link, &Connection::link);
  if (held == connections_.end()) return false;
  if (record.kind == Kind::send) {
    if (held->message == 0) held->message = record.number, held->sent = record.at;
    return false;
  }
  if (held->message == 0 || record.number < held->message) return false;
  const bool late = record.at > held->sent + run_->scenario.group.timing.heartbeat_interval;
  connections_.erase(held);
  return late;
}

bool HeldUpLinks::on_link(const core::Record& record, core::Link link) {
  constexpr int kTimed = 8;
  const bool sends = record.kind == Kind::send;
  const auto held = std::find_if(links_.begin(), links_.end(), [&](const HeldUp& other) { return other.link == link; });
  if (held == links_.end()) return false;
  const Duration interval = run_->scenario.group.timing.heartbeat_interval;
  if (sends) {
    if (held->message == 0) held->message = record.number, held->sent = record.at;
    held->overdue = record.at > held->sent + interval;
    return false;
  }
  if (held->message == 0)
    return record.kind == Kind::recv && run_->nodes.stopped(link.from) &&
           record.at > run_->nodes.stopped_at(link.from) + interval;
  if (record.number < held->message) return false;
  if (record.kind == Kind::drop) {  // the next one will show it; a loss of a later message says nothing
    if (record.number != held->message) return false;
    held->message = 0;
    if (found_no_connection(record)) held->broken_since = std::min(held->broken_since, held->sent);
    return false;
  }
  ++held->arrived;
  if (record.number > held->message) return false;  // it has overtaken that one
  const bool late = record.at > std::min(held->sent, held->broken_since) + interval;
  held->message = 0;
  held->broken_since = core::Instant::never();
  if (!late && held->arrived < kTimed) return false;
  links_.erase(held);
  std::erase_if(connections_, [&](const Connection& one) { return one.link == link && one.message == 0; });
  return late;
}

// As far as faults in force decide that.
bool HeldUpLinks::is_usable(core::Link link) const {
  return connectivity_->live(link.from) && connectivity_->live(link.to) && connectivity_->open(link);
}

bool HeldUpLinks::found_no_connection(const core::Record& drop) const {
  return drop.more != nullptr && drop.more->text == "closed" && is_usable({drop.peer, drop.node}) &&
         is_usable({drop.node, drop.peer});
}

bool HeldUpLinks::update() {
  std::swap(ends_, ends_before_);
  ends_.clear();
  std::erase_if(links_, [&](const HeldUp& held) {
    return held.arrived > 0 && !(connectivity_->live(held.link.from) && connectivity_->live(held.link.to));
  });
  for (const HeldUp& held : links_) {
    const bool waits = held.message != 0 && (held.arrived == 0 || held.overdue);
    const bool is_broken = held.broken_since != core::Instant::never() && is_usable({held.link.to, held.link.from});
    if (!(waits || is_broken) || !is_usable(held.link)) continue;
    ends_.insert(held.link.from);
    ends_.insert(held.link.to);
  }
  std::erase_if(connections_, [&](const Connection& held) {
    return !(connectivity_->live(held.link.from) && connectivity_->live(held.link.to));
  });
  for (const Connection& held : connections_) {
    if (held.message == 0 || !is_usable(held.link)) continue;
    ends_.insert(held.link.from);
    ends_.insert(held.link.to);
  }
  return !ends_.equals(ends_before_);
}

}  // namespace sim
