// The API for clients at a node's TCP port: JSON objects, one a line. tools/docs/client-api.md describes it. Members
// also use it among themselves, and have to show the group's key for that (ClientConnection::trusted()):
//   {"type":"ADMIT","node":{...}}    answer: {"type":"ADMITTING"}. The node is proposed as a member
//   {"type":"SIGHTING",...}          answer: {"type":"SIGHTINGS","heard":[...]}
//   {"type":"TAIL","raw":true,...}   answer, if there are events: see net/wire/raw_entries.hpp
//   {"type":"CHECK",...}             see net/discovery/peer_check.hpp
#pragma once

#include <deque>
#include <map>
#include <optional>

#include "core/client/answers.hpp"
#include "core/client/refusals.hpp"
#include "core/json/json.hpp"
#include "core/node/causes.hpp"
#include "core/node/node.hpp"
#include "net/api/event_request.hpp"
#include "net/api/event_results.hpp"
#include "net/discovery/peer.hpp"
#include "net/port/line_handler.hpp"
#include "net/wire/limits.hpp"

namespace net {

// Whether a node takes an event; if not, why.
struct Acceptance {
  enum class When : std::uint8_t { now, not_yet, never } when = When::now;
  std::string reason{};
};

struct BackupPiece {
  std::string bytes;
  bool is_last = false;
};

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
  [[nodiscard]] virtual Acceptance acceptance_of(const core::Submission& /*event*/) const { return {}; }
  virtual core::EventId submit(core::Submission event) = 0;
  [[nodiscard]] virtual bool has_store() const = 0;  // of keys and values
  // As of the last event that the node has delivered.
  [[nodiscard]] virtual const core::ClientTable& clients() const = 0;
  // False after a start, and during the transfer of a snapshot.
  [[nodiscard]] virtual bool has_caught_up() const = 0;
  // acceptance_of() the event depends on how full the key-value store is.
  [[nodiscard]] virtual bool counts_against_quota(const core::Submission& event) const = 0;
  // Whether an event with these causes could be submitted now.
  [[nodiscard]] virtual core::CauseReport check_causes(const std::vector<core::EventId>& causes) const = 0;
  // Has ClientApi::on_hold_timer() called after hold_timeout.
  virtual void start_hold_timer() = 0;
  [[nodiscard]] virtual bool retiring() const = 0;
  // Empty, or why it takes no events though it serves readers: see core/node/divergence.hpp.
  [[nodiscard]] virtual std::string divergence() const { return ""; }
  // The answer to TAIL; 0: without `from`.
  [[nodiscard]] virtual Json events_from(core::Seq from) const = 0;
  // The entries for a member that copies the history. If there are none, it gets the answer of events_from().
  [[nodiscard]] virtual std::vector<core::Entry> entries_from(core::Seq /*from*/) const { return {}; }
  // A delivered event; null: this node does not have it.
  [[nodiscard]] virtual const core::Event* event_at(core::Seq seq) const = 0;
  // The group has ordered this event, which was submitted here.
  [[nodiscard]] virtual bool ordered(core::EventId own) const = 0;
  // The answer to BACKUP. Throws BadValue.
  virtual BackupPiece backup(std::uint64_t piece, const std::shared_ptr<ClientConnection>& client) = 0;
  // Proposes a new member. Returns why that is impossible; empty: it is proposed.
  virtual std::string admit(const Peer& newcomer) = 0;
  // Asks the group to remove a member, dead or not. Returns the answer; throws BadValue if it cannot be removed, or if
  // the name or id is not that of one member. `keep_history`: wait for the events of a dead one, too.
  virtual Json remove(const std::string& name, bool keep_history) = 0;

 protected:
  ~NodeApi() = default;
};

class ClientApi final : public LineHandler {
 public:
  // REQUIRES: the node outlives the API.
  explicit ClientApi(NodeApi& node) : node_{node} {}

  bool on_line(std::string_view line, const std::shared_ptr<ClientConnection>& connection) override;
  // The same, but only for what read_plain_request() reads. No other protocol has such lines.
  bool on_plain_line(std::string_view line, const std::shared_ptr<ClientConnection>& connection);
  // To be called with each record of the node: a client may wait for it.
  void on_record(const core::Record& record);
  void acknowledge_covered();  // see core::WaitingEvents
  [[nodiscard]] std::size_t waiting() const { return waiting_.size(); }
  // Events wait for causes that may still come, or until the node has caught up.
  [[nodiscard]] bool holds_events() const { return !held_.empty(); }
  void submit_held();  // to be called when either may have happened
  // The oldest held event has waited for hold_timeout.
  void on_hold_timer();

 private:
  Json answer(const std::string& type, const Json& request, const std::shared_ptr<ClientConnection>& connection);
  [[nodiscard]] Json status(const std::string& client) const;  // empty: it asks about no client
  Json tail(const Json& request, ClientConnection& connection) const;
  // An event that waits for its causes, or for the node to catch up.
  struct Held {
    EventRequest request;
    std::shared_ptr<ClientConnection> connection;
    std::uint64_t number = 0;  // among all events that were held
    std::size_t bytes = 0;
  };
  struct Asker {
    std::shared_ptr<ClientConnection> connection;
    std::string id;
    std::optional<core::KeyValueOperation::Kind> operation;
  };
  // The last event of a connection.
  struct Last {
    core::EventId id;
    std::string client;  // empty: it is no repetition
    std::uint64_t number = 0;
  };
  using Waiting = core::WaitingEvents<Asker>::Waiting;
  using Connection = std::weak_ptr<ClientConnection>;

  void drop_first(std::deque<Held>& held);
  void submit_from(std::deque<Held>& queue);
  [[nodiscard]] bool awaits_catching_up(const core::Submission& event) const;
  // Submits it, holds it, or refuses it. Returns the answer; null if that comes later.
  Json submit(EventRequest& request, const std::shared_ptr<ClientConnection>& connection);
  // The same, but in place of holding it returns nothing. `overdue`: it has been held for hold_timeout.
  std::optional<Json> try_submit(EventRequest& request, const std::shared_ptr<ClientConnection>& connection,
                                 bool overdue = false);
  // What an event with `chain` depends on; null: nothing.
  [[nodiscard]] core::EventId link_to(const Last& last) const;
  // The answer to an event that is not submitted; null: it is.
  Json objection_to(const EventRequest& request, const std::shared_ptr<ClientConnection>& connection);
  // The answer to an event that only an operator or another client can make acceptable.
  Json refuse_finally(const EventRequest& request, const std::shared_ptr<ClientConnection>& connection,
                      const std::string& reason);
  // For core::WaitingEvents.
  friend core::WaitingEvents<Asker>;
  [[nodiscard]] const core::ClientTable& clients() const { return node_.clients(); }
  [[nodiscard]] bool ordered(core::EventId own) const { return node_.ordered(own); }
  void tell(const Waiting& waiting, const core::ClientAnswer& answer);
  void acknowledge(const Asker& asker, const core::ClientAnswer& answer) const;
  // The answer if the first copy is another event, or cannot be compared; else null.
  [[nodiscard]] Json objection_to_repetition(const core::AskedEvent& asked, core::Seq first) const;
  // A numbered event was not accepted, but may be later.
  void on_refused(const std::shared_ptr<ClientConnection>& connection, const std::string& client, std::uint64_t number,
                  bool final = false);
  // It was accepted, or its client skips it: later ones need not wait for it.
  void on_settled(const std::shared_ptr<ClientConnection>& connection, const std::string& client, std::uint64_t number);

  NodeApi& node_;
  EventResults results_;
  core::WaitingEvents<Asker> waiting_;
  std::map<Connection, Last, std::owner_less<>> last_;
  std::map<Connection, std::deque<Held>, std::owner_less<>> held_;  // no empty queues
  std::map<Connection, core::Refusals, std::owner_less<>> refused_;
  std::size_t held_bytes_ = 0;
  std::uint64_t requests_held_ = 0, hold_timers_ = 0;  // so far
};

}  // namespace net
