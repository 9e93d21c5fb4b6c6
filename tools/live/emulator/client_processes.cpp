#include "tools/live/emulator/client_processes.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <exception>
#include <iostream>
#include <utility>

#include "tools/live/client/clients.hpp"

namespace tools {
namespace {

using core::Duration;

// Runs the clients until they are done or the process is killed. They read and print nothing.
[[noreturn]] void run_clients(const ClientOptions& options) {
  const int nothing = open("/dev/null", O_RDWR);
  dup2(nothing, STDIN_FILENO);
  dup2(nothing, STDOUT_FILENO);
  try {
    _exit(static_cast<int>(Clients(options).run()));
  } catch (const std::exception& error) {
    std::cerr << "bellwether: the process of " << options.type << "s: " << error.what() << '\n';
  }
  _exit(static_cast<int>(ExitCode::failed));
}

}  // namespace

ClientProcesses::ClientProcesses(const sim::Scenario& scenario, std::uint64_t seed, const net::Addresses& servers)
    : scenario_{scenario} {
  if (!scenario.dispatch) return;
  const sim::DispatchLoad& load = *scenario.dispatch;
  ClientOptions options;
  options.search.servers.assign(servers.begin(), servers.end());
  options.search.timeout = scenario.duration;
  options.seed = seed;
  options.leg = load.leg, options.handover = load.handover, options.stay = load.stay;
  options.beds = load.beds;
  add("ambulance", load.ambulances, options);
  add("hospital", load.hospitals, options);
  if (load.cars == 0 || load.start >= load.stop) return;
  options.crash_every = load.crash_every * load.cars;  // for each car
  options.crashes = static_cast<std::uint64_t>(((load.stop - load.start).ns - 1) / load.crash_every.ns + 1);
  add("car", load.cars, options);
}

// One process plays all clients of a type. If one of them is away for a while, each has a process of its own.
void ClientProcesses::add(const std::string& type, std::uint32_t count, ClientOptions options) {
  const auto& away = scenario_.dispatch->away;
  const Duration from = type == "car" ? scenario_.dispatch->start : Duration{};
  options.type = type;
  options.fleet = count;
  if (count == 0) return;
  if (std::ranges::none_of(away, [&](const auto& one) { return one.who.starts_with(type); })) {
    processes_.push_back({.options = std::move(options), .from = from});
    return;
  }
  options.fleet = 0;
  const std::uint64_t crashes = options.crashes;
  for (std::uint32_t i = 1; i <= count; ++i) {
    options.id = type + std::to_string(i);
    ++options.seed;
    options.first_crash = Duration{options.crash_every.ns / count * (i - 1)};
    options.crashes = crashes / count + (i <= crashes % count ? 1 : 0);
    processes_.push_back({.options = options, .from = from});
  }
}

void ClientProcesses::update(Duration since_start) {
  for (Process& one : processes_) {
    const bool away = is_away(one.options.id, since_start);
    if (away) one.process.kill();
    if (!away && since_start >= one.from && !one.process.started())
      one.process.start("client", [&](int) { run_clients(one.options); });
  }
}

bool ClientProcesses::is_away(const std::string& who, Duration since_start) const {
  return std::ranges::any_of(scenario_.dispatch->away, [&](const auto& away) {
    return away.who == who && since_start >= away.at && since_start < away.at + away.lasts;
  });
}

}  // namespace tools
