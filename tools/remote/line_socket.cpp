#include "tools/remote/line_socket.hpp"

#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include "net/secure/token.hpp"
#include "net/wire/limits.hpp"
#include "tools/remote/find_nodes.hpp"

namespace tools {
namespace {

constexpr int kConnectTimeoutMs = 2'000;

bool finish_connect(int descriptor) {
  pollfd wait{descriptor, POLLOUT, 0};
  if (poll(&wait, 1, kConnectTimeoutMs) <= 0) return false;
  int error = 0;
  socklen_t size = sizeof error;
  return getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &error, &size) == 0 && error == 0;
}

}  // namespace

LineSocket::LineSocket(const ContactOptions& contact)
    : credentials_{named_key_of(contact)}, token_{contact.key.token} {}

bool LineSocket::connect(const boost::asio::ip::tcp::endpoint& to) {
  close();
  denial_.clear();
  descriptor_ = socket(to.protocol().family(), SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  if (descriptor_ < 0) return false;
  const int on = 1;
  setsockopt(descriptor_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  const bool started =
      ::connect(descriptor_, to.data(), static_cast<socklen_t>(to.size())) == 0 || errno == EINPROGRESS;
  if (!started || !finish_connect(descriptor_) || (credentials_ != nullptr && !shake_hands())) close();
  if (open() && !token_.empty()) send(net::token_line(token_));
  return open();
}

bool LineSocket::shake_hands() {
  tls_.emplace(credentials_->tls, net::TlsSession::Side::client);
  shaking_hands_ = true;
  decrypt("");  // the client speaks first
  while (shaking_hands_) {
    pollfd wait{descriptor_, POLLIN, 0};
    if (!write() || poll(&wait, 1, kConnectTimeoutMs) <= 0 || !read()) break;
  }
  if (tls_->failed()) denial_ = "has another key, or is of another --group";
  return !shaking_hands_;
}

bool LineSocket::decrypt(std::string_view bytes) {
  tls_->input = bytes;
  if (shaking_hands_) shaking_hands_ = !tls_->shake_hands();
  std::array<char, 16 << 10> plain{};
  while (const std::size_t size = shaking_hands_ ? 0 : tls_->decrypt(plain)) in_.append(plain.data(), size);
  out_ += std::exchange(tls_->output, {});
  return !tls_->failed();
}

void LineSocket::close() {
  if (descriptor_ >= 0) ::close(descriptor_);
  descriptor_ = -1;
  out_.clear(), in_.clear();
  at_ = 0;
}

void LineSocket::send(std::string_view line) {
  const std::string plain = std::string(line) + '\n';
  if (tls_) tls_->encrypt(plain);
  out_ += tls_ ? std::exchange(tls_->output, {}) : plain;
}

bool LineSocket::write() {
  const ssize_t sent = ::send(descriptor_, out_.data(), out_.size(), MSG_NOSIGNAL);
  if (sent < 0) return errno == EAGAIN || errno == EINTR;
  out_.erase(0, static_cast<std::size_t>(sent));
  return true;
}

bool LineSocket::read() {
  std::array<char, 64 << 10> bytes{};
  const ssize_t got = recv(descriptor_, bytes.data(), bytes.size(), 0);
  if (got < 0) return errno == EAGAIN || errno == EINTR;
  in_.erase(0, at_);
  at_ = 0;
  if (got == 0 || in_.size() > net::kMaxMessageBytes) return false;
  const std::string_view fresh(bytes.data(), static_cast<std::size_t>(got));
  if (tls_) return decrypt(fresh);
  in_ += fresh;
  return true;
}

std::optional<std::string> LineSocket::next_line() {
  const std::size_t end = in_.find('\n', at_);
  if (end == std::string::npos) return std::nullopt;
  std::string line = in_.substr(at_, end - at_);
  at_ = end + 1;
  if (line == net::kTokenNeeded) denial_ = "needs the right --token, or the group's --key";
  return line;
}

}  // namespace tools
