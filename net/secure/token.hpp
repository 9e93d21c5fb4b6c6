// A token is a password that all clients of a node share (`node --token`). Unlike the key, it gives no say in the
// group. A client sends it as its first line, unencrypted; only a wrong one is answered:
//   {"type":"AUTH","token":"..."}
#pragma once

#include <string>
#include <string_view>

namespace net {

std::string token_line(const std::string& token);  // without line end
bool shows_token(std::string_view line, const std::string& token);
// The answer to any other first line.
constexpr const char* kTokenNeeded =
    R"({"type":"ERROR","reason":"this node needs the right token: use --token, or the group's --key","denied":true})";

}  // namespace net
