// Keeps a running member in the group while it alone has events that another one has yet to copy. It asks all members
// for their status, which also names those that they are about to remove: so two removals do not rely on each other.
#pragma once

#include <functional>
#include <map>

#include "net/member/held_events.hpp"
#include "net/member/node_runtime.hpp"

namespace tools {

// Texts for people; empty: there is no such thing.
struct HandoverVerdict {
  std::string waits_for{};
  bool holds_history = false;  // it is known, and not only possible, that the leaver alone has events
  std::string loses{};         // what goes with the leaver, and cannot be awaited
};

class HistoryHandover {
 public:
  // REQUIRES: all outlive this.
  HistoryHandover(boost::asio::io_context& io, const NodeRuntime& runtime, const net::Membership& membership,
                  net::Credentials* credentials, std::function<net::Json()> own_status)
      : io_{io},
        runtime_{runtime},
        membership_{membership},
        credentials_{credentials},
        own_status_{std::move(own_status)} {}

  // A look is one round of STATUS requests to all members. This returns the verdict of the last look and starts the
  // next, so call it until the member has gone. `let_go` is called if the new look finds nothing to wait for, and no
  // loss that the caller does not know of. `keep_history`: also wait for a dead leaver.
  HandoverVerdict request(core::Member leaver, bool keep_history, std::function<void()> let_go);
  // The members that this node is about to remove, itself included, by the names of their places.
  [[nodiscard]] net::Json leavers() const;

 private:
  struct Request {
    core::Instant asked{};
    bool keep_history = false;
    HandoverVerdict verdict{};
    std::function<void()> let_go{};
    std::map<core::Member, net::Json> statuses{};  // of the present look; null: no answer
    std::size_t unanswered = 0;
  };

  void look(core::Member leaver);
  void conclude(core::Member leaver);
  [[nodiscard]] HandoverVerdict judge(core::Member leaver, const Request& request) const;

  boost::asio::io_context& io_;
  const NodeRuntime& runtime_;
  const net::Membership& membership_;
  net::Credentials* credentials_;
  std::function<net::Json()> own_status_;
  std::map<core::Member, Request> requests_;
  net::LifetimeToken lifetime_;
};

}  // namespace tools
