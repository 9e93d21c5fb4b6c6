// Between a node of a live run and its sockets: drops, delays and repeats messages as the links of the scenario do. The
// simulator's network model decides the fate of each message. The receiver holds a message back until it is due, so
// this needs no privileges (unlike `tc` or `iptables`).
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <cstdint>
#include <queue>
#include <variant>
#include <vector>

#include "net/runtime/engine.hpp"
#include "tools/live/emulator/emulated_environment.hpp"
#include "tools/live/emulator/trace_writer.hpp"

namespace tools {

class LinkLayer final : public net::Transport, public net::MessageHandler {
 public:
  // REQUIRES: all outlive the io_context's run.
  LinkLayer(boost::asio::io_context& io, core::Member self, EmulatedEnvironment& environment, TraceWriter& trace,
            net::Transport& sockets);
  // Sets the engine that gets the messages. To be called before anything is sent or received.
  void connect(net::Engine& engine) { engine_ = &engine; }

  void send(core::Member to, const core::Message& message, std::string_view written) override;
  void flush() override { sockets_.flush(); }
  void close() override { sockets_.close(); }
  void on_message(core::Message message, std::string_view written) override;
  void on_link_down(core::Member peer) override;

  // Applies the new changes of the environment.
  void update_environment();

 private:
  // A message, or the news that a connection broke, which is held back until it is due.
  using Content = std::variant<core::Message, net::LinkDown>;
  struct Delayed {
    core::Instant at;         // due, in run time
    std::uint64_t order = 0;  // of equal times the first that was received is first
    Content content;
    friend bool operator>(const Delayed& a, const Delayed& b) { return a.at != b.at ? a.at > b.at : a.order > b.order; }
  };
  void delay_until(core::Instant at, Content content);
  void move_delayed(const sim::SoonerArrivals& sooner);
  void deliver_due();
  void deliver(const Delayed& due);
  void set_timer();
  [[nodiscard]] bool open(core::Link link) { return environment_.network().open(link.from, link.to); }

  core::Member self_;
  EmulatedEnvironment& environment_;
  TraceWriter& trace_;
  net::Transport& sockets_;
  net::Engine* engine_ = nullptr;
  boost::asio::steady_timer timer_;
  std::priority_queue<Delayed, std::vector<Delayed>, std::greater<>> delayed_;
  std::uint64_t order_ = 0;  // of the newest delayed message
};

}  // namespace tools
