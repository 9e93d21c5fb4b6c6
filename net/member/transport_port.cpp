#include "net/member/transport_port.hpp"

#include <boost/asio/post.hpp>
#include <utility>

#include "core/order/snapshot.hpp"
#include "net/record/format.hpp"

namespace tools {
namespace {

constexpr std::size_t kChecksumBytes = 8;
constexpr std::size_t kMostQueuedBytes = 64 << 20;  // more is dropped, as by a full socket
constexpr std::size_t kBytesOfHandler = 128;        // that a queued message takes beside its own

}  // namespace

TransportPort::~TransportPort() {
  if (opened_) transport_->close();
}

void TransportPort::open() {
  if (!opened_) transport_->open(*this);
  opened_ = true;
}

void TransportPort::attach(boost::asio::io_context& io, bellwether::Receiver& receiver) {
  const std::lock_guard lock{mutex_};
  io_ = &io, receiver_ = &receiver;
  queued_bytes_ = 0;
}

void TransportPort::detach() {
  const std::lock_guard lock{mutex_};
  io_ = nullptr;
}

void TransportPort::send(std::size_t to, char kind, std::string_view content) {
  std::string bytes(kChecksumBytes, '\0');
  (bytes += kind) += content;
  net::put_fixed(bytes.data(), core::checksum(std::string_view{bytes}.substr(kChecksumBytes)), kChecksumBytes);
  transport_->send(to, bytes);
}

void TransportPort::on_message(std::string_view bytes) {
  if (bytes.size() <= kChecksumBytes) return;
  const std::string_view checksum = bytes.substr(0, kChecksumBytes), content = bytes.substr(kChecksumBytes);
  if (core::checksum(content) != net::get_fixed(checksum.data(), checksum.size())) return;
  const std::lock_guard lock{mutex_};
  if (io_ == nullptr || queued_bytes_ > kMostQueuedBytes) return;
  queued_bytes_ += kBytesOfHandler + content.size();
  boost::asio::post(*io_, [this, receiver = receiver_, copy = std::string{content}] {
    {
      const std::lock_guard inner{mutex_};
      queued_bytes_ -= kBytesOfHandler + copy.size();
    }
    receiver->on_message(copy);
  });
}

void TransportPort::on_link_down(std::size_t member) {
  const std::lock_guard lock{mutex_};
  if (io_ != nullptr) boost::asio::post(*io_, [receiver = receiver_, member] { receiver->on_link_down(member); });
}

}  // namespace tools
