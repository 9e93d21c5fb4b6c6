// A member of a fixed group whose messages a user's transport carries.
//
// As with sockets, messages pass only between processes that have checked each other's disks (disk_checks.hpp). Here a
// check may be late or come twice, so each has a number. A new process of a peer is believed only by its answer to a
// check that was sent after the last message of its predecessor was taken.
//
// An empty directory may be a lost one. So a member that has never taken part waits until all others have checked it.
#pragma once

#include "net/member/disk_checks.hpp"
#include "net/member/live_node.hpp"
#include "net/member/session.hpp"
#include "net/member/transport_port.hpp"
#include "net/runtime/peer_gate.hpp"

namespace tools {

class TransportSession final : public Session,
                               private net::Transport,
                               private core::RecordSink,
                               private bellwether::Receiver {
 public:
  // The options' settings are sealed and have all members; one of them has the options' name. Throws BadInput and
  // net::StoreError. REQUIRES: the port outlives the session.
  TransportSession(const SessionContext& context, TransportPort& port);
  ~TransportSession() override { port_.detach(); }
  TransportSession(const TransportSession&) = delete;
  TransportSession& operator=(const TransportSession&) = delete;

  void begin() override;
  [[nodiscard]] net::Engine* engine() override { return &live_.engine; }
  [[nodiscard]] const core::Config& config() const override { return config_; }
  [[nodiscard]] core::Member self() const override { return self_; }
  [[nodiscard]] std::string name_of(core::Member member) const override { return config_.members[member].name; }

 private:
  struct Peer {
    std::uint64_t first_valid = 0;  // answers to checks with lower numbers do not count
    std::uint64_t start = 0;        // of the process that has checked this node last
    std::uint64_t answered = 0;     // the start of the process that has answered a check last
  };

  void send(core::Member to, const core::Message& message, std::string_view written) override;
  void flush() override { port_.flush(); }
  void close() override {}
  void on(const core::Record& record) override;
  void on_message(std::string_view bytes) override;
  void on_link_down(std::size_t member) override;

  void on_timer();
  [[nodiscard]] core::Member awaited_peer() const;
  [[nodiscard]] net::PeerCheck check_for(core::Member peer) const;
  void send_check(const char* type, const net::PeerCheck& check, std::uint64_t number);
  void ask(core::Member peer);
  void on_check_line(std::string_view line);
  void on_check(const net::PeerCheck& check, std::uint64_t number);
  void on_checked(const net::PeerCheck& checked, std::uint64_t number);

  SessionContext context_;
  TransportPort& port_;
  ThrottledLog throttled_log_;
  const core::Config& config_;
  const core::Member self_;
  RecoveredState recovered_;
  bool is_new_;               // it waits for all others
  std::uint64_t next_check_;  // no other start of this member uses these numbers
  std::vector<Peer> peers_;
  net::Clock clock_;
  net::MessageCodec codec_;
  net::SeenPeers seen_;
  net::PeerGate gate_;
  LiveNode live_;
  DiskChecks disk_;
  std::size_t ticks_ = 0;
  boost::asio::steady_timer timer_;
};

}  // namespace tools
