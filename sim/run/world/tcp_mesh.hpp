// The connections of `transport: tcp`, which model those of net/mesh. Each member opens one to each other member, and
// only sends on it. The links carry packets, and sim/base/tcp decides when they are sent.
//
// A connection breaks when it gets nothing through for five seconds, or when it is reset because the peer's process is
// gone. Its waiting messages are then lost, and its member is told and connects again. Until that succeeds, the member
// exchanges nothing with this peer, not even datagrams.
#pragma once

#include <deque>
#include <optional>
#include <variant>
#include <vector>

#include "core/message/transport_rules.hpp"
#include "sim/base/tcp/receiver.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/run/record/timeline.hpp"
#include "sim/run/world/slots.hpp"

namespace sim {

// Takes the arrivals that will never happen.
struct LostArrivals {
  virtual ~LostArrivals() = default;
  virtual void on_lost(const Due& arrival) = 0;
};

class TcpMesh {
 public:
  // The founders run, and are connected.
  // REQUIRES: all but the group outlive it.
  TcpMesh(const core::Config& group, Timeline& timeline, Network& network, LostArrivals& lost);

  [[nodiscard]] bool is_open(core::Link link) const { return connections_[index_of(link)].state == State::open; }
  [[nodiscard]] bool runs(Member member) const { return hosts_[member].process != 0; }
  // False: the receiver discards what comes on this link, because its own connection to the sender is broken.
  [[nodiscard]] bool admits(core::Link link) const { return is_open({link.to, link.from}) || !runs(link.to); }
  // To be asked once for each message.
  bool is_datagram(core::Link link, const core::Message& message) { return at(link).rule.is_datagram(message); }
  // The arrival becomes an input when its bytes, and all before them, have reached its node.
  void send(const Due& arrival, std::size_t bytes);

  void on_start(Member member);
  void on_stop(Member member, bool power_off);
  // The kernel of a paused process goes on, but no new connection is made.
  void on_pause(Member member, bool paused);

  void on_sooner(const SoonerArrivals& sooner);  // when the timeline has moved them

  void on_due(const Due& due);  // of the kind `tcp`
  // The next arrival or `link_down` that on_due() has caused.
  std::optional<Due> take_input();

 private:
  enum class State : std::uint8_t { closed, connecting, open };
  struct Host {
    std::uint32_t process = 0;  // unique in the run; 0: none runs
    bool powered = true;
    bool paused = false;
  };
  struct Written {
    std::uint64_t end;  // its place in the stream
    Due arrival;
  };
  struct Connection {
    core::Link link;
    State state = State::closed;
    std::uint32_t number = 0;        // tells it from earlier ones on the link
    std::uint32_t peer_process = 0;  // that accepted it
    int round_trips = 0;             // of the handshake, so far
    bool has_new_bytes = false;
    core::Instant heard{};                           // from the peer's kernel
    core::Instant ask_at{};                          // the next Hello, or keepalive
    core::Instant wake_at = core::Instant::never();  // its timer in the timeline
    core::Instant last_arrival{};                    // of its segments
    core::DatagramRule rule{};
    tcp::Sender sender{};
    tcp::Receiver receiver{};
    std::deque<Written> messages{};
  };

  // One round trip of the handshake.
  struct Hello {
    int round_trip = 0;
    core::Instant sent;
  };
  struct Welcome {
    Hello hello;
    std::uint32_t process = 0;
  };
  struct Reset {};
  // The first two travel along the connection, the others back.
  using Body = std::variant<tcp::Segment, Hello, tcp::Ack, Welcome, Reset>;
  struct Packet {
    core::Link link;  // of the connection
    std::uint32_t connection = 0;
    Body body;
  };

  [[nodiscard]] std::size_t index_of(core::Link link) const { return (link.from * hosts_.size()) + link.to; }
  Connection& at(core::Link link) { return connections_[index_of(link)]; }
  [[nodiscard]] bool has_peer(const Connection& connection) const;

  std::optional<core::Instant> emit(const Connection& connection, core::Link way, const Body& body,
                                    std::size_t bytes = 0);
  void reply(const Connection& connection, const Body& body);
  void send_segments(Connection& connection);
  void on_packet(const Due& due);
  void on(Connection& connection, const tcp::Segment& segment);
  void on(Connection& connection, const tcp::Ack& ack);
  void on(Connection& connection, const Hello& hello);
  void on(Connection& connection, const Welcome& welcome);
  void on(Connection& connection, Reset reset);

  void connect(Connection& connection);
  void say_hello(Connection& connection, Duration patience);
  void open(Connection& connection, std::uint32_t peer_process, Duration round_trip);
  void keep_alive(Connection& connection);
  void break_off(Connection& connection);
  void lose_messages(Connection& connection);

  [[nodiscard]] static core::Instant gives_up_at(const Connection& connection);
  [[nodiscard]] static core::Instant next_timer(const Connection& connection);
  void schedule(Connection& connection);
  void on_timer(Connection& connection);

  Timeline& timeline_;
  Network& network_;
  LostArrivals& lost_;
  std::vector<Host> hosts_;
  std::uint32_t processes_ = 0;
  std::vector<Connection> connections_;
  Slots<Packet> packets_;  // in flight
  std::deque<Due> inputs_;
};

}  // namespace sim
