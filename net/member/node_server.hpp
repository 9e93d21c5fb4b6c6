// The process of a node: it becomes a member of its group, answers clients, and hands over its leadership before it
// stops. One thread.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <memory>
#include <optional>

#include "net/api/client_api.hpp"
#include "net/city/client_services.hpp"
#include "net/member/early_listener.hpp"
#include "net/member/history_copier.hpp"
#include "net/member/key_file.hpp"
#include "net/member/membership_manager.hpp"
#include "net/member/node_runtime.hpp"
#include "net/member/peer_checks.hpp"
#include "net/member/progress_watch.hpp"
#include "net/status/status_server.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/node/line_printer.hpp"

namespace tools {

class NodeServer final : public net::NodeApi, public core::RecordSink {
 public:
  // Listens at the ports in `options`. Throws BadInput if it cannot. REQUIRES: all outlive the server.
  NodeServer(boost::asio::io_context& io, const NodeOptions& options, DataDirectory& data, Log log);
  NodeServer(const NodeServer&) = delete;
  NodeServer& operator=(const NodeServer&) = delete;

  // Runs until a signal stops the node (held, or interrupted by Ctrl-C), or it cannot go on (failed).
  ExitCode run();

 private:
  // What a member does beside the protocol.
  struct Services {
    ClientServices clients;
    PeerChecks checks;
    HistoryCopier history;
    ProgressWatch progress;
  };

  [[nodiscard]] const std::string& group() const override { return data_.file.group; }
  [[nodiscard]] net::Json status() const override;
  std::string on_announcement(const net::Json& announcement) override { return membership_.on_request(announcement); }
  [[nodiscard]] std::string unavailable_because() const override;
  net::Json on_check(const net::Json& check) override { return services_ ? services_->checks.answer(check) : status(); }
  [[nodiscard]] const core::Config& config() const override { return runtime_->config; }
  core::EventId submit(const core::Submission& event) override { return runtime_->engine.step(event); }
  [[nodiscard]] core::CauseReport check_causes(const std::vector<core::EventId>& causes) const override {
    return core::check_causes(runtime_->engine.node().parts(), runtime_->config, runtime_->self, causes);
  }
  [[nodiscard]] const core::ClientTable::Result* result_of(const std::string& client,
                                                           std::uint64_t number) const override {
    return runtime_->engine.node().parts().log.clients().result_of(client, number);
  }
  void start_hold_timer() override;
  [[nodiscard]] net::Json events_from(core::Seq from) const override;
  [[nodiscard]] const core::Event* event_at(core::Seq seq) const override { return runtime_->delivered.at(seq); }
  [[nodiscard]] bool retiring() const override { return retiring_; }
  [[nodiscard]] bool decided(core::EventId own) const override;
  std::string admit(const net::Peer& newcomer) override;
  net::Json remove(const std::string& name) override;

  void on(const core::Record& record) override;
  void on_delivery(const core::Record& delivery);
  void on_membership_change(core::Member place);
  void on_signal(int signal);

  void open_status_server(const HttpOptions& http);
  void start_member(core::Member self);
  void wait_for_signal();
  void stop_when_handed_over(int checks);

  boost::asio::io_context& io_;
  const NodeOptions& options_;
  DataDirectory& data_;
  const Log log_;
  ThrottledLog throttled_log_;
  const core::Instant started_ = net::machine_time();
  KeyFile key_;
  net::ClientApi api_{*this};
  EarlyListener early_listener_;
  MembershipManager membership_;
  net::Lamps lamps_;
  boost::asio::signal_set signals_;
  boost::asio::steady_timer handover_timer_;
  std::unique_ptr<NodeRuntime> runtime_;       // while the node is a member
  std::unique_ptr<Services> services_;         // while the node is a member
  std::optional<StatusServer> status_server_;  // if the options ask for it
  std::optional<LinePrinter> printer_;         // of events, if the options ask for it
  bool retiring_ = false;
  bool submits_held_ = false;  // as soon as the present batch of records is complete
  ExitCode exit_code_ = ExitCode::held;
};

}  // namespace tools
