// Stands between a node and its sockets. Messages pass only to and from processes that were checked, and only while the
// connections last: so a peer whose heartbeats come, but which TCP does not reach, counts as gone.
#pragma once

#include <vector>

#include "net/runtime/engine.hpp"
#include "net/store/seen_peers.hpp"

namespace net {

class PeerGate final : public Transport, public MessageHandler {
 public:
  // `seen` gets what the messages show of their senders' disks. REQUIRES: all outlive the gate.
  PeerGate(const core::Config& config, Transport& sockets, SeenPeers& seen)
      : config_{config}, sockets_{sockets}, seen_{seen}, starts_(config.size()) {}
  void attach(Engine& engine) { engine_ = &engine; }

  // For the process that numbers its messages from first_message_number(start).
  void open(core::Member peer, std::uint64_t start) { starts_[peer] = start; }
  void shut(core::Member peer) { starts_[peer].reset(); }
  // Nothing: it is shut.
  [[nodiscard]] std::optional<std::uint64_t> open_for(core::Member peer) const { return starts_[peer]; }

  void send(core::Member to, const core::Message& message, std::string_view written) override {
    if (starts_[to]) sockets_.send(to, message, written);
  }
  void flush() override { sockets_.flush(); }
  void close() override { sockets_.close(); }

  void on_message(core::Message message, std::string_view written) override {
    const std::optional<std::uint64_t> start = starts_[message.from];
    if (!start || message.number - first_message_number(*start) >= first_message_number(1)) return;
    const core::Member from = message.from;
    const core::DiskPosition shown = core::position_shown_by(message);
    engine_->on_message(std::move(message), written);
    // What the node refuses as a lie must not be held against the sender's disk for ever.
    const core::EpochState& epochs = engine_->node().parts().epochs;
    const bool believed = shown.promised <= std::max(epochs.highest_known(), epochs.promised()) &&
                          shown.entries < core::kCounterLimit / 2;
    if (believed && config_.quorum != core::Quorum::none) seen_.on_position(from, shown);
  }
  void on_link_down(core::Member peer) override {
    shut(peer);
    engine_->on_link_down(peer);
  }

 private:
  const core::Config& config_;
  Transport& sockets_;
  SeenPeers& seen_;
  Engine* engine_ = nullptr;
  std::vector<std::optional<std::uint64_t>> starts_;  // by member
};

}  // namespace net
