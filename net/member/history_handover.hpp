// Keeps a running member in the group while it alone has events that another one has yet to copy. It asks all members
// for their status, which also names those that they are about to remove: so two removals do not rely on each other.
#pragma once

#include <functional>
#include <map>

#include "net/member/held_events.hpp"
#include "net/member/node_runtime.hpp"

namespace tools {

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

  // Returns what the member waited for at the last look, and looks again; ask until that is empty. Only then `let_go`
  // is called, at once or after that look, unless it finds something to wait for.
  std::string request(core::Member leaver, std::function<void()> let_go);
  // The members that this node is about to remove, itself included, by the names of their places.
  [[nodiscard]] net::Json leavers() const;

 private:
  struct Request {
    core::Instant asked{};
    std::string waits_for{};
    std::function<void()> let_go{};
    std::map<core::Member, net::Json> statuses{};  // of the present look; null: no answer
    std::size_t unanswered = 0;
  };

  void look(core::Member leaver);
  void conclude(core::Member leaver);
  [[nodiscard]] std::string obstacle_to(core::Member leaver, const std::map<core::Member, net::Json>& statuses) const;

  boost::asio::io_context& io_;
  const NodeRuntime& runtime_;
  const net::Membership& membership_;
  net::Credentials* credentials_;
  std::function<net::Json()> own_status_;
  std::map<core::Member, Request> requests_;
  net::LifetimeToken lifetime_;
};

}  // namespace tools
