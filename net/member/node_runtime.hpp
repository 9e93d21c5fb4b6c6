// What a node has while it is a member of its group: its state, its sockets, and the engine between them.
#pragma once

#include <map>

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
  // Takes the addresses and names. A member that has lost its place is heard no more.
  void update_members(const net::Membership& membership);

  // It has no vote, does not run and is not awaited, as far as this node knows; or the place was never used.
  [[nodiscard]] bool is_former(core::Member member) const;
  // It is heard, or has been silent for so short a time that it may be starting.
  [[nodiscard]] bool may_run(core::Member peer) const;
  // The members that are not former ones, in turn.
  [[nodiscard]] core::Member next_member(core::Member before) const;
  // What differs in the settings of a peer that runs; empty: nothing.
  [[nodiscard]] std::string other_settings(core::Member peer) const;

  const core::Config config;
  const core::Member self;
  core::Config named = config;  // for people: with the members' own names. Ids of events keep those of the places
  std::vector<net::Tenure> tenures = std::vector<net::Tenure>(config.size());
  std::map<core::Member, core::Instant> awaited;  // newcomers that have had no vote yet, and until when
  RecoveredState recovered;
  std::unique_ptr<net::HistoryFirst> store;  // null: the group is volatile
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
