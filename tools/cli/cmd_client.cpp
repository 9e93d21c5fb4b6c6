// `client`: runs a car, an ambulance, a hospital or a lamp of a live group.
#include <algorithm>
#include <charconv>
#include <cmath>
#include <memory>

#include "core/apps/city/names.hpp"
#include "tools/cli/address_flags.hpp"
#include "tools/cli/discovery_flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/live/client/clients.hpp"
#include "tools/live/client/light.hpp"

namespace tools {
namespace {

// "48.78,9.18", in degrees.
core::GeoPoint place_of(const std::string& flag, const std::string& text) {
  const std::size_t comma = std::min(text.find(','), text.size());
  const auto degrees = [&](std::string_view part, double most) {
    double value = 0;
    const auto [end, error] = std::from_chars(part.data(), part.data() + part.size(), value);
    if (error != std::errc{} || end != part.data() + part.size() || std::abs(value) > most)
      wrong_usage(flag + ": '" + text + "' is no place; give LATITUDE,LONGITUDE in degrees, as 48.78,9.18");
    return std::llround(value * 1e6);
  };
  const std::string_view all = text;
  return {degrees(all.substr(0, comma), 90), degrees(all.substr(std::min(comma + 1, all.size())), 180)};
}

// "1/north", or "1/0" where there are not four approaches.
LampOptions lamp_of(const std::string& flag, const std::string& text) {
  LampOptions lamp{.text = text, .name = {}, .plan = {}};
  const std::size_t slash = std::min(text.find('/'), text.size());
  const std::string approach = text.substr(std::min(slash + 1, text.size()));
  lamp.name.intersection = static_cast<std::uint32_t>(whole_number(flag, text.substr(0, slash), 1, 10'000)) - 1;
  for (std::uint32_t i = 0; i < lamp.plan.approaches; ++i, ++lamp.name.approach)
    if (core::name_of_approach(lamp.plan, i) == approach) return lamp;
  lamp.plan.approaches = 16;
  lamp.name.approach = static_cast<std::uint32_t>(whole_number(flag, approach, 0, lamp.plan.approaches - 1));
  return lamp;
}

// The options of the original clients are numbers of seconds; here a unit may follow.
template <class Duration>
void add_seconds(CLI::App& command, const char* names, Duration& value, const char* help) {
  add_flag_with(command, names, "60s", help, [&value](const std::string& flag, const std::string& text) {
    const bool has_unit = text.find_first_not_of("0123456789.") != std::string::npos;
    value = positive_duration(flag, has_unit ? text : text + "s");
  });
}

void add_connection_flags(CLI::App& command, ClientOptions& options) {
  add_endpoints(command, "--server", options.search.servers, "A node to ask, instead of listening to beacons");
  command
      .add_option("--group", options.search.group,
                  "Use only nodes of this group (default: the first group whose beacon arrives)")
      ->type_name("NAME");
  add_token_flag(command, options.search.token);
  add_host(command, "--host", options.search.host, "Listen to beacons at this address (default: 127.0.0.1)");
  add_number(command, "--beacon-port,--beacon_port", options.search.beacon_port, kPorts,
             "The UDP port of beacons (default: 9999)")
      ->type_name("PORT");
  add_seconds(command, "--discover-timeout,--discover_timeout", options.search.timeout,
              "How long to look for a server (default: 15s)");
  add_seconds(command, "--heartbeat-interval,--heartbeat_interval", options.heartbeat_interval,
              "How often it sends a heartbeat (default: 15s)");
}

void add_role_flags(CLI::App& command, ClientOptions& options) {
  add_flag_with(command, "--at", "LAT,LON", "Its position, in degrees (default: 48.78,9.18)",
                [&options](const std::string& flag, const std::string& text) { options.at = place_of(flag, text); });
  add_seconds(command, "--crash-every", options.crash_every,
              "Car: report a crash at this interval; the cars of a fleet take turns");
  add_number(command, "--crashes", options.crashes, {1, 1'000'000'000},
             "Cars: the total number of crashes; exits when all are acknowledged");
  add_number(command, "--beds", options.beds, {0, 1'000'000}, "Hospital: free beds (default: 4)");
  add_seconds(command, "--stay", options.stay, "Hospital: how long a patient needs a bed (default: 30s)");
  add_seconds(command, "--leg", options.leg, "Ambulance: the time from one step to the next");
  add_seconds(command, "--handover", options.handover, "Ambulance: the time from the hospital to available");
  add_flag_with(command, "--lamp", "1/north", "Light: which lamp; one of four approaches by name, else a number from 0",
                [&options](const std::string& flag, const std::string& text) { options.lamp = lamp_of(flag, text); });
  command.add_flag("--by-hand", options.by_hand, "Ambulance: enter each step on the keyboard");
  add_number(command, "--seed", options.seed, {}, "Seed for the locations of the crashes (default: 1)");
}

void check(const ClientOptions& options) {
  if ((options.type == "light") != options.lamp.has_value())
    wrong_usage("client: --lamp names the lamp of a light, as --lamp 1/north; other clients have none");
  if (options.id.size() > 64) wrong_usage("--client-id: longer than 64 characters");
  if (options.search.host.find(':') != std::string::npos) wrong_usage("--host: beacons need an IPv4 address");
}

}  // namespace

void add_client(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<ClientOptions>();
  add_choice(command, "--type", options->type,
             {{"car", "car"}, {"ambulance", "ambulance"}, {"hospital", "hospital"}, {"light", "light"}},
             "The type of client")
      ->required();
  command
      .add_option("--client-id,--client_id", options->id, "Its name (default: derived from its type and process id)")
      ->type_name("ID");
  add_number(command, "--fleet", options->fleet, {1, 10'000}, "Run N clients in one process, ID1 to IDN");
  add_connection_flags(command, *options);
  add_role_flags(command, *options);
  add_seconds(command, "--for", options->lasts, "Exit after this time");
  command.add_flag("--json", options->json, "Print what happens, one JSON object per line");
  command.footer(
      "Examples:\n"
      "  bellwether client --type ambulance --client-id a1\n"
      "  bellwether client --type hospital --client-id mercy --beds 8 --at 48.79,9.19\n"
      "  bellwether client --type car                                    c and Enter: a crash\n"
      "  bellwether client --type car --fleet 200 --crash-every 200s --for 5m --json\n"
      "  bellwether client --type light --lamp 1/north --server 127.0.0.1:7001\n"
      "  (echo c; sleep 20) | bellwether client --type car --server 127.0.0.1:8888\n"
      "Keys, each with Enter: a car c; an ambulance o r t h a (on duty, arrived, transporting, at the hospital,\n"
      "available); a hospital + - or a number of free beds. If its server dies, it connects to another of the group.\n"
      "Exit codes: 0 stopped or finished, 1 no server was found or a report was not acknowledged, 2 bad usage,\n"
      "130 interrupted by Ctrl-C.");
  command.callback([options, &invocation] {
    check(*options);
    invocation.exit_code = options->lamp ? run_light(*options) : Clients(*options).run();
  });
}

}  // namespace tools
