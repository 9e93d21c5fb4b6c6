#include "tools/live/remote/address_probes.hpp"

#include <chrono>

#include "net/port/clock.hpp"

namespace tools {
namespace {

constexpr core::Duration kProbeIsYoung = core::Duration::ms(150), kProbeLasts = core::Duration::s(2);

}  // namespace

void AddressProbes::begin(const Endpoint& address) {
  io_.restart();
  io_.poll();
  std::shared_ptr<Probe>& probe = probes_[address];
  if (probe != nullptr && (probe->answered || net::machine_time() - probe->begun < kProbeLasts)) return;
  if (probe != nullptr) probe->socket.close();
  probe = std::make_shared<Probe>(Probe{boost::asio::ip::tcp::socket{io_}, net::machine_time()});
  probe->socket.async_connect(address, [probe](boost::system::error_code error) {
    probe->answered = !error || error == boost::asio::error::connection_refused;
    probe->socket.close();
  });
}

bool AddressProbes::take_answer(const Endpoint& address) {
  const std::shared_ptr<Probe> probe = probes_.at(address);
  io_.restart();
  for (core::Duration left;
       probe->socket.is_open() && (left = probe->begun + kProbeIsYoung - net::machine_time()).ns > 0;)
    io_.run_one_for(std::chrono::nanoseconds(left.ns));
  if (probe->answered) probes_.erase(address);
  return probe->answered;
}

}  // namespace tools
