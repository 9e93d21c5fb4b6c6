// Finds out for many addresses at once whether anything answers there. Behind a balancer, a firewall may drop all that
// is sent to the members' own addresses, and a command would wait at each in turn.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <map>
#include <memory>

#include "core/base/time.hpp"

namespace tools {

class AddressProbes {
 public:
  using Endpoint = boost::asio::ip::tcp::endpoint;

  // Begins to connect, unless a probe of this address is under way or has succeeded.
  void begin(const Endpoint& address);
  // True once if the connection was accepted or refused. Waits only while the probe is very young: it goes on, and a
  // distant machine's answer is there at a later call. REQUIRES: begin() was called for it.
  bool take_answer(const Endpoint& address);

 private:
  struct Probe {
    boost::asio::ip::tcp::socket socket;
    core::Instant begun;
    bool answered = false;
  };

  boost::asio::io_context io_;
  std::map<Endpoint, std::shared_ptr<Probe>> probes_;
};

}  // namespace tools
