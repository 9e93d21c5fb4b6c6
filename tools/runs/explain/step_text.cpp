#include "tools/runs/explain/step_text.hpp"

#include <set>

#include "core/json/json.hpp"
#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/runs/explain/causes.hpp"

namespace tools {

using core::Kind;
using core::Record;
using core::Role;

std::string StepText::of(RecordIndex index) const {
  const Record record = with_forgot(index);
  if (record.kind == Kind::call && scenario_.test && scenario_.test->in_process)
    return record_text_.name(record.node) + (record.more->detail == "write" ? " begins" : " ends") + " a save of `" +
           cut(record.more->file, kMostQuoted) + "`";
  RecordWords fields = record_text_.words(record);
  if (record.kind == Kind::role) add_to_role(fields, index);
  const RecordIndex sent = graph_.sent(index);
  if (record.kind == Kind::recv && record.type == core::MessageType::promise && sent != kNoRecord)
    fields.number("promised", graph_.at(sent).epoch);
  std::string text = record_text(fields);
  const RecordWords::Field* const led = fields.find("led");
  if (led != nullptr && led->has_value && record.reason != core::Reason::none)
    text.append(": ").append(core::clause_of(record.reason));
  if (record.kind == Kind::suspect) text += limit_behind(record);
  if (!node_traits(scenario_).serve_requests) return text;
  if (graph_.is_duplicate(index)) text += ", a duplicate made by the network";
  if (core::is_about_message(record.kind) && record.more != nullptr && !node_traits(scenario_).use_sockets)
    text += "; it is " + cut(record.more->fact, kMostQuoted);
  return text;
}

std::string StepText::of(const std::vector<RecordIndex>& records) const {
  if (records.size() == 1) return of(records.front());
  std::vector<core::Member> nodes;
  for (const RecordIndex index : records) nodes.push_back(graph_.at(index).node);
  return record_text_.sentence(with_forgot(records.front()), nodes);
}

std::string StepText::name(core::EventId event) const {
  if (event == sim::observed_event(event.number)) {
    const RecordIndex delivery = graph_.first([&](const Record& r) { return r.id == event && r.event != nullptr; });
    if (delivery != kNoRecord) return graph_.at(delivery).event->type;
  }
  return record_text_.name(event, {.names = &graph_.names()});
}

// The setting that has ended the node's patience, unless something else has.
std::string StepText::limit_behind(const Record& suspicion) const {
  constexpr std::uint32_t kRounding = 100;  // of φ, in thousandths
  const core::Timing& timing = scenario_.group.timing;
  const bool has_reached = suspicion.phi_milli + kRounding >= timing.phi_threshold_milli;
  if (timing.detector != core::DetectorKind::phi || !has_reached || !scenario_.steps.empty()) return "";
  return ", as `timing.phi_threshold` is reached";
}

bool StepText::same_event(RecordIndex a, RecordIndex b) const {
  const Record &one = graph_.at(a), &other = graph_.at(b);
  const bool has_plural = one.kind == Kind::start || one.kind == Kind::restart || one.kind == Kind::crash ||
                          one.kind == Kind::pause || one.kind == Kind::resume;
  return has_plural && one.kind == other.kind && one.at == other.at && one.forgot == other.forgot &&
         one.left == other.left;
}

void StepText::add_to_role(RecordWords& fields, RecordIndex role) const {
  if (graph_.at(role).role != Role::leader) {
    fields.number("led", led_before(role));
  } else if (scenario_.group.quorum == core::Quorum::none) {
    fields.text("quorum", "none");
  } else {
    std::set<core::Member> named;  // a promise may arrive more than once
    std::vector<std::string> voters;
    for (const RecordIndex promise : Causes{graph_}.promises(role))
      if (const core::Member voter = graph_.at(promise).peer; named.insert(voter).second)
        voters.push_back(record_text_.name(voter));
    fields.texts("promised_by", voters);
  }
}

// With volatile storage, every restart is one without memory.
Record StepText::with_forgot(RecordIndex index) const {
  Record record = graph_.at(index);
  if (record.kind == Kind::restart && scenario_.group.storage == core::Storage::memory) record.forgot = true;
  return record;
}

// The epoch that the node led until this `role` record; 0: none. A crash has ended it, too.
core::Epoch StepText::led_before(RecordIndex role) const {
  const core::Member node = graph_.at(role).node;
  const auto changes = [&](const Record& r) {
    return r.node == node && (r.kind == Kind::role || r.kind == Kind::crash);
  };
  const RecordIndex before = graph_.last(changes, role);
  const bool led =
      before != kNoRecord && graph_.at(before).kind == Kind::role && graph_.at(before).role == Role::leader;
  return led ? graph_.at(before).epoch : 0;
}

}  // namespace tools
