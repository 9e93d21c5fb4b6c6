#include "net/city/client/lamp_client.hpp"

#include <chrono>
#include <utility>

#include "core/apps/city/names.hpp"
#include "net/city/lamps.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace net {

using boost::system::error_code;

namespace {

constexpr auto kRetry = std::chrono::milliseconds(500);
constexpr core::Duration kLookAgain = core::Duration::ms(50);  // timers stand still while the machine is suspended

}  // namespace

LampClient::LampClient(asio::io_context& io, Finder& finder, core::LampName name, const core::LightsPlan& plan,
                       EventHandler on_event, std::function<core::Instant()> now)
    : finder_{finder},
      now_{std::move(now)},
      plan_{plan},
      lamp_{name, static_cast<std::uint64_t>(now_().ns)},
      on_event_{std::move(on_event)},
      link_{io,
            {.token = finder.token()},
            {.on_open = [this] { report(); },
             .on_line = [this](const std::string& line) { on_line(line); },
             .on_close = [this](const std::string& why) { reconnect(why); }}},
      retry_{io},
      change_{io} {}

void LampClient::start() {
  if (const auto server = finder_.next_server())
    link_.connect(*server);
  else
    reconnect("no node is known");
}

void LampClient::on_line(const std::string& line) {
  const Json message = parse_received(line);
  if (!message.is_object()) return reconnect("the node does not send JSON");
  if (message.value("type", Json{}) == "ERROR") return on_error(message);
  if (message.value("type", Json{}) != "LAMP_ORDER") return;
  if (!std::exchange(connected_, true)) on_event_({{"event", "connected"}});
  try {
    if (lamp_.apply(now_(), lamp_command_in(message, plan_))) changed();
  } catch (const BadValue& wrong) {
    return reconnect(wrong.what());
  }
  report();
  set_timer();
}

// The lamp belongs to another node, or to none; or this node is not a member yet.
void LampClient::on_error(const Json& message) {
  if (!message.contains("keeper")) return reconnect(text_or_empty(message, "reason"));
  const Json keeper = message.value("keeper", Json{});
  if (!keeper.is_object()) {
    on_event_({{"event", "unknown"}, {"why", message.value("reason", Json{})}});
    return reconnect("");
  }
  const Json host = keeper.value("host", Json{}), port = keeper.value("tcp_port", Json{});
  error_code error;
  const auto address = asio::ip::make_address(host.is_string() ? host.get<std::string>() : "", error);
  if (error || !port.is_number_unsigned() || port.get<std::uint64_t>() > 65'535) return reconnect("no keeper");
  link_.connect({address, port.get<std::uint16_t>()});
}

void LampClient::report() {
  Json line = to_json(lamp_.report(now_()), plan_);
  if (!finder_.group().empty()) line["group"] = finder_.group();
  link_.send(line.dump());
}

void LampClient::reconnect(const std::string& why) {
  finder_.on_denial(link_.denial());
  if (std::exchange(connected_, false)) on_event_({{"event", "disconnected"}, {"why", why}});
  link_.close();
  retry_.expires_after(kRetry);
  retry_.async_wait(lifetime_.guard([this](error_code error) {
    if (!error) start();
  }));
}

void LampClient::changed() {
  on_event_({{"event", "colour"}, {"colour", core::name_of(lamp_.colour())}});
}

// The lamp changes by itself, with or without a connection.
void LampClient::set_timer() {
  change_.cancel();
  if (lamp_.next_change() == core::Instant::never()) return;
  change_.expires_after(std::chrono::nanoseconds(std::min(lamp_.next_change() - now_(), kLookAgain).ns));
  change_.async_wait(lifetime_.guard([this](error_code error) {
    if (error) return;
    if (lamp_.on_timer(now_())) {
      changed();
      if (connected_ && lamp_.colour() == core::Colour::red) report();
    }
    set_timer();
  }));
}

}  // namespace net
