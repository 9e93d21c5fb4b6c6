// The flags of `city`.
#include <memory>

#include "tools/live/city/run_city.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"

namespace tools {

void add_city(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<CityOptions>();
  add_number(command, "--http", options->http, {0, UINT16_MAX}, "The port of the web page (default: 0, any free port)")
      ->type_name("PORT");
  add_duration(command, "--down", options->down, "How long a killed node stays down (default: 10s)");
  add_duration(command, "--for", options->lasts, "Exit after this time");
  command.footer(std::string{kCityKeys} +
                 "\nEverything runs on loopback, in a temporary directory that is removed on exit.\n"
                 "Examples:\n"
                 "  bellwether city --http 8001\n"
                 "Exit codes: 0 stopped, 2 bad usage or a node could not run, 130 interrupted.");
  command.callback([options, &invocation] { invocation.exit_code = run_city(*options); });
}

}  // namespace tools
