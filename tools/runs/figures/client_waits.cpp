#include "tools/runs/figures/client_waits.hpp"

#include <algorithm>
#include <utility>

#include "sim/hardware/network/latency_table.hpp"
#include "sim/judge/facts/load_requests.hpp"
#include "sim/judge/facts/outages.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {

using core::Duration;
using core::Instant;
using core::Kind;
using core::Record;

Duration least_long_wait(const sim::Scenario& scenario) {
  constexpr std::int64_t kHops = 8;
  const auto median_of = [](const sim::Latency& latency) { return sim::LatencyTable{latency}.at(UINT64_MAX / 2); };
  Duration hop = median_of(scenario.network.latency);
  for (const sim::LinkOverride& link : scenario.links)
    if (link.patch.latency) hop = std::max(hop, median_of(*link.patch.latency));
  return std::max(Duration::s(1), hop * kHops);
}

WaitMeter::WaitMeter(const sim::Scenario& scenario)
    : scenario_{scenario},
      has_events_{!node_traits(scenario).serve_requests},
      has_load_clients_{sim::has_load_clients(scenario)},
      stalls_{scenario.group.size(), least_long_wait(scenario)} {
  waits_.long_from = least_long_wait(scenario);
}

void WaitMeter::on(const Record& record) {
  switch (record.kind) {
    case Kind::deliver:
      if (record.seq > delivered_) on_first_delivery(record);
      return;
    case Kind::submit:
    case Kind::snapshot:
    case Kind::ack:
    case Kind::reject:
      if (has_events_) on_event(record);
      return;
    case Kind::request:
      if (!sim::sets_up(record.id)) on_request(record);
      return;
    case Kind::answer:
      return on_answer(record);
    case Kind::blocked:
      return on_blocked(record);
    case Kind::crash:
      return on_crash(record);
    case Kind::fault:
    case Kind::fate:
      return stalls_.on_fault();
    case Kind::role:
      if (record.role == core::Role::leader && !std::exchange(had_leader_, true)) on_first_leader(record.at);
      return;
    default:
      return;
  }
}

void WaitMeter::on_event(const Record& record) {
  if (record.kind == Kind::submit && has_load_clients_ && record.event != nullptr &&
      sim::is_copy_of_request(*record.event))
    return;
  if (record.kind == Kind::submit && sim::is_observed(record.id)) return;  // nobody answers a typed line
  if (record.kind == Kind::submit) return on_request(record);
  if (record.kind == Kind::snapshot) return on_snapshot(record);
  if (record.id.number != 0) return on_answer(record);
  ++waits_.turned_away;
  take_begin(record);
  stalls_.on_failed(record.node, record.at);
}

void WaitMeter::on_first_delivery(const Record& record) {
  delivered_ = record.seq;
  if (!has_events_) return;
  if (const auto event = open_.find(record.id); event != open_.end()) event->second.seq = record.seq;
}

void WaitMeter::on_blocked(const Record& record) {
  stalls_.on_begin(record.node, record.at);
  if (record.more->text == core::kBlockedByDisk) return before_disk_[record.node].push_back(record.at);
  ++waits_.turned_away;
  stalls_.on_failed(record.node, record.at);
}

// When the client has asked for what this record accepts or refuses. A node takes its events in their order.
Instant WaitMeter::take_begin(const Record& record) {
  const auto blocked = before_disk_.find(record.node);
  if (blocked == before_disk_.end() || record.kind == Kind::request) {
    stalls_.on_begin(record.node, record.at);
    return record.at;
  }
  const Instant begin = blocked->second.front();
  blocked->second.pop_front();
  if (blocked->second.empty()) before_disk_.erase(blocked);
  return begin;
}

void WaitMeter::on_request(const Record& record) {
  const auto [request, is_new] = open_.try_emplace(record.id);
  if (!is_new) return;
  const Part part = part_of(record);
  request->second = {.node = record.node, .since = take_begin(record), .part = part};
  first_request_ = std::min(first_request_, request->second.since);
  if (part == Part::load) waits_.answering = record.at - first_request_;
  if (part != Part::overtime) ++waits_.requests;
}

// The overtime of `maelstrom test` may begin before its duration, right after the final reads.
WaitMeter::Part WaitMeter::part_of(const Record& request) const {
  if (has_events_ || request.at < Instant{} + scenario_.test->stop) return Part::load;
  const sim::TestWorkload& workload = sim::workload_named(scenario_.test->test);
  const bool writes_late = workload.reads_at_end && request.more->detail == workload.requests.front().type;
  return writes_late || request.at >= Instant{} + scenario_.duration ? Part::overtime : Part::after_load;
}

// A rejection is an answer of the group, too.
void WaitMeter::on_answer(const Record& record) {
  const auto request = open_.find(record.id);
  if (request == open_.end()) return;
  const bool is_answer = record.kind == Kind::answer;
  const bool is_served = is_answer ? sim::is_served(record) : record.kind == Kind::ack;
  request->second.timed_out = is_answer && record.more->fact.empty();
  const Part part = request->second.part;
  if (part != Part::overtime && is_served) waits_.answered.add(record.at - request->second.since);
  if (part != Part::overtime && !is_served) ++(request->second.timed_out ? waits_.timed_out : waits_.refused);
  if (part == Part::load) waits_.answering = record.at - first_request_;
  if (part == Part::load && is_served) ++waits_.served_of_load;
  close(request, record.at, is_served || (has_events_ && !request->second.timed_out));
}

// The events of a node that its snapshot covers have no `ack`, but their clients learn that they are ordered,
// unless the node has crashed since.
void WaitMeter::on_snapshot(const Record& record) {
  for (auto next = open_.begin(); next != open_.end();) {
    const auto request = next++;
    const Request& event = request->second;
    const bool is_covered = event.node == record.node && event.seq != 0 && event.seq <= record.seq;
    if (is_covered && !event.saw_crash) close(request, record.at, true);
  }
}

void WaitMeter::close(Requests::iterator request, Instant at, bool is_served) {
  note_wait(request->second, at);
  const core::Member node = request->second.node;
  if (request->second.saw_crash) stalls_.on_begin(node, at);
  is_served ? stalls_.on_served(node, at) : stalls_.on_failed(node, at);
  open_.erase(request);
}

// The events of the node fail for their clients, although it may acknowledge them after a restart. The client of a
// load moves on, and that of a program waits for its timeout.
void WaitMeter::on_crash(const Record& record) {
  if (!has_events_) return;
  for (auto& [id, event] : open_) {
    if (event.node != record.node || event.saw_crash || id.of_client()) continue;
    note_wait(event, record.at);
    event.saw_crash = true;
    stalls_.on_failed(record.node, record.at);
  }
  const auto blocked = before_disk_.extract(record.node);
  if (blocked.empty()) return;
  for (const Instant since : blocked.mapped()) {
    note_wait({record.node, since}, record.at);
    ++waits_.turned_away;
    stalls_.on_failed(record.node, record.at);
  }
}

void WaitMeter::on_first_leader(Instant at) {
  stalls_.on_first_leader(at);
  for (auto& [id, request] : open_) {
    waits_.for_first_leader = std::max(waits_.for_first_leader, at - request.since);
    request.since = at;
  }
}

void WaitMeter::note_wait(const Request& request, Instant until) {
  const Duration length = until - request.since;
  if (!waits_.longest || length > waits_.longest->length)
    waits_.longest = {request.node, request.since, length, request.saw_crash, request.timed_out};
}

ClientWaits WaitMeter::end(Instant at) {
  using State = ClientWaits::Unanswered::State;
  std::map<std::pair<core::Member, State>, ClientWaits::Unanswered> unanswered;
  const auto add = [&](const Request& request, State state) {
    const ClientWaits::Unanswered none{request.node, state};
    ClientWaits::Unanswered& own = unanswered.try_emplace({request.node, state}, none).first->second;
    ++own.count;
    if (request.saw_crash) return;
    own.longest = std::max(own.longest, at - request.since);
    note_wait(request, at);
  };
  for (const auto& [id, request] : open_) add(request, request.saw_crash ? State::crashed : State::waiting);
  for (const auto& [node, begins] : before_disk_)
    for (const Instant since : begins) add({node, since}, State::behind_disk);
  for (const auto& [key, own] : unanswered) waits_.unanswered.push_back(own);
  stalls_.end(at);
  waits_.stalls = stalls_.long_ones();
  waits_.longest_stall = stalls_.longest();
  waits_.stalls_of_nodes = stalls_.longest_of_each_node();
  return std::move(waits_);
}

Runner with_waits(Runner runner) {
  return [runner = std::move(runner)](const Job& job, std::span<core::RecordSink* const> sinks) {
    WaitMeter meter{*job.scenario};
    std::vector<core::RecordSink*> all(sinks.begin(), sinks.end());
    all.push_back(&meter);
    std::optional<Result> result = runner(job, all);
    if (result) result->waits = std::make_shared<const ClientWaits>(meter.end(result->outcome.end));
    return result;
  };
}

}  // namespace tools
