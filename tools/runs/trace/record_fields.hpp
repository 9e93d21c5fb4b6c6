// The fields of each kind of record: their names in a trace, their slots in core::Record, and their forms. The writer,
// the sentences, the reader and the list in the manual are visitors of this one table. A visitor has
//   operator()(name, slot, form)
//   optional(name, is_there, fields)   calls `fields` if the record has that field; a writer is told so by `is_there`
//   told(name, tell)                   a field that follows from the scenario, so that a reader skips it;
//                                      `tell` gives a text, or an optional Json
//   details(), event()                 what hangs off the record
//   fact(empty, fields)                calls `fields` with the fact of an application
#pragma once

#include <optional>
#include <string>

#include "core/apps/city/facts.hpp"
#include "core/group/voters.hpp"
#include "core/json/json.hpp"
#include "core/trace/record.hpp"
#include "sim/scenario/message_items.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/trace/fault_text.hpp"

namespace tools::record_form {

struct Whole {};
struct FromOne {};  // its slot counts from 0
struct Time {};
struct Flag {};  // there only if it is true
struct Text {};
struct TextOrNull {};
struct Texts {};
struct Word {  // of an enumeration
  std::size_t count;
};
struct Node {};  // or null
struct Nodes {};
struct Links {};
struct Id {};       // of an event or a request, or null
struct Mention {};  // the id of another event; a sentence has its name
struct Mentions {};
struct EventName {};    // there only if the scenario gives one
struct MessageType {};  // a program's own, if the record has a body
struct Body {};
struct Voters {};
struct Map {};  // there only for a position or a corridor
struct Approach {};
struct Item {};  // an index in the scenario's `messages`

void of_message(auto& r, auto& field) {
  using enum core::Kind;
  field(r.kind == send ? "to" : "from", r.peer, Node{});
  if (r.kind == drop) field("to", r.node, Node{});
  field("msg", r.number, Whole{});
  field("type", r, MessageType{});
  if (r.kind == send) {
    field("epoch", r.epoch, Whole{});
    field.optional("bytes", r.seq != 0, [&] { field("bytes", r.seq, Whole{}); });
    field.optional("carries", r.more != nullptr && !r.more->carried.empty(),
                   [&] { field("carries", field.details().carried, Texts{}); });
  }
  if (r.kind == drop) field("reason", field.details().text, Text{});
  field.optional("body", r.type == core::MessageType::program && r.more != nullptr,
                 [&] { field("body", field.details().fact, Body{}); });
}

void of_place(auto& r, auto& field) {
  field("seq", r.seq, Whole{});
  field("epoch", r.epoch, Whole{});
}

void of_id(auto& r, auto& field) {
  field("event", r.id, Id{});
  field("name", r, EventName{});
}

void of_content(auto& r, auto& field) {
  field.optional("depends_on", r.event != nullptr, [&] {
    auto& event = field.event();
    field("depends_on", event.depends_on, Mentions{});
    field("type", event.type, Text{});
    field.optional("client", !event.client.empty(), [&] {
      field("client", event.client, Text{});
      field("number", event.client_number, Whole{});
    });
    field.optional("voters", core::changes_voters(event), [&] { field("voters", event.payload, Voters{}); });
    field.optional("rejects", rejected_by(event).number != 0, [&] { field("rejects", event.rejects, Mention{}); });
    if (r.kind == core::Kind::submit) field("map", event, Map{});
  });
}

void of_role(auto& r, auto& field) {
  field("role", r.role, Word{core::kRoles});
  field("epoch", r.epoch, Whole{});
  field.optional("reason", r.reason != core::Reason::none,
                 [&] { field("reason", r.reason, Word{core::kReasonTexts.size()}); });
  field.optional("lag_ms", r.lag_ms != 0, [&] { field("lag_ms", r.lag_ms, Whole{}); });
}

void of_fault(auto& r, auto& field, const sim::Scenario& scenario) {
  auto& more = field.details();
  field("fault", r.number, Whole{});
  field("name", more.text, Text{});
  field("nodes", more.nodes, Nodes{});
  field("closed", more.closed, Links{});
  field.optional("senders", !more.senders.empty(), [&] {
    field("senders", more.senders, Nodes{});
    field("receivers", more.receivers, Nodes{});
  });
  field.told("text", [&] {
    const std::string text = fault_text(r, scenario);
    return text.empty() ? std::nullopt : std::optional{Json(text)};
  });
}

void of_fate(auto& r, auto& field, const sim::Scenario& scenario) {
  field("to", r.peer, Node{});
  field.told("type", [&] { return std::string{sim::type_of(scenario.messages.at(r.number))}; });
  field("item", r.number, Item{});
  field.told("until", [&]() -> std::optional<Json> {
    const auto until = sim::acts_until(scenario.messages.at(r.number), r.at);
    if (!until) return std::nullopt;
    return std::optional{*until == core::Instant::never() ? Json() : Json(until->ns)};
  });
  field.optional("carries", r.more != nullptr, [&] { field("carries", field.details().carried, Texts{}); });
  field.told("text", [&] { return fate_text(r, scenario); });
}

void of_violation(auto& r, auto& field) {
  auto& more = field.details();
  field("invariant", more.text, Text{});
  field("detail", more.detail, Text{});
  field.optional("happened", more.happened < r.at, [&] { field("happened", more.happened, Time{}); });
  field.optional("requests", !more.requests.empty(), [&] { field("requests", more.requests, Mentions{}); });
}

void of_request(auto& r, auto& field) {
  auto& more = field.details();
  field("request", r.id, Id{});
  field.optional("body", !more.fact.empty(), [&] {
    field("type", more.detail, Text{});
    field("body", more.fact, Body{});
  });
}

void of_loss(auto& r, auto& field) {
  auto& more = field.details();
  field("file", more.file, Text{});
  field("offset", r.seq, Whole{});
  field("bytes", r.number, Whole{});
  field("written", more.written, Time{});
  field("missing", more.detail, Text{});
  field("text", more.text, Text{});
}

void of_dispatch(auto& fact, auto& field) {
  field("crash", fact.crash, Text{});
  field("step", fact.step, Word{core::kDispatchSteps});
  field("ambulance", fact.ambulance, TextOrNull{});
  field("hospital", fact.hospital, TextOrNull{});
  field("beds_free", fact.beds_free, Whole{});
}

void of_light(auto& fact, auto& field) {
  field("intersection", fact.lamp.intersection, FromOne{});
  field("approach", fact.lamp.approach, Approach{});
  field("colour", fact.colour, Word{core::kColours});
  field("until", fact.until, Time{});
}

// All fields of the record `r` but `kind` and `at`, in the order of a trace.
void visit_fields(auto& r, auto& field, const sim::Scenario& scenario) {
  using core::Kind;
  field.optional("node", r.kind != Kind::drop && r.node != core::kNobody, [&] { field("node", r.node, Node{}); });
  switch (r.kind) {
    case Kind::start:
    case Kind::restart:
      field("incarnation", r.number, Whole{});
      field("applied", r.seq, Whole{});
      return field("forgot", r.forgot, Flag{});
    case Kind::crash:
      return field("left", r.left, Flag{});
    case Kind::leave:
    case Kind::pause:
    case Kind::resume:
      return;
    case Kind::send:
    case Kind::recv:
    case Kind::drop:
      return of_message(r, field);
    case Kind::suspect:
    case Kind::trust:
      field("peer", r.peer, Node{});
      return field("phi_milli", r.phi_milli, Whole{});
    case Kind::role:
      return of_role(r, field);
    case Kind::leader:
      field("leader", r.peer, Node{});
      return field("epoch", r.epoch, Whole{});
    case Kind::lie:
    case Kind::refused:
      field("peer", r.peer, Node{});
      return field("reason", field.details().text, Text{});
    case Kind::snapshot:
    case Kind::commit:
      return of_place(r, field);
    case Kind::submit:
      of_id(r, field);
      return of_content(r, field);
    case Kind::order:
    case Kind::deliver:
      of_place(r, field);
      of_id(r, field);
      return of_content(r, field);
    case Kind::store:
      of_place(r, field);
      return of_id(r, field);
    case Kind::ack:
      of_id(r, field);
      return field("seq", r.seq, Whole{});
    case Kind::reject:
      of_id(r, field);
      return field("reason", field.details().text, Text{});
    case Kind::hold:
      of_id(r, field);
      return field("waits_for", field.details().awaited, Mentions{});
    case Kind::release:
      of_id(r, field);
      return field("waited", r.number, Whole{});
    case Kind::blocked:
      return field("reason", field.details().text, Text{});
    case Kind::fault:
    case Kind::heal:
      return of_fault(r, field, scenario);
    case Kind::fate:
      return of_fate(r, field, scenario);
    case Kind::dispatch:
      return field.fact(core::DispatchFact{}, [&](auto& fact) { of_dispatch(fact, field); });
    case Kind::light:
      return field.fact(core::LightFact{}, [&](auto& fact) { of_light(fact, field); });
    case Kind::application:
      field("operation", field.details().text, Text{});
      return field("result", field.details().detail, Text{});
    case Kind::request:
    case Kind::answer:
      return of_request(r, field);
    case Kind::log:
      return field("text", field.details().text, Text{});
    case Kind::call:
      field("type", field.details().detail, Text{});
      return field("file", field.details().file, Text{});
    case Kind::loss:
      return of_loss(r, field);
    case Kind::violation:
      return of_violation(r, field);
  }
}

}  // namespace tools::record_form
