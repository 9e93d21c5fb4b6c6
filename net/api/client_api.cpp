#include "net/api/client_api.hpp"

#include <algorithm>
#include <utility>

#include "net/api/event_answers.hpp"
#include "net/discovery/membership.hpp"
#include "net/wire/hex.hpp"
#include "net/wire/json.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"
#include "net/wire/raw_entries.hpp"

namespace net {
namespace {

Json error(const std::string& reason) {
  return {{"type", "ERROR"}, {"reason", reason}};
}

// The event was not accepted. `final`: nor will it be later.
Json refusal(const std::string& reason, bool final = false) {
  Json answer{{"type", "REJECT"}, {"event", nullptr}, {"reason", reason}};
  if (final) answer["final"] = true;
  return answer;
}

// Hex digits need no escapes, and the JSON library would look at each of them.
std::string line_of(const BackupPiece& piece, const Json& request) {
  std::string line = R"({"type":"BACKUP_PIECE","bytes":")" + hex_of(piece.bytes);
  line.append(R"(","end":)").append(piece.is_last ? "true" : "false");
  if (request.contains("request")) line.append(R"(,"request":)").append(dumped(request["request"]));
  return std::move(line) + '}';
}

}  // namespace

bool ClientApi::on_plain_line(std::string_view line, const std::shared_ptr<ClientConnection>& connection) {
  std::optional<EventRequest> request = read_plain_request(line, node_.group());
  if (!request || !node_.unavailable_because().empty() || !node_.divergence().empty()) return false;
  if (const Json reply = submit(*request, connection); !reply.is_null())
    connection->send(answer_line(request->id, reply));
  return true;
}

bool ClientApi::on_line(std::string_view line, const std::shared_ptr<ClientConnection>& connection) {
  const Json request = parse_received(line);
  if (!request.is_object() || !request.contains("type") || !request["type"].is_string()) return false;
  const auto type = request["type"].get<std::string>();
  if (message_type_named(type)) return false;  // of a member, but invalid
  Json reply;
  try {
    if (request.contains("group") && request["group"] != node_.group())
      throw BadValue("is for another group; this node is of group " + node_.group() + " (commands take --group " +
                     node_.group() + ")");
    if (request.contains("request") && !request["request"].is_number() &&
        dumped(request["request"]).size() > kMaxRequestId) {
      connection->send(
          dumped(error("bad request: `request` has more than " + std::to_string(kMaxRequestId) + " bytes")));
      return true;
    }
    const bool of_group = type == "SIGHTING" || type == "ADMIT" || type == "REMOVE" || type == "CHECK";
    if (of_group && !connection->trusted())
      throw BadValue("is only answered to members and who has the group's key; use --key");
    if (type == "SIGHTING") {
      connection->send(node_.on_announcement(request));
      return true;
    }
    reply = answer(type, request, connection);
  } catch (const BadValue& bad) {
    reply = error(std::string("bad request: ") + bad.what());
  }
  if (reply.is_null()) return true;  // answered later
  if (request.contains("request") && !reply.contains("request")) reply["request"] = request["request"];
  connection->send(dumped(reply));
  return true;
}

Json ClientApi::answer(const std::string& type, const Json& request,
                       const std::shared_ptr<ClientConnection>& connection) {
  if (type == "AUTH") return {};  // this node needs no token
  if (type == "STATUS") return status(text_or_empty(request, "client"));
  if (type == "CHECK") return node_.on_check(request);
  if (!is_event_request(type) && type != "TAIL" && type != "BACKUP" && type != "ADMIT" && type != "REMOVE")
    return error("type " + type +
                 " is unknown; known: STATUS, SUBMIT_EVENT, KV_PUT, KV_GET, KV_CAS, KV_DELETE, TAIL, BACKUP, ADMIT, "
                 "REMOVE, SIGHTING");
  std::string why = node_.unavailable_because();
  if (why.empty() && is_event_request(type)) why = node_.divergence();
  if (!why.empty()) {
    Json reply = error(why);
    reply["closed"] = true;
    const Json client = request.value("client", Json()), number = request.value("number", Json());
    if (client.is_string() && number.is_number_unsigned()) on_refused(connection, client, number);
    return reply;
  }
  if (type.starts_with("KV_") && !node_.has_store())
    throw BadValue("is for the key-value store, which this group does not run");
  if (is_event_request(type)) {
    EventRequest read = read_event_request(request, node_.config(), connection->trusted());
    return submit(read, connection);
  }
  if (type == "TAIL") return tail(request, *connection);
  if (type == "BACKUP") {
    connection->send(line_of(node_.backup(number_at(request, "piece"), connection), request));
    return {};
  }
  if (type == "REMOVE") return node_.remove(text_at(request, "node"), request.value("keep_history", Json()) == true);
  if (request.contains("group_id") && request["group_id"] != node_.status()["group_id"])
    return error("it is of another founding");
  why = node_.admit(peer_in(field_at(request, "node")));
  return why.empty() ? Json{{"type", "ADMITTING"}} : error(why);
}

Json ClientApi::status(const std::string& client) const {
  Json status = node_.status();
  if (client.empty() || !node_.unavailable_because().empty()) return status;
  status["last_number"] = node_.clients().last_number_of(client);
  if (const auto input = node_.clients().input_of(client)) status["sum"] = input->sum;
  return status;
}

Json ClientApi::tail(const Json& request, ClientConnection& connection) const {
  const core::Seq from = request.contains("from") ? number_at(request, "from") : 0;
  if (connection.trusted() && request.value("raw", Json()) == true)
    if (const std::vector<core::Entry> entries = node_.entries_from(from); !entries.empty()) {
      connection.send(raw_line_of(entries));
      return {};
    }
  return node_.events_from(from);
}

Json ClientApi::submit(EventRequest& request, const std::shared_ptr<ClientConnection>& connection) {
  if (request.event.since >= core::kCounterLimit) request.event.since.reset();  // no group gets so far
  if (!held_.contains(connection))
    if (std::optional<Json> answer = try_submit(request, connection)) return std::move(*answer);
  if (held_bytes_ > kMaxHeldBytes || (held_.contains(connection) && held_[connection].size() >= kMaxHeld)) {
    on_refused(connection, request.event.client, request.event.client_number);
    return refusal("overloaded");
  }
  const std::size_t bytes =
      kMaxRequestId + request.event.payload.size() + request.event.depends_on.size() * sizeof(core::EventId);
  held_bytes_ += bytes;
  held_[connection].push_back({request, connection, requests_held_++, bytes});
  node_.start_hold_timer();
  return {};
}

std::optional<Json> ClientApi::try_submit(EventRequest& request, const std::shared_ptr<ClientConnection>& connection,
                                          bool overdue) {
  core::Submission& event = request.event;
  if (awaits_catching_up(event)) return std::nullopt;
  core::date_back_if_repeated(event, node_.clients());
  const auto last = last_.find(connection);
  const core::EventId link = request.chain && last != last_.end() ? link_to(last->second) : core::EventId{};
  const bool chained = link.number != 0;
  if (chained) event.depends_on.push_back(link);
  const core::CauseReport causes = node_.check_causes(event.depends_on);
  if (causes.state == core::CauseReport::State::awaited) {
    if (chained) event.depends_on.pop_back();
    if (overdue) return refuse_finally(request, connection, "its causes did not come within hold_timeout");
    return std::nullopt;
  }
  if (causes.state == core::CauseReport::State::impossible) return refusal(causes.reason, true);
  const auto refused = refused_.find(connection);
  const auto earlier =
      refused == refused_.end() ? std::nullopt : refused->second.before(event.client, event.client_number);
  if (earlier && earlier->is_final)
    return refuse_finally(request, connection,
                          "number " + std::to_string(earlier->number) + " of its client was refused, and comes first");
  if (Json objection = earlier ? Json() : objection_to(request, connection); !objection.is_null()) return objection;
  std::string client = event.client;  // the node takes the event
  const std::uint64_t number = event.client_number;
  const std::uint64_t content = core::content_sum(event.type, event.payload);
  const core::EventId id = earlier ? core::EventId{} : node_.submit(std::move(event));
  if (id.number == 0) {
    on_refused(connection, client, number);
    return refusal(node_.retiring() ? "stopping" : "overloaded");
  }
  on_settled(connection, client, number);
  if (last != last_.end()) {
    last->second = {id, client, number};
  } else {
    std::erase_if(last_, [](const auto& one) { return one.first.expired(); });
    last_.emplace(connection, Last{id, client, number});
  }
  waiting_.add({id, std::move(client), number, content}, {connection, std::move(request.id), request.operation});
  return Json();
}

// A repetition stands for its first copy. If the node does not know of that yet, the leader does.
core::EventId ClientApi::link_to(const Last& last) const {
  const core::ClientTable& table = node_.clients();
  if (last.client.empty() || table.ordered(last.id) || !table.repeats(last.client, last.number)) return last.id;
  const core::ClientTable::Result* const first = table.result_of(last.client, last.number);
  return first == nullptr ? core::EventId{} : first->event;
}

// A node that is behind cannot tell how full the store is.
bool ClientApi::awaits_catching_up(const core::Submission& event) const {
  return node_.counts_against_quota(event) && !node_.has_caught_up() && !node_.retiring();
}

// A repetition changes nothing, so it is accepted even where a new event is not.
Json ClientApi::objection_to(const EventRequest& request, const std::shared_ptr<ClientConnection>& connection) {
  const core::Submission& event = request.event;
  const Acceptance acceptance = node_.acceptance_of(event);
  if (acceptance.when == Acceptance::When::now) return {};
  if (!event.client.empty() && node_.clients().repeats(event.client, event.client_number)) return {};
  if (acceptance.when == Acceptance::When::never) return refuse_finally(request, connection, acceptance.reason);
  on_refused(connection, event.client, event.client_number);
  return refusal(acceptance.reason);
}

// If a later number were ordered, the group would take this one for a repetition ever after.
Json ClientApi::refuse_finally(const EventRequest& request, const std::shared_ptr<ClientConnection>& connection,
                               const std::string& reason) {
  const core::Submission& event = request.event;
  Json answer = refusal(reason, true);
  if (event.client.empty() || request.may_skip) {
    on_settled(connection, event.client, event.client_number);
    return answer;
  }
  on_refused(connection, event.client, event.client_number, true);
  answer["holds_back"] = true;
  return answer;
}

void ClientApi::on_settled(const std::shared_ptr<ClientConnection>& connection, const std::string& client,
                           std::uint64_t number) {
  if (const auto refused = refused_.find(connection); refused != refused_.end())
    refused->second.on_settled(client, number);
}

void ClientApi::on_refused(const std::shared_ptr<ClientConnection>& connection, const std::string& client,
                           std::uint64_t number, bool final) {
  if (client.empty() || !wrong_in_name(client).empty()) return;
  std::erase_if(refused_, [](const auto& one) { return one.first.expired() || one.second.clients() == 0; });
  core::Refusals& refusals = refused_[connection];
  refusals.on_refused(client, {number, final});
  if (refusals.clients() > kMaxClientNames) connection->close_when_sent();
}

void ClientApi::drop_first(std::deque<Held>& held) {
  held_bytes_ -= held.front().bytes;
  held.pop_front();
}

void ClientApi::submit_from(std::deque<Held>& queue) {
  while (!queue.empty() && !queue.front().connection->is_open()) drop_first(queue);
  while (!queue.empty()) {
    Held& held = queue.front();
    const std::optional<Json> answer = try_submit(held.request, held.connection, held.number < hold_timers_);
    if (!answer) break;
    if (!answer->is_null()) held.connection->send(answer_line(held.request.id, *answer));
    drop_first(queue);
  }
}

void ClientApi::submit_held() {
  for (auto& [client, queue] : held_) submit_from(queue);
  std::erase_if(held_, [](const auto& one) { return one.second.empty(); });
}

// All timers run for the same time, so they are due in the order of the events.
void ClientApi::on_hold_timer() {
  const std::uint64_t number = hold_timers_++;
  for (auto& [client, queue] : held_) {
    const auto held = std::ranges::lower_bound(queue, number, {}, &Held::number);
    if (held == queue.end() || held->number != number) continue;
    submit_from(queue);
    if (queue.empty()) held_.erase(client);
    return;
  }
}

void ClientApi::on_record(const core::Record& record) {
  results_.on(record);
  waiting_.on_record(record, *this);
}

void ClientApi::acknowledge_covered() {
  waiting_.acknowledge_covered(*this);
}

void ClientApi::tell(const Waiting& waiting, const core::ClientAnswer& answer) {
  const Asker& asker = waiting.asker;
  if (!asker.connection->is_open()) return;
  if (answer.is_repetition)
    if (const Json objection = objection_to_repetition(waiting.event, answer.seq); !objection.is_null())
      return asker.connection->send(answer_line(asker.id, objection));
  if (answer.reason.empty()) return acknowledge(asker, answer);
  Json rejection{{"type", "REJECT"},
                 {"request", Json::parse(asker.id)},
                 {"event", core::name_of(node_.config(), answer.event)},
                 {"reason", answer.reason}};
  if (answer.is_uncertain) rejection["uncertain"] = true;
  // Its chain stays broken, even if the group forgets this outcome.
  const auto last = last_.find(asker.connection);
  if (answer.reply() != core::Reply::repeated && last != last_.end() && last->second.id == waiting.event.id)
    last->second.client.clear();
  asker.connection->send(dumped(rejection));
}

void ClientApi::acknowledge(const Asker& asker, const core::ClientAnswer& answer) const {
  std::string event = core::name_of(node_.config(), answer.event);
  const core::Seq seq = answer.seq;
  const EventResults::Result* const found = results_.find(seq);
  if (found == nullptr)
    return asker.connection->send(
        ack_line(asker.id, {std::move(event), seq, {}, seq == 0 || results_.knows(seq)}, asker.operation));
  asker.connection->send_when_read([request = asker.id, operation = asker.operation, event, result = *found] {
    return ack_line(request, {event, result.seq, result.text()}, operation);
  });
}

Json ClientApi::objection_to_repetition(const core::AskedEvent& asked, core::Seq first) const {
  const core::Event* const ordered = node_.event_at(first);
  if (ordered != nullptr && core::content_sum(ordered->type, ordered->payload) == asked.content) return {};
  const std::string used = "number " + std::to_string(asked.number) + " of client " + asked.client +
                           " was used for event " + std::to_string(first);
  if (ordered != nullptr) return refusal(used + ", which is another one; use a new name of a client", true);
  Json unknown = error(used + ", which this node does not have to compare; ask another");
  unknown["closed"] = true;
  return unknown;
}

}  // namespace net
