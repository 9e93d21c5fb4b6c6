// Hand-made runs for the checkers: each call is one record at the current time.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/group/voters.hpp"
#include "sim/judge/judge.hpp"

namespace records {

using core::Duration;
using core::EventId;
using core::Kind;
using core::Link;
using core::Member;
using core::Record;

constexpr Member n1 = 0, n2 = 1, n3 = 2, n4 = 3, n5 = 4;

// n1..nN with ascending ids, everything else by default; settle is 15 s. Most tests deliver events and acknowledge
// none: that breaks `progress`, which has tests of its own.
inline sim::Scenario group_of(std::size_t nodes) {
  sim::Scenario scenario;
  for (std::size_t i = 1; i <= nodes; ++i) scenario.group.members.push_back({"n" + std::to_string(i), {0, i}, 0});
  scenario.expect.settle = Duration::s(15);
  scenario.expect.tolerated = {"progress"};
  return scenario;
}

inline std::set<std::string> names_of(const std::vector<sim::Violation>& violations) {
  std::set<std::string> names;
  for (const sim::Violation& violation : violations) names.insert(violation.invariant);
  return names;
}

// Both directions of every pair across the two groups.
inline std::vector<Link> between(const std::vector<Member>& a, const std::vector<Member>& b) {
  std::vector<Link> links;
  for (const Member x : a) {
    for (const Member y : b) links.insert(links.end(), {{x, y}, {y, x}});
  }
  return links;
}

// The records that say which nodes are live, lead, leave, and trust whom.
template <class Run>
class NodeRecords {
 public:
  Run& start_all() {
    for (std::size_t i = 0; i < run().scenario.group.size(); ++i)
      run().put(Kind::start, static_cast<Member>(i), {.number = 1});
    return run();
  }
  Run& start(Member node) { return run().put(Kind::start, node, {.number = 1}); }
  Run& crash(Member node) { return run().put(Kind::crash, node, {}); }
  Run& restart(Member node, core::Seq applied = 0) {
    return run().put(Kind::restart, node, {.seq = applied, .number = 2});
  }
  Run& restart_forgetful(Member node) { return run().put(Kind::restart, node, {.forgot = true, .number = 2}); }
  // The node asks to leave; it has left.
  Run& leave(Member node) { return run().put(Kind::leave, node, {}); }
  Run& left(Member node) { return run().put(Kind::crash, node, {.left = true}); }
  Run& refuse(Member node, Member peer) {
    const core::Details details{
        .text = "timing.heartbeat_interval is 1s here and 2s there", .detail = "", .nodes = {}, .closed = {}};
    return run().put(Kind::refused, node, {.peer = peer, .more = &details});
  }
  Run& pause(Member node) { return run().put(Kind::pause, node, {}); }
  Run& resume(Member node) { return run().put(Kind::resume, node, {}); }

  Run& role(Member node, core::Role role, core::Epoch epoch) {
    return run().put(Kind::role, node, {.role = role, .epoch = epoch});
  }
  Run& lead(Member node, core::Epoch epoch) { return role(node, core::Role::leader, epoch); }
  Run& follow(Member node, core::Epoch epoch) { return role(node, core::Role::follower, epoch); }
  Run& recover(Member node) { return role(node, core::Role::recovering, 0); }
  Run& believe(Member node, Member leader, core::Epoch epoch) {
    return run().put(Kind::leader, node, {.peer = leader, .epoch = epoch});
  }
  Run& suspect(Member node, Member peer) { return run().put(Kind::suspect, node, {.peer = peer}); }
  Run& trust(Member node, Member peer) { return run().put(Kind::trust, node, {.peer = peer}); }

 private:
  Run& run() { return static_cast<Run&>(*this); }
};

class HandMadeRun : public NodeRecords<HandMadeRun> {
 public:
  explicit HandMadeRun(sim::Scenario given) : scenario{std::move(given)} {}
  explicit HandMadeRun(std::size_t nodes) : HandMadeRun{group_of(nodes)} {}

  sim::Scenario scenario;                // to be changed before the first record only
  std::vector<sim::Violation> fresh;     // violations that the judge has revealed
  core::RecordSink* listener = nullptr;  // gets every record, and those of the violations

  HandMadeRun& at(Duration when) { return now_ = {when.ns}, *this; }
  HandMadeRun& at_s(std::int64_t seconds) { return at(Duration::s(seconds)); }

  // The event's `submit`, at its origin.
  HandMadeRun& submit(EventId id, std::vector<EventId> depends_on = {}) {
    core::Event& event = known(id);
    event.depends_on = std::move(depends_on);
    return put(Kind::submit, id.member(), {.id = id, .event = &event});
  }
  HandMadeRun& order(Member node, core::Seq seq, EventId id, core::Epoch epoch = 1) {
    return put(Kind::order, node, {.epoch = epoch, .seq = seq, .id = id});
  }
  HandMadeRun& commit(Member node, core::Seq seq) { return put(Kind::commit, node, {.epoch = 1, .seq = seq}); }
  HandMadeRun& ack(EventId id, core::Seq seq) { return put(Kind::ack, id.member(), {.seq = seq, .id = id}); }
  HandMadeRun& deliver(Member node, core::Seq seq, EventId id) {
    return put(Kind::deliver, node, {.epoch = 1, .seq = seq, .id = id, .event = &known(id)});
  }
  HandMadeRun& deliver(const std::vector<Member>& nodes, core::Seq seq, EventId id) {
    for (const Member node : nodes) deliver(node, seq, id);
    return *this;
  }
  // Delivers an internal entry that rejects `id`.
  HandMadeRun& deliver_rejection(Member node, core::Seq seq, EventId entry, EventId id) {
    known(entry).type = "rejected";
    known(entry).rejects = id;
    return deliver(node, seq, entry);
  }

  // Orders the entry that makes these members the voters.
  HandMadeRun& order_voters(Member node, core::Seq seq, EventId entry, const std::string& voters,
                            core::Epoch epoch = 1) {
    known(entry).type = core::kVotersChanged;
    known(entry).payload = voters;
    return put(Kind::order, node, {.epoch = epoch, .seq = seq, .id = entry, .event = &known(entry)});
  }
  // Delivers it.
  HandMadeRun& deliver_voters(const std::vector<Member>& nodes, core::Seq seq, EventId entry,
                              const std::string& voters) {
    known(entry).type = core::kVotersChanged;
    known(entry).payload = voters;
    return deliver(nodes, seq, entry);
  }
  HandMadeRun& snapshot(Member node, core::Seq seq) { return put(Kind::snapshot, node, {.epoch = 1, .seq = seq}); }

  HandMadeRun& fault(const std::string& name, std::uint64_t number, std::vector<Link> closed = {},
                     std::vector<Member> nodes = {}) {
    return connectivity(Kind::fault, name, number, std::move(closed), std::move(nodes));
  }
  HandMadeRun& heal(const std::string& name, std::uint64_t number, std::vector<Link> closed = {},
                    std::vector<Member> nodes = {}) {
    return connectivity(Kind::heal, name, number, std::move(closed), std::move(nodes));
  }
  HandMadeRun& put(Kind kind, Member node, Record record) {
    record.at = now_;
    record.kind = kind;
    record.node = node;
    if (!judge_) judge_.emplace(scenario);
    if (listener != nullptr) listener->on(record);
    judge_->on(record, fresh);
    notify_listener();
    return *this;
  }

  // `planned`: the ids of the scenario's events.
  sim::Judgement end_s(std::int64_t seconds, const std::vector<std::string>& fault_problems = {},
                       const std::vector<EventId>& planned = {}) {
    at_s(seconds);
    if (!judge_) judge_.emplace(scenario);
    judge_->end(now_, fresh);
    notify_listener();
    return judge_->judgement(fault_problems, planned);
  }
  // Ends the run where it is and names what was violated.
  std::set<std::string> broken() {
    judge_->end(now_, fresh);
    std::set<std::string> names = names_of(judge_->judgement({}).violations);
    for (const std::string& tolerated : scenario.expect.tolerated) names.erase(tolerated);
    return names;
  }

 private:
  HandMadeRun& connectivity(Kind kind, const std::string& name, std::uint64_t number, std::vector<Link> closed,
                            std::vector<Member> nodes) {
    core::Details details;
    details.nodes = std::move(nodes);
    details.text = name;
    details.closed = std::move(closed);
    return put(kind, core::kNobody, {.number = number, .more = &details});
  }
  void notify_listener() {
    for (; notified_ < fresh.size() && listener != nullptr; ++notified_) {
      const core::Details details{
          .text = fresh[notified_].invariant, .detail = fresh[notified_].detail, .nodes = {}, .closed = {}};
      Record record;
      record.at = now_;
      record.kind = Kind::violation;
      record.more = &details;
      listener->on(record);
    }
  }
  core::Event& known(EventId id) {
    events_[id].id = id;
    return events_[id];
  }

  core::Instant now_;
  std::size_t notified_ = 0;  // of `fresh`, to the listener
  std::map<EventId, core::Event> events_;
  std::optional<sim::Judge> judge_;
};

}  // namespace records
