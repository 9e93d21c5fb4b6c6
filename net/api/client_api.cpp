#include "net/api/client_api.hpp"

#include <algorithm>
#include <utility>

#include "net/discovery/membership.hpp"
#include "net/wire/json.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

// With these, a client could turn lights green or allot ambulances.
bool is_of_application(const std::string& type) {
  return type.starts_with("dispatch.") || type.starts_with("lights.");
}

Json error(const std::string& reason) {
  return {{"type", "ERROR"}, {"reason", reason}};
}

// The event was not accepted. `final`: nor will it be later.
Json refusal(const std::string& reason, bool final = false) {
  Json answer{{"type", "REJECT"}, {"event", nullptr}, {"reason", reason}};
  if (final) answer["final"] = true;
  return answer;
}

std::uint64_t content_sum(const auto& event) {
  core::Hasher hasher;
  hasher.text(event.type), hasher.text(event.payload);
  return hasher.digest().high;
}

void send_answer(ClientConnection& connection, Json answer, const Json& request) {
  answer["request"] = request;
  connection.send(dumped(answer));
}

}  // namespace

bool ClientApi::on_line(std::string_view line, const std::shared_ptr<ClientConnection>& connection) {
  const Json request = parse_received(line);
  if (!request.is_object() || !request.contains("type") || !request["type"].is_string()) return false;
  const auto type = request["type"].get<std::string>();
  if (message_type_named(type)) return false;  // of a member, but invalid
  Json reply;
  try {
    if (request.contains("group") && request["group"] != node_.group())
      throw BadValue("is for another group; this node is of group " + node_.group());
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
  if (type == "STATUS") return node_.status();
  if (type == "CHECK") return node_.on_check(request);
  if (type != "SUBMIT_EVENT" && type != "TAIL" && type != "ADMIT" && type != "REMOVE")
    return error("type " + type + " is unknown; known: STATUS, SUBMIT_EVENT, TAIL, ADMIT, REMOVE, SIGHTING");
  if (const std::string why = node_.unavailable_because(); !why.empty()) {
    Json reply = error(why);
    reply["closed"] = true;
    const Json client = request.value("client", Json()), number = request.value("number", Json());
    if (client.is_string() && number.is_number_unsigned()) on_refused(connection, client, number);
    return reply;
  }
  if (type == "SUBMIT_EVENT") return submit(request, connection);
  if (type == "TAIL") return node_.events_from(request.contains("from") ? number_at(request, "from") : 0);
  if (type == "REMOVE") return node_.remove(text_at(request, "node"));
  const std::string why = node_.admit(peer_in(field_at(request, "node")));
  return why.empty() ? Json{{"type", "ADMITTING"}} : error(why);
}

ClientApi::Request ClientApi::read(const Json& request) const {
  const JsonReader reader(node_.config());
  const Json& event = field_at(request, "event");
  Request read{.event = {{}, "message", ""}, .request = request.value("request", Json())};
  if (request.contains("client") || request.contains("number")) {
    read.event.client = name_at(request, "client");
    read.event.client_number = number_at(request, "number");
  }
  reader.get(event, "payload", read.event.payload);
  if (read.event.payload.size() > kMaxPayload)
    throw BadValue("has a `payload` of more than " + std::to_string(kMaxPayload) + " bytes");
  if (event.contains("type")) read.event.type = text_at(event, "type");
  if (read.event.type == kMemberAdmitted)
    throw BadValue("has the `type` " + read.event.type + ", which is the group's own");
  if (event.contains("depends_on"))
    for (const Json& one : list_at(event, "depends_on", kMaxCauses))
      reader.get(one, read.event.depends_on.emplace_back());
  read.chain = event.contains("chain") && truth_at(event, "chain");
  return read;
}

Json ClientApi::submit(const Json& request, const std::shared_ptr<ClientConnection>& connection) {
  Request read_request = read(request);
  if (is_of_application(read_request.event.type) && !connection->trusted())
    throw BadValue("has the `type` " + read_request.event.type + ", which only members may submit; use --key");
  if (!held_.contains(connection))
    if (std::optional<Json> answer = try_submit(read_request, connection)) return *answer;
  if (held_bytes_ > kMaxHeldBytes || (held_.contains(connection) && held_[connection].size() >= kMaxHeld)) {
    on_refused(connection, read_request.event.client, read_request.event.client_number);
    return refusal("overloaded");
  }
  read_request.number = requests_held_++;
  held_bytes_ += read_request.bytes();
  held_[connection].push_back(std::move(read_request));
  node_.start_hold_timer();
  return {};
}

std::optional<Json> ClientApi::try_submit(const Request& request, const std::shared_ptr<ClientConnection>& connection) {
  core::Submission event = request.event;
  if (const auto last = last_.find(connection); request.chain && last != last_.end())
    event.depends_on.push_back(last->second);
  const core::CauseReport causes = node_.check_causes(event.depends_on);
  if (causes.state == core::CauseReport::State::awaited) return std::nullopt;
  if (causes.state == core::CauseReport::State::impossible) return refusal(causes.reason, true);
  const core::EventId id = skips_refused(connection, event) ? core::EventId{} : node_.submit(event);
  if (id.number == 0) {
    on_refused(connection, event.client, event.client_number);
    return refusal(node_.retiring() ? "stopping" : "overloaded");
  }
  if (const auto refused = refused_.find(connection); refused != refused_.end())
    std::erase_if(refused->second, [&](const auto& first) {
      return first.first == event.client && first.second == event.client_number;
    });
  if (!last_.contains(connection)) std::erase_if(last_, [](const auto& one) { return one.first.expired(); });
  last_.insert_or_assign(connection, id);
  waiting_.emplace(id, Waiting{connection, request.request, event.client, event.client_number, content_sum(event)});
  return Json();
}

void ClientApi::on_refused(const std::shared_ptr<ClientConnection>& connection, const std::string& client,
                           std::uint64_t number) {
  if (client.empty() || !wrong_in_name(client).empty()) return;
  std::erase_if(refused_, [](const auto& one) { return one.first.expired() || one.second.empty(); });
  std::uint64_t& lowest = refused_[connection].try_emplace(client, number).first->second;
  lowest = std::min(lowest, number);
  if (refused_[connection].size() > kMaxClientNames) connection->close_when_sent();
}

bool ClientApi::skips_refused(const Connection& connection, const core::Submission& event) const {
  const auto refused = refused_.find(connection);
  if (event.client.empty() || refused == refused_.end()) return false;
  const auto first = refused->second.find(event.client);
  return first != refused->second.end() && event.client_number > first->second;
}

void ClientApi::drop_first(std::deque<Request>& held) {
  held_bytes_ -= held.front().bytes();
  held.pop_front();
}

void ClientApi::submit_held() {
  for (auto& [client, queue] : held_) {
    const auto connection = client.lock();
    while (connection == nullptr && !queue.empty()) drop_first(queue);
    while (!queue.empty()) {
      std::optional<Json> answer = try_submit(queue.front(), connection);
      if (!answer) break;
      if (!answer->is_null()) send_answer(*connection, std::move(*answer), queue.front().request);
      drop_first(queue);
    }
  }
  std::erase_if(held_, [](const auto& one) { return one.second.empty(); });
}

// All events wait for the same time, so the timers are due in the order of the events.
void ClientApi::on_hold_timer() {
  const std::uint64_t number = hold_timers_++;
  for (auto& [client, queue] : held_) {
    if (queue.front().number != number) continue;
    if (const auto connection = client.lock())
      send_answer(*connection, refusal("its causes did not come within hold_timeout", true), queue.front().request);
    drop_first(queue);
    if (queue.empty()) held_.erase(client);
    return submit_held();
  }
}

void ClientApi::on_record(const core::Record& record) {
  // A node whose disk has gone back unnoticed gives its events numbers that others have had.
  if (const auto own = record.kind == core::Kind::deliver ? waiting_.find(record.id) : waiting_.end();
      own != waiting_.end() && own->second.content != content_sum(*record.event)) {
    own->second.client.clear();
    answer_waiting(record.id, "REJECT",
                   {{"reason", "another event has its id: this node's folder has gone back in time"}});
  }
  if (record.kind == core::Kind::ack) answer_waiting(record.id, "ACK", {{"seq", record.seq}});
  if (record.kind == core::Kind::reject) answer_waiting(record.id, "REJECT", {{"reason", record.more->text}});
  if (record.kind != core::Kind::snapshot) return;
  for (const auto& [id, waiting] : waiting_)
    if (node_.decided(id)) covered_.push_back(id);
}

void ClientApi::acknowledge_covered() {
  for (const core::EventId id : std::exchange(covered_, {})) answer_waiting(id, "ACK", {{"seq", nullptr}});
}

// Does nothing if no client waits for the event, or its connection is closed.
void ClientApi::answer_waiting(core::EventId id, const char* type, const Json& outcome) {
  const auto found = waiting_.find(id);
  if (found == waiting_.end()) return;
  const Waiting waiting = std::move(found->second);
  waiting_.erase(found);
  const auto connection = waiting.connection.lock();
  if (connection == nullptr) return;
  const core::ClientTable::Result* first =
      waiting.client.empty() ? nullptr : node_.result_of(waiting.client, waiting.client_number);
  if (first != nullptr && first->event != id && first->reason.empty()) {
    const core::Event* const ordered = node_.event_at(first->seq);
    const std::string used = "number " + std::to_string(waiting.client_number) + " of client " + waiting.client +
                             " was used for event " + std::to_string(first->seq);
    if (ordered == nullptr) {
      Json unknown = error(used + ", which this node does not have to compare; ask another");
      unknown["closed"] = true;
      return send_answer(*connection, std::move(unknown), waiting.request);
    }
    if (content_sum(*ordered) != waiting.content)
      return send_answer(*connection, refusal(used + ", which is another one; use a new name of a client", true),
                         waiting.request);
  }
  if (first != nullptr) id = first->event;
  Json reply{{"type", type}, {"request", waiting.request}, {"event", core::name_of(node_.config(), id)}};
  if (first == nullptr)
    reply.update(outcome);
  else if (first->reason.empty())
    reply["type"] = "ACK", reply["seq"] = first->seq;
  else
    reply["type"] = "REJECT", reply["reason"] = first->reason;
  connection->send(dumped(reply));
}

}  // namespace net
