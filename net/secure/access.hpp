// Which clients a node serves. Those with the key show it by TLS; this is the rule for all others, at the node's own
// port and over HTTP.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace net {

struct Credentials;

// Who has the other end of a connection.
enum class Caller : std::uint8_t {
  own_user,  // the node's user or root, on its machine. Both could read the data directory anyway
  stranger,
  unknown,  // the kernel does not tell
};

// Why the client is refused, and what would help; empty: it is served. `token`: that it has shown; empty: none.
std::string_view why_refused(const Credentials& node, Caller caller, std::string_view token);

// The line with which a node refuses a client, before it closes the connection.
std::string denial_line(std::string_view reason);
// Empty: it is another line.
std::string reason_of_denial(std::string_view line);

}  // namespace net
