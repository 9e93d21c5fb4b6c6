// The API for clients at a node's TCP port: JSON objects, one a line.
//   {"type":"STATUS"}                              answer: what the node knows about itself and its group
//   {"type":"SUBMIT_EVENT","request":7,"event":{"type":"message","payload":"hello","depends_on":["n1:3"],"chain":true}}
//                                                  answer, once the group has decided:
//     {"type":"ACK","request":7,"event":"n2:9","seq":42}, or
//     {"type":"REJECT","request":7,"event":"n2:9","reason":"..."}
//   {"type":"ADMIT","node":{...}}                  answer: {"type":"ADMITTING"}. The node is proposed as a member
//   {"type":"REMOVE","node":"n4"} (or its id)      answer: {"type":"REMOVED","node":"n4"}: it has no vote any more; or
//     {"type":"REMOVING","node":"n4","leader":"n3"}: the node asks the group for 15 s to take the vote away. Repeat the
//     request to learn the result. `leader` is null if no quorum can be reached
//   {"type":"SIGHTING",...}                        answer: {"type":"SIGHTINGS","heard":[...]}
//   {"type":"CHECK",...}                           between members: see net/discovery/peer_check.hpp
//   {"type":"TAIL","from":42}                      answer, at once: the next delivered events, if there are any:
//     {"type":"EVENTS","events":[{"seq":42,"id":"n2:9","type":"message","payload":"hello"}],"has_leader":true}, or
//     {"type":"GONE","next":20001}: this node does not have event 42 any more. Without `from`: from its oldest on
//     Without events: "end", the last number known to exist; "stalled": events have waited for "patience_ms" here
//   {"type":"AUTH","token":"..."}                  no answer: see net/secure/token.hpp
// ADMIT, REMOVE, CHECK and SIGHTING are only answered to who has shown the group's key (ClientConnection::trusted()).
// `seq` is null if this node has received a snapshot instead of the event; `event` is null if the event was not even
// accepted.
//   With "client":"c1","number":3 the client numbers its events itself, ascending. Then it can submit one again, at any
//   node: the group orders it once, and all answers are those to the first. After an event that was not accepted, this
//   connection accepts no later ones of the client until it is submitted again: it would then count as a repetition.
//   Another type or payload under a used number is rejected. A node that lacks the first event answers "closed".
//   An event whose cause cannot come is refused at once ("final":true). If a cause may still come from another member,
//   the event waits for it, and with it all later events of its connection, but no others.
// Of an event only `payload` is required. `chain` adds a dependency on the previous event of this connection. Any
// number of events may be pending; answers repeat the `request`, which may be any JSON within
// net/wire/limits.hpp. `group` is optional in each line, but must be right. A request that fails is answered
// {"type":"ERROR","reason":"..."}, with "closed":true if another node, or this one later, may accept it.
#pragma once

#include <deque>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>

#include "core/node/causes.hpp"
#include "core/node/node.hpp"
#include "net/discovery/peer.hpp"
#include "net/port/line_handler.hpp"
#include "net/wire/limits.hpp"

namespace net {

// What the API needs from its node.
class NodeApi {
 public:
  [[nodiscard]] virtual const std::string& group() const = 0;
  [[nodiscard]] virtual Json status() const = 0;
  // Answers another node's announcement.
  virtual std::string on_announcement(const Json& announcement) = 0;
  // Answers CHECK; with its status if it is no member. Throws BadValue.
  virtual Json on_check(const Json& check) = 0;
  // Why the node is not a member now; empty: it is one.
  [[nodiscard]] virtual std::string unavailable_because() const = 0;
  // The functions below require that it is a member.
  [[nodiscard]] virtual const core::Config& config() const = 0;
  virtual core::EventId submit(const core::Submission& event) = 0;
  // What became of an event that its client has numbered; null: unknown, or not any more.
  [[nodiscard]] virtual const core::ClientTable::Result* result_of(const std::string& client,
                                                                   std::uint64_t number) const = 0;
  // Whether an event with these causes could be submitted now.
  [[nodiscard]] virtual core::CauseReport check_causes(const std::vector<core::EventId>& causes) const = 0;
  // Has ClientApi::on_hold_timer() called after hold_timeout.
  virtual void start_hold_timer() = 0;
  [[nodiscard]] virtual bool retiring() const = 0;
  // The answer to TAIL; 0: without `from`.
  [[nodiscard]] virtual Json events_from(core::Seq from) const = 0;
  // A delivered event; null: this node does not have it.
  [[nodiscard]] virtual const core::Event* event_at(core::Seq seq) const = 0;
  // The group has decided this event, which was submitted here.
  [[nodiscard]] virtual bool decided(core::EventId own) const = 0;
  // Proposes a new member. Returns why that is impossible; empty: it is proposed.
  virtual std::string admit(const Peer& newcomer) = 0;
  // Asks the group to remove a member, dead or not. Returns the answer; throws BadValue if it cannot be removed, or if
  // the name or id is not that of one member.
  virtual Json remove(const std::string& name) = 0;

 protected:
  ~NodeApi() = default;
};

class ClientApi final : public LineHandler {
 public:
  // REQUIRES: the node outlives the API.
  explicit ClientApi(NodeApi& node) : node_{node} {}

  bool on_line(std::string_view line, const std::shared_ptr<ClientConnection>& connection) override;
  // To be called with each record of the node: a client may wait for it.
  void on_record(const core::Record& record);
  // When a node receives a snapshot, there is no `ack` record for the events that it covers. This acknowledges them. To
  // be called after all records of that snapshot, which include those of rejected events.
  void acknowledge_covered();
  [[nodiscard]] std::size_t waiting() const { return waiting_.size(); }
  // Events wait for causes that may still come. To be called when the node has delivered events.
  [[nodiscard]] bool holds_events() const { return !held_.empty(); }
  void submit_held();
  // The oldest held event has waited for hold_timeout.
  void on_hold_timer();

 private:
  Json answer(const std::string& type, const Json& request, const std::shared_ptr<ClientConnection>& connection);
  // An event that has no number yet.
  struct Request {
    core::Submission event;
    bool chain = false;
    Json request;              // the client's
    std::uint64_t number = 0;  // among all events that were held
    [[nodiscard]] std::size_t bytes() const {
      return kMaxRequestId + event.payload.size() + event.depends_on.size() * sizeof(core::EventId);
    }
  };
  using Connection = std::weak_ptr<ClientConnection>;

  [[nodiscard]] Request read(const Json& request) const;
  void drop_first(std::deque<Request>& held);
  Json submit(const Json& request, const std::shared_ptr<ClientConnection>& connection);
  // Submits it or refuses it. Returns the answer, null if that comes later; nothing: a cause may still come.
  std::optional<Json> try_submit(const Request& request, const std::shared_ptr<ClientConnection>& connection);
  void answer_waiting(core::EventId id, const char* type, const Json& outcome);
  // A numbered event was not accepted, but may be later.
  void on_refused(const std::shared_ptr<ClientConnection>& connection, const std::string& client, std::uint64_t number);
  // An earlier event of this client must come first.
  [[nodiscard]] bool skips_refused(const Connection& connection, const core::Submission& event) const;

  struct Waiting {
    Connection connection;
    Json request;
    std::string client{};  // empty: the event has no number of its client
    std::uint64_t client_number = 0;
    std::uint64_t content = 0;  // checksum of type and payload
  };

  NodeApi& node_;
  std::map<core::EventId, Waiting> waiting_;
  std::vector<core::EventId> covered_;  // by a snapshot just received; rejected ones still get their own record
  std::map<Connection, core::EventId, std::owner_less<>> last_;        // the last event of each connection
  std::map<Connection, std::deque<Request>, std::owner_less<>> held_;  // no empty queues
  // By client: the lowest number of its events that were refused.
  std::map<Connection, std::map<std::string, std::uint64_t>, std::owner_less<>> refused_;
  std::size_t held_bytes_ = 0;
  std::uint64_t requests_held_ = 0, hold_timers_ = 0;  // so far
};

}  // namespace net
