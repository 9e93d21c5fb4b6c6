// Plays clients of emergency dispatch until they are done or stopped, and prints what happens to them: one that a
// person controls by keys, or a fleet.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "net/city/client/client.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/live/client/client_options.hpp"
#include "tools/live/remote/line_source.hpp"

namespace tools {

class Clients {
 public:
  // Throws BadInput.
  explicit Clients(const ClientOptions& options);
  ExitCode run();

 private:
  void add(const std::string& id, std::uint64_t number);
  void read_keys();
  void wait_for_signal();
  void on_timer();
  void on_event(const net::Role& role, net::Json event);
  void finish(ExitCode code);
  [[nodiscard]] bool done() const;
  [[nodiscard]] bool all_settled() const;

  const ClientOptions options_;
  boost::asio::io_context io_;
  net::Finder finder_;
  std::vector<std::unique_ptr<net::Role>> roles_;
  std::vector<std::unique_ptr<net::Client>> clients_;
  boost::asio::signal_set signals_;
  boost::asio::steady_timer timer_;
  LineSource keys_;
  std::map<std::string, std::uint64_t> counts_;  // by event
  core::Instant started_;
  bool registered_ = false;  // a client has been registered at a server
  ExitCode code_ = ExitCode::held;
};

}  // namespace tools
