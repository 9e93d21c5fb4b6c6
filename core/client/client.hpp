// A client of the group, as a value: it decides which node to use, when to leave it, and what to submit again. It uses
// one node at a time. When that fails, it submits the unanswered requests at the next one; the group knows them by
// their numbers, and orders none of them twice. It reads no clock, does no I/O, and knows neither addresses nor JSON.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "core/base/time.hpp"
#include "core/client/reply.hpp"
#include "core/event/submission.hpp"

namespace core {

class Client {
 public:
  struct Options {
    Duration timeout = Duration::s(30);        // a node that owes an answer for so long counts as dead
    Duration give_up_after = Duration::s(15);  // without a node that takes requests
    bool is_new = true;                        // no earlier client had its name, so it can send `since`
    bool outlasts_outages = true;              // a node that answers puts off `give_up_after`, even if it cannot serve
  };
  struct Request {
    Submission event;
    bool was_submitted = false;  // it may be ordered, by way of an earlier connection
    Instant sent{};              // for the last time

    [[nodiscard]] std::uint64_t number() const { return event.client_number; }
  };
  // What the caller has to do, before it calls next() again.
  struct Step {
    enum class Kind : std::uint8_t {
      wait,        // for an input, at most until `until`
      connect,     // to the next node, and ask for its status; then on_connected(), if that succeeds by `until`
      send,        // pending().back()
      ask_status,  // the answer goes to on_status()
      close,       // this and the next three: close the connection; then on_closed()
      leave_stranger,
      leave_silent,
      leave_troubled,
      give_up,
    } kind = Kind::wait;
    Instant until{};
  };

  Client(Instant now, const Options& options) : options_{options}, last_success_{now} {}

  // REQUIRES: has_room(), and the event has a higher `client_number` than all before.
  void add(Submission&& event);
  // `nodes`: how many the caller knows.
  Step next(Instant now, std::size_t nodes);

  void on_connected() { session_.is_open = true; }
  void on_closed();
  void on_status(Instant now, const NodeReport& report, std::size_t nodes);
  // Returns the request if this is its outcome; else it is submitted again. `seq`: 0 if it is not known to be ordered.
  // REQUIRES: awaits(number).
  std::optional<Request> on_reply(Instant now, std::uint64_t number, Reply reply, Seq seq);
  // Also for a caller that was blocked after an outcome: that time is no silence of the node.
  void on_success(Instant now);
  // The node is of no use. It is left when it has answered what it has.
  void avoid_node() { session_.is_node = session_.closing = true; }
  void stop_sending() { stopped_ = true; }

  [[nodiscard]] bool has_room() const;
  [[nodiscard]] bool is_idle() const { return pending_.empty() && queued_.empty(); }
  // A new request would be sent at once.
  [[nodiscard]] bool is_ready() const { return takes_requests() && queued_.empty(); }
  [[nodiscard]] bool awaits(std::uint64_t number) const;
  // No other copy of it can be ordered.
  [[nodiscard]] bool is_only_copy(const Request& request) const { return options_.is_new && !request.was_submitted; }
  [[nodiscard]] bool is_connected() const { return session_.is_open; }
  [[nodiscard]] bool is_at_node() const { return session_.is_node; }
  [[nodiscard]] bool is_closing() const { return session_.closing; }
  [[nodiscard]] Trouble trouble() const { return session_.trouble; }
  [[nodiscard]] Instant last_success() const { return last_success_; }
  [[nodiscard]] const std::deque<Request>& queued() const { return queued_; }
  [[nodiscard]] const std::deque<Request>& pending() const { return pending_; }

 private:
  // The connection to the present node.
  struct Session {
    Instant last_answer{};                 // to a request; or since requests are pending
    Instant asked{};                       // for its status
    std::optional<Instant> owes_status{};  // since it was asked for it, or has last answered anything
    std::optional<Instant> troubled_since{};
    bool hears_quorum = true;
    bool has_served = false;  // by its status
    bool is_open = false;
    bool is_node = false;  // it has told its status
    bool closing = false;  // it gets no more requests
    Trouble trouble = Trouble::none;
  };

  [[nodiscard]] bool takes_requests() const;
  [[nodiscard]] bool must_drain(Instant now) const;
  Step look(Instant now, std::size_t nodes);
  Step watch_node(Instant now, std::size_t nodes);
  Step watch_status(Instant now);
  [[nodiscard]] Duration status_timeout(std::size_t nodes) const;
  [[nodiscard]] bool awaits_election() const;
  [[nodiscard]] bool has_lasting_trouble() const;
  void send(Instant now);
  bool looks_for_serving_node(Instant now, std::size_t nodes);

  Options options_;
  Session session_;
  std::deque<Request> queued_;               // not submitted at the present node; by number
  std::deque<Request> pending_;              // submitted there, but not answered; likewise
  std::size_t bytes_ = 0;                    // of the payloads of both
  std::size_t timeouts_ = 0;                 // of how many nodes in a row
  std::size_t strangers_ = 0;                // likewise: they have not told their status in time
  std::size_t desertions_ = 0;               // of nodes with pending requests, since the last outcome
  Duration round_trip_;                      // with connecting, to the last node that has answered
  std::optional<Duration> quickest_answer_;  // from a request to its outcome
  Instant last_success_, next_connect_;
  Instant pending_since_;                // without a break
  std::optional<Instant> search_began_;  // for a node that serves
  Seq position_ = 0;                     // the group has delivered at least this far
  bool stopped_ = false;
};

}  // namespace core
