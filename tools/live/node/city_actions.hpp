// The routes behind the buttons of the page of `bellwether city`. The node only prints the line that the user would
// type in the city's terminal; that command reads it, and acts.
#pragma once

#include "net/http/server.hpp"

namespace tools {

// In the environment, because other users can read the arguments of a process.
constexpr const char* kCitySecretVariable = "BELLWETHER_CITY_SECRET";

constexpr std::string_view kKillLine = "kill ";  // the name of a node follows

// None, unless that variable is set.
net::HttpActions city_actions();

}  // namespace tools
