// Connects a gateway to a live node: gives it the node's records and runs its timer on an io_context.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <optional>

#include "net/city/gateway.hpp"
#include "net/port/lifetime_token.hpp"
#include "net/runtime/engine.hpp"

namespace net {

class GatewayHost final : private GatewayNode {
 public:
  // Where clients reach this member; nothing: its address is not known.
  using ServerOf = std::function<std::optional<Server>(core::Member)>;

  // `log` gets what is wrong with lines of clients. REQUIRES: engine and config outlive the host; the address of `self`
  // is known.
  GatewayHost(asio::io_context& io, Engine& engine, const core::Config& config, core::Member self, ServerOf server_of,
              Gateway::Log log);

  // False: the line is not from a client of the dispatch system, or the group has no dispatch.
  bool on_line(std::string_view line, const std::shared_ptr<ClientConnection>& connection);
  void on_record(const core::Record& record);
  // Disconnects all clients for good; they look for another server.
  void close();

  [[nodiscard]] std::size_t clients() const { return gateway_.clients(); }
  [[nodiscard]] ServerDirectory& directory() { return gateway_.directory(); }

 private:
  // What the gateway asks of its node.
  [[nodiscard]] const core::Dispatch* dispatch() const override;
  [[nodiscard]] core::Member self() const override { return self_; }
  core::EventId submit(const core::Submission& event) override { return engine_.step(event); }
  [[nodiscard]] bool decided(core::EventId own) const override;
  [[nodiscard]] bool rejected(core::EventId own) const override {
    return engine_.node().parts().log.clients().rejected(own);
  }
  [[nodiscard]] core::Duration give_back() const override {
    return config_.apps.of<core::CityPlan>().dispatch.patience();
  }
  [[nodiscard]] std::vector<Server> servers() const override;
  [[nodiscard]] core::Member leader() const override { return engine_.node().leader(); }

  [[nodiscard]] bool serves() const { return !closed_ && config_.apps.of<core::CityPlan>().dispatch.on; }
  void schedule();
  void on_timer();

  asio::io_context& io_;
  Engine& engine_;
  const core::Config& config_;
  core::Member self_;
  ServerOf server_of_;
  Gateway gateway_;
  asio::steady_timer timer_;
  bool scheduled_ = false, closed_ = false;
  LifetimeToken lifetime_;
};

}  // namespace net
