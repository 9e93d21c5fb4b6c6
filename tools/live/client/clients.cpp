#include "tools/live/client/clients.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <iostream>

#include <random>
#include "net/port/clock.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/live/client/servers.hpp"

namespace tools {

using boost::system::error_code;

namespace {

// Divides the reports of a fleet among its cars, evenly in number and time.
void divide_reports(net::ClientBehaviour& behaviour, std::uint64_t turn, std::uint64_t fleet) {
  const auto whole = static_cast<std::int64_t>(turn), parts = static_cast<std::int64_t>(fleet);
  behaviour.first_crash = core::Duration{behaviour.crash_every.ns / parts * whole};
  if (behaviour.crashes != UINT64_MAX)
    behaviour.crashes = behaviour.crashes / fleet + (turn < behaviour.crashes % fleet ? 1 : 0);
}

net::ClientBehaviour behaviour_of(const ClientOptions& options, std::uint64_t number) {
  net::ClientBehaviour behaviour;
  behaviour.at = options.at;
  behaviour.crash_every = options.crash_every;
  behaviour.first_crash = options.first_crash;
  behaviour.crashes = options.crashes;
  if (number > 0) divide_reports(behaviour, number - 1, options.fleet);
  behaviour.leg = options.leg.value_or(behaviour.leg);
  behaviour.handover = options.handover.value_or(behaviour.handover);
  behaviour.by_hand = options.by_hand;
  behaviour.beds = options.beds;
  behaviour.stay = options.stay;
  behaviour.session = std::random_device{}() >> 1;
  behaviour.rng = core::Rng::stream(options.seed, core::Purpose::workload, {number});
  return behaviour;
}

// "acknowledged: number 3".
std::string describe(const net::Json& event) {
  std::string text = event["event"];
  std::replace(text.begin(), text.end(), '_', ' ');
  const char* separator = ": ";
  for (const auto& [key, value] : event.items()) {
    if (key == "event" || value.is_null()) continue;
    text += separator + key + " " + (value.is_string() ? value.get<std::string>() : value.dump());
    separator = ", ";
  }
  return text;
}

}  // namespace

Clients::Clients(const ClientOptions& options)
    : options_{options},
      finder_{options.search.servers, options.search.token, options.search.group},
      signals_{io_, SIGINT, SIGTERM},
      timer_{io_},
      keys_{STDIN_FILENO},
      started_{net::machine_time()} {
  listen_for_servers(finder_, io_, options_.search);
  const std::string id = options.id.empty() ? options.type + "-" + std::to_string(getpid()) : options.id;
  if (options.fleet == 0) add(id, 0);
  for (std::uint32_t i = 1; i <= options.fleet; ++i)
    add((options.id.empty() ? options.type : options.id) + std::to_string(i), i);
}

void Clients::add(const std::string& id, std::uint64_t number) {
  net::Client::Options setting;
  setting.heartbeat = options_.heartbeat_interval;
  roles_.push_back(net::role_of(options_.type, id, behaviour_of(options_, number)));
  clients_.push_back(std::make_unique<net::Client>(
      io_, setting, finder_, *roles_.back(),
      [this](const net::Role& role, net::Json event) { on_event(role, std::move(event)); }));
}

ExitCode Clients::run() {
  wait_for_signal();
  if (options_.fleet == 0 && isatty(STDIN_FILENO) != 0) std::cerr << roles_.front()->keys() << "; each with Enter\n";
  for (const auto& client : clients_) client->start();
  on_timer();
  io_.run();
  if (options_.json)
    std::cout << net::Json{{"event", "end"}, {"clients", roles_.size()}, {"counts", counts_}}.dump() << std::endl;
  return code_;
}

// Keys that are typed before the client is registered at a server take effect then. Asio does not read them: it would
// make the terminal non-blocking for all programs, and for those that come after this one.
void Clients::read_keys() {
  pollfd input{keys_.descriptor(), POLLIN, 0};
  if (keys_.ended() || poll(&input, 1, 0) <= 0) return;
  keys_.read();
  while (const auto line = keys_.next_line())
    if (!line->empty()) clients_.front()->on_key(*line);
}

void Clients::wait_for_signal() {
  signals_.async_wait([this](error_code error, int signal) {
    if (error) return;
    finish(signal == SIGINT ? ExitCode::interrupted : ExitCode::held);
  });
}

bool Clients::all_settled() const {
  return std::ranges::all_of(clients_, [](const auto& client) { return client->settled(); });
}

// A car is done when it will report no more crashes, and all that it has reported are acknowledged.
bool Clients::done() const {
  if (options_.type != "car" || !all_settled()) return false;
  const auto reported = counts_.find("reported");
  if (reported != counts_.end() && reported->second >= options_.crashes) return true;
  return keys_.ended() && options_.crash_every == core::Duration{};
}

void Clients::on_timer() {
  if (options_.fleet == 0) read_keys();
  registered_ =
      registered_ || std::ranges::any_of(clients_, [](const auto& client) { return client->is_registered(); });
  const core::Duration elapsed = net::machine_time() - started_;
  if (registered_ && done()) return finish(ExitCode::held);
  if (options_.lasts && elapsed >= *options_.lasts) return finish(all_settled() ? ExitCode::held : ExitCode::failed);
  if (!registered_ && elapsed >= options_.search.timeout) {
    std::cerr << nobody_answered(finder_);
    return finish(ExitCode::failed);
  }
  timer_.expires_after(std::chrono::milliseconds(100));
  timer_.async_wait([this](error_code error) {
    if (!error) on_timer();
  });
}

void Clients::on_event(const net::Role& role, net::Json event) {
  ++counts_[event["event"].get<std::string>()];
  if (options_.json) {
    const core::Duration at = net::machine_time() - started_;
    event["client"] = role.id();
    event["at"] = static_cast<double>(at.ns / 1'000'000) / 1e3;
    std::cout << inert_json(event.dump()) << std::endl;
  } else {
    std::cout << role.id() << "  " << inert_text(describe(event)) << std::endl;
  }
}

void Clients::finish(ExitCode code) {
  code_ = code;
  clients_.clear();
  io_.stop();
}

}  // namespace tools
