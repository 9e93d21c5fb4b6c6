// What a node has while it is a member of its group: its state, its sockets, and the engine between them.
#pragma once

#include "net/member/data_directory.hpp"
#include "net/member/delivered_events.hpp"
#include "net/member/live_node.hpp"
#include "net/mesh/sockets.hpp"
#include "net/runtime/peer_gate.hpp"

namespace tools {

struct NodeRuntime {
  // `log` gets what is wrong with received messages. Throws net::StoreError, and BadInput if no recording can be made.
  // REQUIRES: the data directory has a founded group; data, records and devices outlive the runtime.
  NodeRuntime(boost::asio::io_context& io, core::Config config, core::Member self, const NodeOptions& options,
              DataDirectory& data, core::RecordSink& records, net::DeviceTransport& devices, Log log,
              net::Credentials* credentials);

  // Listens, connects to the others and starts the node. Throws boost::system::system_error if it cannot listen for
  // datagrams.
  void begin(boost::asio::ip::tcp::acceptor acceptor, std::uint16_t udp_port, net::LineHandler& line_handler,
             const net::Membership& membership);
  void update_addresses(const net::Membership& membership);

  const core::Config config;
  const core::Member self;
  RecoveredState recovered;
  net::Clock clock;
  net::MessageCodec codec;
  net::Sockets sockets;
  net::SeenPeers seen;
  net::PeerGate gate{config, sockets, seen};
  LiveNode live;
  net::Engine& engine = live.engine;
  DeliveredEvents delivered;
};

}  // namespace tools
