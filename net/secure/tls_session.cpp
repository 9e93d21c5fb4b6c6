#include "net/secure/tls_session.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include "net/secure/tls.hpp"

namespace net {

namespace {

int read_input(BIO* bio, char* to, std::size_t most, std::size_t* size) {
  std::string_view& input = static_cast<TlsSession*>(BIO_get_data(bio))->input;
  *size = input.copy(to, most);
  input.remove_prefix(*size);
  *size == 0 ? BIO_set_retry_read(bio) : BIO_clear_retry_flags(bio);
  return *size > 0;
}

int write_output(BIO* bio, const char* bytes, std::size_t size, std::size_t* written) {
  static_cast<TlsSession*>(BIO_get_data(bio))->output.append(bytes, size);
  *written = size;
  return 1;
}

// Lets OpenSSL read and write the two buffers of a session.
const BIO_METHOD* session_buffers() {
  static const BIO_METHOD* const method = [] {
    BIO_METHOD* const made = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "TlsSession");
    if (made == nullptr) throw std::bad_alloc();
    BIO_meth_set_read_ex(made, read_input);
    BIO_meth_set_write_ex(made, write_output);
    BIO_meth_set_ctrl(made, [](BIO*, int command, long, void*) -> long { return command == BIO_CTRL_FLUSH; });
    return made;
  }();
  return method;
}

}  // namespace

TlsSession::TlsSession(Tls& tls, Side side)
    : ssl_{SSL_new((side == Side::client ? tls.client() : tls.server()).native_handle()), SSL_free} {
  BIO* const bio = ssl_ == nullptr ? nullptr : BIO_new(session_buffers());
  if (bio == nullptr) throw std::bad_alloc();
  BIO_set_data(bio, this);
  BIO_set_init(bio, 1);
  SSL_set_bio(ssl_.get(), bio, bio);
  side == Side::client ? SSL_set_connect_state(ssl_.get()) : SSL_set_accept_state(ssl_.get());
}

// OpenSSL keeps errors by thread: one that stayed there would fail the next session.
bool TlsSession::succeeded(int result) {
  if (result == 1) return true;
  if (SSL_get_error(ssl_.get(), result) != SSL_ERROR_WANT_READ) failed_ = true, ERR_clear_error();
  return false;
}

bool TlsSession::shake_hands() {
  ERR_clear_error();
  return !failed_ && succeeded(SSL_do_handshake(ssl_.get()));
}

std::size_t TlsSession::decrypt(std::span<char> plain) {
  std::size_t total = 0, size = 0;
  while (!failed_ && total < plain.size() && !needs_input() &&
         succeeded(SSL_read_ex(ssl_.get(), plain.data() + total, plain.size() - total, &size)))
    total += size;
  return total;
}

void TlsSession::encrypt(std::string_view plain) {
  std::size_t size = 0;
  if (!failed_ && !plain.empty() && !succeeded(SSL_write_ex(ssl_.get(), plain.data(), plain.size(), &size)))
    failed_ = true;
}

bool TlsSession::needs_input() const {
  return input.empty() && SSL_pending(ssl_.get()) == 0;
}

}  // namespace net
