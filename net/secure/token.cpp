#include "net/secure/token.hpp"

#include "net/secure/mac.hpp"
#include "net/wire/json_value.hpp"

namespace net {

std::string token_line(const std::string& token) {
  return dumped({{"type", "AUTH"}, {"token", token}});
}

bool shows_token(std::string_view line, const std::string& token) {
  constexpr std::size_t kLongest = 1'000;
  return line.size() <= kLongest && same_secret(text_or_empty(parse_received(line), "token"), token);
}

}  // namespace net
