#include "tools/live/node/city_actions.hpp"

#include <iostream>

#include "net/secure/mac.hpp"
#include "net/wire/json_fields.hpp"
#include "tools/base/terminal.hpp"

namespace tools {
namespace {

net::HttpAnswer type(const std::string& keys) {
  std::cout << keys << std::flush;
  return {202, "text/plain", ""};
}

// The request names the node: another one may lead by now.
net::HttpAnswer kill_named_node(std::string_view query) {
  constexpr std::string_view key = "node=";
  if (!query.starts_with(key) || !net::wrong_in_name(query.substr(key.size())).empty())
    return {400, "text/plain", "400: name the leader, as in ?node=n3.\n"};
  return type(std::string{kKillLine}.append(query.substr(key.size())) + '\n');
}

}  // namespace

net::HttpActions city_actions() {
  const std::string secret{environment_variable(kCitySecretVariable)};
  if (secret.empty()) return {};
  const auto guarded = [&secret](auto act) {
    return [expected = "Bearer " + secret, act](const net::ActionRequest& request) {
      if (!net::same_secret(request.authorization, expected))
        return net::HttpAnswer{403, "text/plain", "403: send the city's secret, as `Authorization: Bearer SECRET`.\n"};
      return act(request.query);
    };
  };
  return {{"/city/check-secret", guarded([](std::string_view) { return type(""); })},
          {"/city/kill-leader", guarded(kill_named_node)},
          {"/city/crash-car", guarded([](std::string_view) { return type("c\n"); })}};
}

}  // namespace tools
