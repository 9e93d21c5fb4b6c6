// A token is a password that all clients of a node share (`node --token`). Unlike the key, it gives no say in the
// group. A client sends it as its first line, unencrypted; only a wrong one is answered:
//   {"type":"AUTH","token":"..."}
#pragma once

#include <string>
#include <string_view>

namespace net {

std::string token_line(const std::string& token);  // without line end
// These return an empty text if there is no token.
std::string token_in_line(std::string_view line);
// Of an HTTP request: a bearer token, or the password that a browser has asked its user for.
std::string token_in_authorization(std::string_view header);

}  // namespace net
