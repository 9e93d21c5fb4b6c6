#include "net/city/client/client.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "net/mesh/endpoint_text.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"

namespace net {

using boost::system::error_code;

namespace {

std::chrono::nanoseconds until(core::Instant when) {
  return std::chrono::nanoseconds(std::max<std::int64_t>((when - machine_time()).ns, 0));
}

}  // namespace

Client::Client(asio::io_context& io, const Options& options, Finder& finder, Role& role, EventHandler on_event)
    : options_{options},
      finder_{finder},
      role_{role},
      on_event_{std::move(on_event)},
      link_{io,
            {.token = finder.token()},
            {.on_open = [this] { send({stage_ == Stage::asking ? "request_server_assignment" : "register"}); },
             .on_line = [this](const std::string& line) { on_line(line); },
             .on_close = [this](const std::string& why) { reconnect(why); }}},
      retry_{io},
      timer_{io} {}

void Client::find_server() {
  const auto server = finder_.next_server();
  if (!server) return reconnect("no server is known");
  connect(*server, Stage::asking);
}

void Client::connect(const asio::ip::tcp::endpoint& to, Stage stage) {
  stage_ = stage;
  server_ = to;
  connecting_since_ = machine_time();
  link_.connect(to);
  on_timer();
}

void Client::on_line(const std::string& line) {
  const Json message = parse_received(line);
  if (!message.is_object()) return reconnect("the server does not send JSON");
  const Json status = message.value("status", Json{});
  const Json payload = message.value("payload", Json::object());
  if (!status.is_string() || !payload.is_object()) return reconnect("the server uses another protocol");
  if (stage_ == Stage::asking) {
    if (status == "assign_server") on_assignment(payload);
    return;
  }
  if (stage_ == Stage::registering) {
    if (status != "ack_register") return;
    stage_ = Stage::registered;
    failures_ = 0;
    next_heartbeat_ = machine_time() + options_.heartbeat;
    on_event_(role_, {{"event", "connected"}, {"server", text_of(server_)}});
    role_.on_registered(machine_time());
  }
  role_.on_message(machine_time(), status.get<std::string>(), payload);
  on_timer();
}

void Client::on_assignment(const Json& payload) {
  const Json host = payload.value("host", Json{}), port = payload.value("port", Json{});
  error_code error;
  const auto address = asio::ip::make_address(host.is_string() ? host.get<std::string>() : "", error);
  if (error || !port.is_number_unsigned() || port.get<std::uint64_t>() > 65'535)
    return reconnect("no server was assigned");
  connect({address, port.get<std::uint16_t>()}, Stage::registering);
}

void Client::reconnect(const std::string& why) {
  finder_.on_denial(link_.denial());
  if (stage_ == Stage::registered) on_event_(role_, {{"event", "disconnected"}, {"why", why}});
  link_.close();
  timer_.cancel();
  stage_ = Stage::asking;
  const core::Duration wait = options_.retry * (1 << std::min(failures_++, 3));
  retry_.expires_after(std::chrono::nanoseconds(wait.ns));
  retry_.async_wait(lifetime_.guard([this](error_code error) {
    if (!error) find_server();
  }));
}

void Client::send(const Request& request) {
  Json line{{"client_id", role_.id()},
            {"client_type", role_.type()},
            {"status", request.status},
            {"payload", request.payload}};
  if (!finder_.group().empty()) line["group"] = finder_.group();
  link_.send(line.dump());
}

void Client::on_key(const std::string& line) {
  role_.on_key(machine_time(), line);
  on_timer();
}

// Does what is due, sends what the role wants to send, and sets the timer for the next time.
void Client::on_timer() {
  const core::Instant now = machine_time();
  core::Instant next = connecting_since_ + options_.patience;
  if (stage_ == Stage::registered) {
    next = role_.on_timer(now);
    if (now >= next_heartbeat_) {
      send({"heartbeat"});
      role_.on_heartbeat();
      next_heartbeat_ = now + options_.heartbeat;
    }
    next = std::min(next, next_heartbeat_);
    for (const Request& request : role_.take_requests()) send(request);
    if (role_.waits_since() != core::Instant::never()) next = std::min(next, role_.waits_since() + options_.patience);
    if (now >= role_.waits_since() + options_.patience) {
      report();
      return reconnect("no acknowledgement");
    }
  } else {
    role_.take_requests();  // the role repeats everything important once it is registered
    if (now >= next) return reconnect("no answer");
  }
  report();
  timer_.expires_after(until(next));
  timer_.async_wait(lifetime_.guard([this](error_code error) {
    if (!error) on_timer();
  }));
}

void Client::report() {
  for (Json& event : role_.take_events()) on_event_(role_, std::move(event));
}

}  // namespace net
