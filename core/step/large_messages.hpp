// Large messages travel in fragments, two at a time: the next one leaves when one of them is acknowledged. So
// heartbeats and all other messages pass between them, a node that takes a long time to receive an event is not taken
// for dead, and the sender knows what has arrived: it repeats lost fragments, never a whole message that is only late.
// With two under way, the answer to the second shows at once that the first was lost.
//
// Only messages with entries or events can be large, and only because of one large event: see core::is_large.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "core/base/backoff.hpp"
#include "core/detect/failure_detector.hpp"
#include "core/message/message.hpp"
#include "core/step/effects.hpp"

namespace core {

struct Context;

class LargeMessages {
 public:
  static constexpr std::size_t kLeast = 8 << 10;  // bytes under way at a time; also at first

  [[nodiscard]] static bool is_large(const Body& body);

  // An encoded message, which several receivers can share.
  using Encoded = std::shared_ptr<const std::string>;
  [[nodiscard]] static Encoded encode(const Message& message);

  void send(const Context& c, Member to, Encoded message, After after = After::writes);
  void on_ack(const Context& c, Member from, const FragmentAck& m);
  // The whole message, when this was its last fragment.
  std::optional<Message> on_fragment(const Context& c, Member from, const Fragment& m);
  // Repeats what seems to be lost, and forgets messages to peers that are gone. To be called with each heartbeat.
  void on_heartbeat(const Context& c, const FailureDetector& links);

  // What is under way, or waits, belongs to an epoch that is over: its receivers would ignore it.
  void forget_unsent();

  [[nodiscard]] bool is_sending(Member to) const;
  // A message to the peer is under way, or arrived so short a time ago that no answer to it can be expected yet.
  [[nodiscard]] bool awaits_answer(Member to, Instant now) const;
  // The peer asked before it had received all of the last large message: the answer is on its way.
  [[nodiscard]] bool answer_is_under_way(Member to, Instant received_until) const;

  static void fields(auto& m, auto&& visit) { visit("to", m.to_), visit("from", m.from_); }

 private:
  struct Queued {
    Encoded message;
    After after{};  // what its fragments wait for
  };
  struct Outgoing {
    std::deque<Queued> messages;
    std::uint64_t number = 0;  // of the first of them
    std::uint64_t offset = 0;  // so many bytes of the first have arrived
    std::uint64_t next = 0;    // the next fragment begins here
    std::uint64_t window =
        kLeast;              // so many bytes are under way: they occupy the link for about a quarter of an interval
    bool gone_back = false;  // since something has arrived: sent again what has not
    Instant begun, sent, arrived;  // the first message; its last fragment; the message before it
    Duration took;                 // that one, from its first fragment to its last acknowledgement
    std::uint64_t timed = 0;       // a fragment that ends here is being timed; 0: none
    Instant timed_from;
    Duration round_trip;  // of a fragment that found the link free
    Backoff repeat;       // of what is under way
    static void fields(auto& m, auto&& visit) {
      visit("number", m.number), visit("offset", m.offset), visit("next", m.next), visit("window", m.window);
      visit("gone_back", m.gone_back), visit("begun", m.begun), visit("sent", m.sent), visit("arrived", m.arrived);
      visit("took", m.took), visit("timed", m.timed), visit("timed_from", m.timed_from);
      visit("round_trip", m.round_trip), visit("repeat", m.repeat);
    }
  };
  struct Incoming {
    std::uint64_t number = 0;
    std::string bytes;      // so far
    bool complete = false;  // and handled; `bytes` is empty again
    static void fields(auto& m, auto&& visit) {
      visit("number", m.number), visit("bytes", m.bytes), visit("complete", m.complete);
    }
  };

  static void begin(const Context& c, Member to, Outgoing& outgoing);
  static void go_back(const Context& c, Member to, Outgoing& outgoing);
  static void fill_window(const Context& c, Member to, Outgoing& outgoing);
  static void on_timed(const Context& c, Outgoing& outgoing);

  std::map<Member, Outgoing> to_;
  std::map<Member, Incoming> from_;
};

}  // namespace core
