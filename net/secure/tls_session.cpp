#include "net/secure/tls_session.hpp"

#include <gnutls/gnutls.h>

#include <cerrno>

#include "net/wire/limits.hpp"

namespace net {
namespace {

ssize_t read_input(void* session, void* to, std::size_t most) {
  std::string_view& input = static_cast<TlsSession*>(session)->input;
  if (input.empty()) return errno = EAGAIN, -1;
  const std::size_t size = input.copy(static_cast<char*>(to), most);
  input.remove_prefix(size);
  return static_cast<ssize_t>(size);
}

ssize_t write_output(void* session, const void* bytes, std::size_t size) {
  static_cast<TlsSession*>(session)->output.append(static_cast<const char*>(bytes), size);
  return static_cast<ssize_t>(size);
}

std::string key_id_of_client(gnutls_session_t session) {
  gnutls_datum_t id{};
  if (gnutls_psk_server_get_username2(session, &id) < 0) return "unknown";
  return {reinterpret_cast<const char*>(id.data), id.size};
}

}  // namespace

TlsSession::TlsSession(const Tls& tls, Side side)
    : session_{tls.begin(side)}, keys_{tls.keys()}, key_id_{side == Side::client ? keys_.used().id : ""} {
  gnutls_transport_set_ptr(session_.get(), this);
  gnutls_transport_set_pull_function(session_.get(), read_input);
  gnutls_transport_set_push_function(session_.get(), write_output);
}

// `error` is what a function of GnuTLS has returned; 0 from a read: the peer has ended the session. To a warning, too,
// there is no other answer than to end it.
void TlsSession::on_error(std::ptrdiff_t error) {
  if (error == GNUTLS_E_AGAIN) return;
  failed_ = true;
  gnutls_alert_send_appropriate(session_.get(), static_cast<int>(error));
}

// GnuTLS by itself would collect 16 MB for one message of a stranger.
bool TlsSession::shake_hands() {
  while (!failed_) {
    const std::size_t before = input.size();
    const int result = gnutls_handshake(session_.get());
    if (result == GNUTLS_E_SUCCESS && key_id_.empty()) key_id_ = key_id_of_client(session_.get());
    if (result == GNUTLS_E_SUCCESS) return true;
    handshake_bytes_ += before - input.size();
    on_error(handshake_bytes_ > kMaxHandshake ? GNUTLS_E_HANDSHAKE_TOO_LARGE : result);
    if (input.empty()) break;
  }
  return false;
}

std::size_t TlsSession::decrypt(std::span<char> plain) {
  std::size_t total = 0;
  while (!failed_ && total < plain.size() && !needs_input()) {
    const ssize_t size = gnutls_record_recv(session_.get(), plain.data() + total, plain.size() - total);
    size > 0 ? void(total += static_cast<std::size_t>(size)) : on_error(size);
  }
  return total;
}

void TlsSession::encrypt(std::string_view plain) {
  while (!failed_ && !plain.empty()) {
    const ssize_t size = gnutls_record_send(session_.get(), plain.data(), plain.size());
    failed_ = size <= 0;
    if (!failed_) plain.remove_prefix(static_cast<std::size_t>(size));
  }
}

bool TlsSession::needs_input() const {
  return input.empty() && gnutls_record_check_pending(session_.get()) == 0;
}

}  // namespace net
