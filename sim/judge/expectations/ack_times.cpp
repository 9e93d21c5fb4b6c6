#include "sim/judge/expectations/ack_times.hpp"

#include <algorithm>

#include "sim/judge/facts/load_requests.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

AckTimes::AckTimes(const GroupFacts& run, const ProgressChecker& progress)
    : scenario_{run.scenario},
      connectivity_{run.connectivity},
      held_up_{run.held_up},
      progress_{progress},
      history_{run.history},
      terms_{run.terms},
      on_{scenario_.expect.acked_within.has_value()},
      nodes_(on_ ? scenario_.group.size() : 0) {}

void AckTimes::on_submit(const core::Record& record, EventIndex event) {
  if (!on_ || history_.facts(event).is_copy) return;
  nodes_[record.node].open.emplace(event, nodes_[record.node].clock(record.at));
}

void AckTimes::on_decided(const core::Record& record, EventIndex event) {
  if (!on_) return;
  const core::Instant at = record.at;
  Node& node = nodes_[record.node];
  const auto found = node.open.find(event);
  if (found == node.open.end()) return;
  measure_in_all(event, at);
  if (node.well)
    measure({event, node.clock(at) - found->second, true, at});
  else
    skipped_.add(Exemption::no_quorum);
  node.open.erase(found);
}

void AckTimes::on_request(const core::Record& record) {
  if (!on_) return;
  const auto [request, is_new] = requests_.try_emplace(record.id, record.at);
  if (is_new) return;
  using End = RequestWait::End;
  measure({record.id, request->second, record.at, told_by(record) == Told::nothing ? End::given_up : End::answered});
  requests_.erase(request);
}

void AckTimes::measure(RequestWait wait) {
  ++measured_;
  if (!terms_.all().empty()) wait.since = std::max(wait.since, terms_.all().front().from);
  const auto rank = [](const RequestWait& one) {
    return std::pair{one.end == RequestWait::End::given_up, one.length()};
  };
  if (longest_request_.id.number == 0 || rank(wait) > rank(longest_request_)) longest_request_ = wait;
}

// Nothing acknowledges the events that a received state contains: with it, their wait ends. If the node belonged to the
// well quorum meanwhile, that wait counts like any other.
void AckTimes::on_snapshot(const core::Record& record) {
  if (!on_) return;
  Node& node = nodes_[record.node];
  std::erase_if(node.open, [&](const auto& entry) {
    if (!history_.decided(record.node, entry.first)) return false;
    if (node.well) measure({entry.first, node.clock(record.at) - entry.second, true, record.at});
    return true;
  });
}

// Those that have caught up; nobody if they make no quorum.
BitSet AckTimes::well_members() {
  const QuorumWatch& quorum = progress_.quorum();
  BitSet well;
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    std::optional<core::Seq>& must_have = nodes_[i].must_have;
    if (!quorum.members_under_any_load().has(i) || held_up_.ends().has(i)) {
      must_have.reset();
      continue;
    }
    must_have = must_have.value_or(history_.backlog().last());
    if (history_.next(static_cast<Member>(i)) > *must_have) well.insert(i);
  }
  return quorum.sources().electorate.is_quorum(well) ? well : BitSet{};
}

void AckTimes::update(core::Instant at) {
  if (!on_) return;
  const bool majority = scenario_.group.quorum == core::Quorum::majority;
  const BitSet well = majority ? well_members() : connectivity_.live_nodes();
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    Node& node = nodes_[i];
    if (well.has(i) == node.well) continue;
    if (node.well) leave(node, at);
    node.before = node.clock(at);
    node.well = !node.well;
    node.since = at;
  }
}

void AckTimes::end(core::Instant at) {
  for (Node& node : nodes_) {
    if (node.well) leave(node, at);
    if (!node.open.empty()) measure_in_all(node.open.begin()->first, at);
  }
  for (const auto& [id, since] : requests_) measure({id, since, at, RequestWait::End::still_waits});
}

// The oldest open event has waited longest. Events that were lost with their node's memory wait no more.
void AckTimes::leave(Node& node, core::Instant at) {
  std::erase_if(node.open, [&](const auto& entry) { return history_.facts(entry.first).forgotten; });
  if (!node.open.empty()) measure({node.open.begin()->first, node.clock(at) - node.open.begin()->second, false, at});
}

void AckTimes::measure(const Wait& wait) {
  ++measured_;
  if (longest_.event == 0 || wait.length > longest_.length) longest_ = wait;
}

void AckTimes::measure_in_all(EventIndex event, core::Instant until) {
  const Duration length = until - history_.facts(event).submitted;
  if (length > longest_in_all_.length) longest_in_all_ = {event, length};
}

void AckTimes::add_notes(Notes& notes) const {
  const Duration length = longest_in_all_.length;
  if (!on_ || length <= std::max(longest_.length, *scenario_.expect.acked_within)) return;
  const core::EventId id = history_.facts(longest_in_all_.event).id;
  notes.push_back({"acked_within counts no time in which a node is stopped, cut off or on bad links; with that time, " +
                   Names{scenario_.group}.of(id) + " waited " + in_seconds(length)});
}

Expectation AckTimes::answer(const LivenessChecker& liveness) const {
  if (longest_request_.id.number == 0) return answer_for_events(liveness);
  Expectation of_clients = answer_for_clients();
  return of_clients.held && longest_.length > longest_request_.length() ? answer_for_events(liveness) : of_clients;
}

Expectation AckTimes::answer_for_clients() const {
  using End = RequestWait::End;
  const RequestWait& wait = longest_request_;
  const Duration limit = *scenario_.expect.acked_within;
  const std::string request = Names{scenario_.group}.of(wait.id) + " waited from " + in_seconds(wait.since);
  const std::string detail =
      wait.end == End::given_up
          ? "a request got no answer: " + request + " until its client gave up at " + in_seconds(wait.until)
          : "the longest wait was " + in_seconds(wait.length()) + ": " + request +
                (wait.end == End::answered ? " to its answer at " : " to the end of the run at ") +
                in_seconds(wait.until) + "; the limit is " + in_seconds(limit);
  return {"acked_within",
          wait.length() <= limit && wait.end != End::given_up,
          detail,
          Reason::late,
          0,
          measured_,
          skipped_,
          {.at = wait.until, .events = {wait.id}}};
}

Expectation AckTimes::answer_for_events(const LivenessChecker& liveness) const {
  if (longest_.event == 0)
    return {"acked_within", false, "no event was accepted at a member of a well quorum", Reason::no_event};
  const Duration limit = *scenario_.expect.acked_within;
  const EventFacts& facts = history_.facts(longest_.event);
  const Names names{scenario_.group};
  const bool clock_stood = longest_.until - facts.submitted > longest_.length;
  const std::string end = longest_.answered ? "was answered at " : "had no answer at ";
  // Events that are submitted before the group has its first leader wait for it.
  const std::vector<Span>& leaderless = liveness.leaderless();
  const bool early =
      !leaderless.empty() && leaderless.front().from == core::Instant{} && facts.submitted < leaderless.front().to;
  return {"acked_within",
          longest_.length <= limit,
          "the longest wait was " + in_seconds(longest_.length) +
              (clock_stood ? ", without the time in which its node was stopped or cut off: " : ": ") +
              names.of(facts.id) + " was accepted at " + in_seconds(facts.submitted) + ", and " + end +
              in_seconds(longest_.until) + "; the limit is " + in_seconds(limit),
          early ? Reason::late_at_start : Reason::late,
          0,
          measured_,
          skipped_,
          {.at = longest_.until, .events = {facts.id}}};
}

}  // namespace sim
