#include "net/secure/token.hpp"

#include <gnutls/gnutls.h>

#include "net/wire/json_value.hpp"

namespace net {

std::string token_line(const std::string& token) {
  return dumped({{"type", "AUTH"}, {"token", token}});
}

std::string token_in_line(std::string_view line) {
  constexpr std::size_t kLongest = 1'000;
  return line.size() <= kLongest ? text_or_empty(parse_received(line), "token") : "";
}

std::string token_in_authorization(std::string_view header) {
  std::string shown{header.substr(header.find(' ') + 1)};
  if (!header.starts_with("Basic ")) return shown;
  const gnutls_datum_t encoded{reinterpret_cast<unsigned char*>(shown.data()), static_cast<unsigned>(shown.size())};
  gnutls_datum_t decoded{};
  if (gnutls_base64_decode2(&encoded, &decoded) < 0) return "";
  const std::string login(reinterpret_cast<const char*>(decoded.data), decoded.size);
  gnutls_free(decoded.data);
  return login.substr(login.find(':') + 1);
}

}  // namespace net
