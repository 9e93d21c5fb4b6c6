#include "net/secure/access.hpp"

#include "net/secure/credentials.hpp"
#include "net/secure/mac.hpp"
#include "net/wire/json_value.hpp"

namespace net {

std::string_view why_refused(const Credentials& node, Caller caller, std::string_view token) {
  if (!node.token.empty())
    return same_secret(token, node.token) ? "" : "this node needs the right token: use --token, or the group's --key";
  if (node.is_public || caller == Caller::own_user) return "";
  if (caller == Caller::stranger)
    return "this node serves only its own user, on its own machine: give a command the group's --key, or start the "
           "node with --token or --public";
  return "this node cannot tell which user has connected, since the client has closed its socket already, or the "
         "kernel does not tell: give a command the group's --key, or start the node with --token or --public";
}

std::string denial_line(std::string_view reason) {
  return dumped({{"type", "ERROR"}, {"reason", reason}, {"denied", true}});
}

std::string reason_of_denial(std::string_view line) {
  return line.ends_with(R"(,"denied":true})") ? text_or_empty(parse_received(line), "reason") : "";
}

}  // namespace net
