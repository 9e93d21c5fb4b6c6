// Serves clients of emergency dispatch at a node of a live run, and passes the node's records on.
#pragma once

#include <optional>

#include "net/city/gateway_host.hpp"
#include "net/mesh/sockets.hpp"

namespace tools {

class ClientGateway final : public net::LineHandler, public core::RecordSink {
 public:
  // `records` gets each record first. REQUIRES: it outlives the gateway.
  explicit ClientGateway(core::RecordSink& records) : records_{records} {}

  // To be called before the node starts. REQUIRES: all outlive the io_context's run.
  void start(boost::asio::io_context& io, net::Engine& engine, const core::Config& config, core::Member self,
             const net::Addresses& addresses) {
    const auto server_of = [&config, &addresses](core::Member member) {
      const auto& at = addresses[member];
      return net::Server{member, net::text_of(config.members[member].id), at.address().to_string(), at.port()};
    };
    host_.emplace(io, engine, config, self, server_of, [](const std::string&) {});
  }

  bool on_line(std::string_view line, const std::shared_ptr<net::ClientConnection>& connection) override {
    return host_ && host_->on_line(line, connection);
  }
  void on(const core::Record& record) override {
    records_.on(record);
    if (host_) host_->on_record(record);
  }

 private:
  core::RecordSink& records_;
  std::optional<net::GatewayHost> host_;
};

}  // namespace tools
