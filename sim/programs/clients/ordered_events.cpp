#include "sim/programs/clients/ordered_events.hpp"

#include <memory>
#include <utility>

#include "core/base/check.hpp"
#include "sim/judge/operations/wire.hpp"

namespace tools {
namespace {

std::string reason_in(const Json& error) {
  const Json text = error.value("text", Json());
  return text.is_string() ? text.get<std::string>() : "error " + error.value("code", Json()).dump();
}

}  // namespace

core::Record OrderedEvents::named(core::Record record) const {
  if (!names_.empty()) record.names = &names_;
  return record;
}

void OrderedEvents::on_request(const Operation& operation, Facts& out) {
  const std::string name = operation.request["event"];
  core::check(name == operation.name(), "an event has the name of its request");
  core::Event event{.id = core::EventId::asked_by(operation.client, operation.msg_id),
                    .depends_on = {},
                    .type = "message",
                    .payload = {},
                    .rejects = {}};
  for (const Json& cause : operation.request["depends_on"])
    event.depends_on.push_back(events_.at(cause.get<std::string>()).event->id);
  if (const std::string own = std::exchange(next_name_, {}); !own.empty() && own != name) names_[event.id] = own;
  Submitted& submitted = events_[name];
  submitted.event = std::make_shared<const core::Event>(std::move(event));
  out.push_back({.record = named({.kind = core::Kind::submit, .node = operation.node, .id = submitted.event->id}),
                 .event = submitted.event});
}

void OrderedEvents::on_result(const Operation& operation, Facts& out) const {
  if (operation.result == Operation::Result::unknown) return;
  const Submitted& submitted = events_.at(operation.name());
  if (operation.result == Operation::Result::ok) {
    const core::EventId id = submitted.event->id;
    out.push_back({.record = named({.kind = core::Kind::ack, .node = operation.node, .seq = submitted.seq, .id = id})});
  } else {
    out.push_back({.record = named({.kind = core::Kind::reject, .node = operation.node, .id = submitted.event->id}),
                   .more = {.text = reason_in(operation.answer)}});
  }
}

std::string OrderedEvents::on_delivery(core::Member member, const Delivery& delivery, Facts& out) {
  const auto found = events_.find(delivery.event);
  if (found == events_.end()) return "delivered " + excerpt_of(delivery.event) + ", which no client had submitted";
  Submitted& submitted = found->second;
  Node& node = nodes_[member];
  const core::Seq place = delivery.seq;
  const bool goes_on = std::exchange(node.starts, false) && place > 1 && place - 1 <= node.last;
  if (goes_on) out.push_back({.record = {.kind = core::Kind::snapshot, .node = member, .seq = place - 1}});
  const core::EventId id = submitted.event->id;
  out.push_back({.record = named({.kind = core::Kind::deliver, .node = member, .seq = place, .id = id}),
                 .event = submitted.event});
  node.last = place;
  if (submitted.seq == 0) submitted.seq = place;
  any_delivered_ = true;
  return {};
}

}  // namespace tools
