#include "net/secure/mac.hpp"

#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>

#include <stdexcept>

namespace net {

std::string mac(std::string_view secret, std::string_view bytes) {
  std::string out(gnutls_hmac_get_len(GNUTLS_MAC_SHA256), '\0');
  if (gnutls_hmac_fast(GNUTLS_MAC_SHA256, secret.data(), secret.size(), bytes.data(), bytes.size(), out.data()) < 0)
    throw std::runtime_error("GnuTLS cannot compute HMAC-SHA256");
  return out;
}

bool same_secret(std::string_view one, std::string_view other) {
  return one.size() == other.size() && gnutls_memcmp(one.data(), other.data(), one.size()) == 0;
}

}  // namespace net
