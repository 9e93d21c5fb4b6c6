// The HTTP server of a node (`node --http`): a live page, the events that it shows (/events), the status of the group
// (/status.json), delivered events (/tail), metrics for Prometheus (/metrics), and /health for load balancers.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <deque>
#include <optional>
#include <string_view>

#include "net/api/client_api.hpp"
#include "net/http/server.hpp"
#include "net/member/node_runtime.hpp"
#include "net/status/event_stream.hpp"
#include "net/status/node_metrics.hpp"
#include "net/status/peer_poller.hpp"
#include "net/status/replay_watch.hpp"

namespace tools {

class StatusServer {
 public:
  // Starts to serve. `page`: in HTML. `names`: see net::HttpSite. Throws boost::system::system_error if it cannot
  // listen. REQUIRES: node and page outlive the server.
  StatusServer(boost::asio::io_context& io, const boost::asio::ip::tcp::endpoint& at, const net::NodeApi& node,
               std::string_view page, const std::vector<std::string>& names, net::Credentials* credentials,
               net::HttpActions actions = {});
  StatusServer(const StatusServer&) = delete;
  StatusServer& operator=(const StatusServer&) = delete;

  [[nodiscard]] boost::asio::ip::tcp::endpoint at() const { return server_.at(); }
  // The node is a member from now on. REQUIRES: both outlive the server.
  void begin(const NodeRuntime& runtime, const net::Membership& membership);
  // A record of the node. REQUIRES: begin() was called.
  void on(const core::Record& fact);

 private:
  struct Sample {
    core::Instant at;
    core::Seq commit = 0, delivered = 0;
  };

  [[nodiscard]] net::HttpSite site(std::string_view page, const std::vector<std::string>& names,
                                   net::HttpActions actions);
  [[nodiscard]] net::Json status() const;
  [[nodiscard]] net::Json members(const net::Json& self, core::Instant now) const;
  [[nodiscard]] net::Json condition(const net::Json& self, core::Instant now) const;
  [[nodiscard]] net::Json rates() const;
  [[nodiscard]] net::HttpAnswer health() const;
  [[nodiscard]] std::string status_event() const;
  [[nodiscard]] core::Instant uptime() const;
  void on_timer();
  void sample(core::Instant now);
  void send_events(core::Instant now);

  const net::NodeApi& node_;
  const net::Credentials* credentials_;  // null: everybody is served
  std::string token_;                    // with which the present connections were admitted
  const core::Instant started_;
  const NodeRuntime* runtime_ = nullptr;
  const net::Membership* membership_ = nullptr;
  EventStream stream_;
  RecordCounts counts_;
  std::optional<ReplayWatch> replay_;  // from begin() on
  std::deque<Sample> samples_;  // of the last second, without a replay
  bool changed_ = false;        // since the status was sent
  core::Instant status_sent_{}, polled_{};
  boost::asio::steady_timer timer_;
  PeerPoller poller_;
  net::HttpServer server_;
};

}  // namespace tools
