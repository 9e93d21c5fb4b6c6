#include "sim/judge/safety/total_order.hpp"

#include <algorithm>

#include "sim/base/text/excerpt.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {

using core::Record;

namespace {

std::string at_number(core::Seq seq) {
  return " at number " + std::to_string(seq);
}

// A test of the order follows each event to each node, so to tolerate the gap would only leave other rules violated.
std::string advice_on_state_transfer(const Scenario& scenario) {
  if (node_traits(scenario).have_roles) return "";
  const std::string condition = ". If it got the events between by a state transfer (a snapshot), ";
  if (judges_order(*scenario.test)) return condition + "it must report a delivery for each of them";
  if (std::ranges::count(scenario.expect.tolerated, name_of(Invariant::no_gap)) > 0) return "";
  return condition + "list `no_gap` under `expect.tolerated`";
}

}  // namespace

void OrderChecker::on_submit(const Record& record, EventIndex event) {
  name_if_observed(record);
  if (scenario_->test && record.event != nullptr && can_overtake(record.event->depends_on)) hasty_.insert(event);
  if (record.event != nullptr) repeated_causes_.on_submit(*record.event, event);
  if (!history_->facts(event).was_submitted()) return;
  if (without_leader_.has(record.node))
    reused_.try_emplace(record.node, record, event);
  else
    report_reuse(record, event, record.at);
}

void OrderChecker::name_if_observed(const Record& record) {
  if (!is_observed(record.id) || record.event == nullptr) return;
  names_.call(record.id, record.event->type);
  if (!record.event->payload.empty()) long_texts_.try_emplace(record.id, record.event->payload);
}

// A cause that has its place in the one order needs no buffer.
bool OrderChecker::can_overtake(const std::vector<core::EventId>& causes) const {
  return std::ranges::any_of(causes, [&](core::EventId id) {
    const EventIndex cause = history_->find(id);
    for (core::Member node = 0; history_->orders_may_differ() && node < history_->members(); ++node)
      if (!history_->holds(node, cause)) return true;
    return history_->facts(cause).seq == 0;
  });
}

void OrderChecker::on_restart(const Record& record) {
  if (record.forgot) reused_.erase(record.node);
  if (rolls_back_ && node_traits(*scenario_).have_roles) without_leader_.insert(record.node);
}

void OrderChecker::on_leader(const Record& record) {
  if (record.peer == core::kNobody) return;
  without_leader_.erase(record.node);
  if (const auto reuse = reused_.extract(record.node))
    report_reuse(reuse.mapped().first, reuse.mapped().second, record.at);
}

void OrderChecker::report_reuse(const Record& record, EventIndex event, core::Instant at) {
  findings_->violated(Invariant::integrity, at, [&] {
    return names_.of(record.node) + " submits " + names_.of(record.id) + " again, first submitted at " +
           in_seconds(history_->facts(event).submitted);
  });
}

void OrderChecker::on_deliver(const Record& record, EventIndex event) {
  name_if_observed(record);
  check_agreement(record, event);
  check_gap(record);
  check_position(record, event);
  if (!record.id.internal() || (keeps_typed_order_ && history_->facts(event).was_submitted()))
    check_fifo(record, event);
  check_causes(record, event);
}

void OrderChecker::check_agreement(const Record& record, EventIndex event) {
  findings_->exercised(Invariant::prefix_agreement);
  const EventIndex first = history_->at(record.seq);
  if (first == 0 || first == event) return;
  findings_->violated(Invariant::prefix_agreement, record.at, [&] {
    return names_.of(record.node) + " delivers " + names_.of(record.id) + at_number(record.seq) +
           ", where another node delivered " + names_.of(history_->facts(first).id) +
           difference(record.id, history_->facts(first).id);
  });
}

// Empty if their names show it.
std::string OrderChecker::difference(core::EventId one, core::EventId other) const {
  if (!long_texts_.contains(one) || !long_texts_.contains(other) || names_.of(one) != names_.of(other)) return "";
  const std::string &a = long_texts_.at(one), &b = long_texts_.at(other);
  const auto [here, there] = tools::excerpts(a, b, 60);
  const auto equal = std::ranges::mismatch(a, b).in1 - a.begin();
  return "; they differ at byte " + std::to_string(equal + 1) + ": '" + here + "' and '" + there + "'";
}

void OrderChecker::check_gap(const Record& record) {
  findings_->exercised(Invariant::no_gap);
  const core::Seq next = history_->next(record.node);
  if (record.seq == next) return;
  findings_->violated(Invariant::no_gap, record.at, [&] {
    return names_.of(record.node) + " delivers " + names_.of(record.id) + at_number(record.seq) +
           ", though its next number is " + std::to_string(next) +
           (record.seq > next ? advice_on_state_transfer(*scenario_) : "");
  });
}

void OrderChecker::check_position(const Record& record, EventIndex event) {
  findings_->exercised(Invariant::integrity);
  const EventFacts& facts = history_->facts(event);
  if (facts.seq == 0) check_first_delivery(record, event);
  if (history_->holds(record.node, event)) {
    findings_->violated(Invariant::integrity, record.at, [&] {
      return names_.of(record.node) + " delivers " + names_.of(record.id) + " twice, now" + at_number(record.seq);
    });
  } else if (facts.seq != 0 && facts.seq != record.seq && !history_->orders_may_differ()) {
    findings_->violated(Invariant::integrity, record.at, [&] {
      return names_.of(record.node) + " delivers " + names_.of(record.id) + at_number(record.seq) + ", which stands" +
             at_number(facts.seq) + " elsewhere";
    });
  }
}

// An event that should not exist is reported once, not for each node that delivers it.
void OrderChecker::check_first_delivery(const Record& record, EventIndex event) {
  const EventFacts& facts = history_->facts(event);
  if (!record.id.internal() && !facts.was_submitted()) {
    findings_->violated(Invariant::integrity, record.at, [&] {
      return names_.of(record.node) + " delivers " + names_.of(record.id) + ", which nobody submitted";
    });
  }
  if (facts.rejected_by != 0) {
    findings_->violated(Invariant::integrity, record.at, [&] {
      return names_.of(record.node) + " delivers " + names_.of(record.id) + at_number(record.seq) + ", which " +
             names_.of(history_->facts(facts.rejected_by).id) + " has rejected";
    });
  } else if (facts.refused) {
    findings_->violated(Invariant::integrity, record.at, [&] {
      return names_.of(record.node) + " delivers " + names_.of(record.id) + at_number(record.seq) + ", though " +
             names_.of(facts.by) + " told its client that it is rejected";
    });
  }
}

void OrderChecker::on_reject(const Record& record, EventIndex event) {
  EventFacts& facts = history_->facts(event);
  facts.refused = true;
  if (facts.seq == 0) return;
  findings_->violated(Invariant::integrity, record.at, [&] {
    return names_.of(record.node) + " rejects " + names_.of(record.id) + ", which is delivered" + at_number(facts.seq);
  });
}

void OrderChecker::on_rejection(const Record& record, EventIndex entry, EventIndex rejected) {
  const EventFacts& facts = history_->facts(rejected);
  if (facts.rejected_by == entry) return;
  repeated_causes_.on_rejection(record, rejected);
  const auto rejects = [&] { return names_.of(record.id) + " rejects " + names_.of(facts.id); };
  if (facts.rejected_by != 0) {
    findings_->violated(Invariant::integrity, record.at, [&] {
      return rejects() + at_number(record.seq) + ", and so does " + names_.of(history_->facts(facts.rejected_by).id);
    });
  } else if (facts.seq != 0) {
    findings_->violated(Invariant::integrity, record.at,
                        [&] { return rejects() + ", which is delivered" + at_number(facts.seq); });
  } else if (!facts.was_submitted()) {
    findings_->violated(Invariant::integrity, record.at, [&] { return rejects() + ", which nobody submitted"; });
  }
}

void OrderChecker::on_unknown_state(const Record& record, core::Seq unknown) {
  findings_->violated(Invariant::integrity, record.at, [&] {
    return names_.of(record.node) + " comes up holding everything up to " + std::to_string(record.seq) +
           ", but nobody ever delivered number " + std::to_string(unknown);
  });
}

void OrderChecker::check_fifo(const Record& record, EventIndex event) {
  findings_->exercised(Invariant::fifo);
  const std::uint64_t last = history_->last_of_origin(record.node, event);
  if (record.id.number > last || history_->holds(record.node, event))
    return;  // a repetition violates `integrity`, not `fifo`
  findings_->violated(Invariant::fifo, record.at, [&] {
    return names_.of(record.node) + " delivers " + names_.of(record.id) + " after " +
           names_.of(core::EventId{record.id.origin, last}) + ", which was submitted later";
  });
}

void OrderChecker::check_causes(const Record& record, EventIndex event) {
  if (record.event == nullptr) return;
  const std::vector<core::EventId>& causes = record.event->depends_on;
  const EventFacts& facts = history_->facts(event);
  if (facts.was_submitted() && facts.causes != fingerprint(causes) && !repeated_causes_.explains(event, causes)) {
    findings_->violated(Invariant::causal, record.at, [&] {
      return names_.of(record.node) + " delivers " + names_.of(record.id) +
             " with other dependencies than it was submitted with";
    });
  }
  for (const core::EventId cause : causes) {
    if (scenario_->test ? hasty_.has(event) : !record.id.internal()) findings_->exercised(Invariant::causal);
    if (history_->holds(record.node, cause)) continue;
    findings_->violated(Invariant::causal, record.at, [&] {
      return names_.of(record.node) + " delivers " + names_.of(record.id) + " before " + names_.of(cause) +
             ", on which it depends";
    });
  }
}

}  // namespace sim
