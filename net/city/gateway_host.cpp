#include "net/city/gateway_host.hpp"

#include <boost/asio/post.hpp>
#include <chrono>
#include <utility>

#include "core/apps/city/city.hpp"

namespace net {

GatewayHost::GatewayHost(asio::io_context& io, Engine& engine, const core::Config& config, core::Member self,
                         ServerOf server_of, Gateway::Log log)
    : io_{io},
      engine_{engine},
      config_{config},
      self_{self},
      server_of_{std::move(server_of)},
      gateway_{*this, std::move(log)},
      timer_{io} {}

bool GatewayHost::on_line(std::string_view line, const std::shared_ptr<ClientConnection>& connection) {
  if (!serves() || !gateway_.on_line(machine_time(), line, connection)) return false;
  schedule();
  return true;
}

void GatewayHost::on_record(const core::Record& record) {
  if (scheduled_ ? closed_ : !serves()) return;
  gateway_.on_record(record);
  schedule();
}

void GatewayHost::close() {
  closed_ = true;
  gateway_.close();
}

// Runs on_timer() once, after all records of the engine's current turn: only then does dispatch() show their effect.
void GatewayHost::schedule() {
  if (std::exchange(scheduled_, true)) return;
  asio::post(io_, lifetime_.guard([this] { on_timer(); }));
}

void GatewayHost::on_timer() {
  scheduled_ = false;
  if (closed_) return;
  const core::Instant next = gateway_.on_timer(machine_time());
  if (next >= core::Instant::never()) return;
  timer_.expires_at(std::chrono::steady_clock::time_point(std::chrono::nanoseconds(next.ns)));
  timer_.async_wait(lifetime_.guard([this](boost::system::error_code error) {
    if (!error) on_timer();
  }));
}

const core::Dispatch* GatewayHost::dispatch() const {
  const core::CityState* const city = core::city_of(engine_.node());
  return city == nullptr ? nullptr : &city->dispatch;
}

// A node's own events are decided in the order of their numbers.
bool GatewayHost::decided(core::EventId own) const {
  const auto& pending = engine_.node().parts().events.outbox().pending();
  return pending.empty() || own.number < pending.front()->id.number;
}

std::vector<Server> GatewayHost::servers() const {
  std::vector<Server> servers{*server_of_(self_)};
  for (std::size_t i = 0; i < config_.size(); ++i) {
    const auto member = static_cast<core::Member>(i);
    if (member == self_ || !engine_.node().parts().peers.links().hears(member)) continue;
    if (auto server = server_of_(member)) servers.push_back(std::move(*server));
  }
  return servers;
}

}  // namespace net
