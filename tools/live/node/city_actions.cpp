#include "tools/live/node/city_actions.hpp"

#include <iostream>

#include "net/secure/mac.hpp"
#include "tools/base/terminal.hpp"

namespace tools {

net::HttpActions city_actions() {
  const std::string secret{environment_variable(kCitySecretVariable)};
  if (secret.empty()) return {};
  const auto typing = [&secret](const char* keys) {
    return [expected = "Bearer " + secret, keys](std::string_view authorization) {
      if (!net::same_secret(authorization, expected))
        return net::HttpAnswer{403, "text/plain", "403: send the city's secret, as `Authorization: Bearer SECRET`.\n"};
      std::cout << keys << std::flush;
      return net::HttpAnswer{202, "text/plain", ""};
    };
  };
  return {{"/city/check-secret", typing("")}, {"/city/kill-leader", typing("\n")}, {"/city/crash-car", typing("c\n")}};
}

}  // namespace tools
