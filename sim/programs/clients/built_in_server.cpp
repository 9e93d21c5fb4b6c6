#include "sim/programs/clients/built_in_server.hpp"

#include <set>
#include <utility>

#include "sim/programs/clients/service.hpp"

namespace tools {

BuiltInServer::BuiltInServer(const core::Config& config, core::Member self, core::PersistentState disk, core::Rng rng)
    : config_{config}, self_{self}, node_{config, self, std::move(disk), rng} {}

void BuiltInServer::step(core::Instant now, core::Effects& out, const auto& take) {
  std::size_t first = out.list().size();
  take();
  translate_facts(first, out);
  first = out.list().size();
  submit_held(now, out);
  translate_facts(first, out);
}

void BuiltInServer::start(core::Instant now, core::Effects& out) {
  step(now, out, [&] { node_.start(now, out); });
}

void BuiltInServer::on_message(core::Instant now, const core::Message& message, core::Effects& out) {
  step(now, out, [&] { node_.on_message(now, message, out); });
}

void BuiltInServer::on_timers(core::Instant now, core::Effects& out) {
  step(now, out, [&] { node_.on_timers(now, out); });
}

void BuiltInServer::on_link_down(core::Instant now, core::Member peer, core::Effects& out) {
  step(now, out, [&] { node_.on_link_down(now, peer, out); });
}

// The messages of an event that is submitted here would come too late for this call, so none is.
void BuiltInServer::on_own_messages(core::Instant now, core::Effects& out) {
  const std::size_t first = out.list().size();
  node_.on_own_messages(now, out);
  translate_facts(first, out);
}

void BuiltInServer::operate(core::Instant now, std::uint32_t /*fault*/, core::Effects& out) {
  step(now, out, [&] { node_.retire(now, out); });
}

void BuiltInServer::on_device(core::Instant now, std::string_view line, core::Effects& out) {
  step(now, out, [&] { on_request(now, read_line(line).message.value(), out); });
}

// What replaces the facts waits for the same writes.
void BuiltInServer::translate_facts(std::size_t first, core::Effects& out) {
  std::vector<core::Record> facts;
  for (std::size_t place = first; place < out.list().size(); ++place)
    if (const core::Effect& effect = out.list()[place]; effect.kind == core::Effect::Kind::fact)
      facts.push_back(out.facts()[effect.index]);
  out.drop_facts_from(first);
  for (const core::Record& fact : facts) on_fact(fact, out);
}

void BuiltInServer::on_fact(const core::Record& fact, core::Effects& out) {
  if (fact.kind == core::Kind::crash) out.fact(fact);
  if (fact.kind == core::Kind::role && leads_ != (fact.role == core::Role::leader)) {
    leads_ = !leads_;
    const core::Role role = leads_ ? core::Role::leader : core::Role::follower;
    out.fact({.kind = core::Kind::role, .role = role, .node = self_, .epoch = fact.epoch});
  }
  if (fact.kind == core::Kind::deliver && fact.event->type == "message") {
    delivered_.emplace(fact.event->payload, fact.id);
    write("judge", {{"type", "deliver"}, {"event", fact.event->payload}, {"seq", delivered_.size()}}, out);
  }
  for (PendingRequests::Answered& each : pending_.on(fact)) answer(each.request, std::move(each.answer), out);
}

void BuiltInServer::on_request(core::Instant now, WireMessage request, core::Effects& out) {
  const Json type = request.body.value("type", Json());
  if (type == "init") return answer(request, {{"type", "init_ok"}}, out);
  if (type == "submit") return held_.push_back({std::move(request), now + config_.timing.hold_timeout});
  auto event = event_for(request.body);
  if (const Json* error = std::get_if<Json>(&event)) return answer(request, *error, out);
  order(now, std::get<core::Submission>(std::move(event)), std::move(request), out);
}

// The events of one client keep their order.
void BuiltInServer::submit_held(core::Instant now, core::Effects& out) {
  if (held_.empty()) return;
  std::set<std::string> held_clients;
  for (Held& held : std::exchange(held_, {})) {
    const Json names = held.request.body.value("depends_on", Json::array());
    core::Submission event{.depends_on = {}, .type = "message", .payload = held.request.body.value("event", "")};
    for (const Json& name : names)
      if (const auto cause = delivered_.find(name.get<std::string>()); cause != delivered_.end())
        event.depends_on.push_back(cause->second);
    if (event.depends_on.size() == names.size() && !held_clients.contains(held.request.src)) {
      order(now, std::move(event), std::move(held.request), out);
    } else if (now >= held.until) {
      answer(held.request, service_error(kUnavailable, "its causes did not come within hold_timeout"), out);
    } else {
      held_clients.insert(held.request.src);
      held_.push_back(std::move(held));
    }
  }
}

void BuiltInServer::order(core::Instant now, core::Submission event, WireMessage request, core::Effects& out) {
  if (!node_.takes_events()) return answer(request, service_error(kUnavailable, "this node takes no events now"), out);
  pending_.add(node_.submit(now, std::move(event), out), std::move(request));
}

void BuiltInServer::answer(const WireMessage& request, Json body, core::Effects& out) const {
  body["in_reply_to"] = request.body.value("msg_id", Json());
  write(request.src, body, out);
}

void BuiltInServer::write(const std::string& to, const Json& body, core::Effects& out) const {
  const Json line{{"src", config_.members[self_].name}, {"dest", to}, {"body", body}};
  out.command({.bytes = line.dump()});
}

}  // namespace tools
