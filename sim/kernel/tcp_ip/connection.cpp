#include "sim/kernel/tcp_ip/connection.hpp"

#include <algorithm>
#include <cerrno>

namespace sim::sockets {
namespace {

using core::Duration;
using core::Instant;
using Type = Packet::Type;

constexpr Duration kLinger = Duration::s(60);  // in TIME_WAIT, and in FIN_WAIT2 without a descriptor
constexpr int kRetries = 15, kOrphanRetries = 8, kAcceptRetries = 5, kDuplicateAcks = 3;

}  // namespace

Connection::Connection(Instant now, Packet first, const Options& options)
    : options_{&options},
      header_{std::move(first)},
      state_{header_.type == Type::syn ? State::connecting : State::accepting},
      waits_since_{now} {
  emit(header_.type);
  start_timer(now);
}

Packet& Connection::emit(Type type) {
  Packet& packet = packets_.emplace_back(header_);
  packet.type = type;
  packet.ack = received_;
  packet.limit = told_limit_ = std::max(told_limit_, limit());
  return packet;
}

// --- The program acts.

std::size_t Connection::room() const {
  return options_->send_buffer - std::min(options_->send_buffer, output_.size());
}

void Connection::write(Instant now, std::string_view bytes) {
  output_ += bytes;
  send_new(now);
}

void Connection::consume(std::size_t count) {
  consumed_ += count;
  if (consumed_ * 2 >= input_.size()) input_.erase(0, std::exchange(consumed_, 0));
  if (state_ == State::open && limit() >= told_limit_ + options_->receive_buffer / 2) emit(Type::ack);
}

void Connection::finish(Instant now) {
  if (!can_send()) return;
  finishing_ = true;
  finished_first_ = !peer_finished_;
  send_new(now);
}

void Connection::release(Instant now) {
  released_ = true;
  if (is_over()) return;
  if (state_ != State::open || !input().empty() || options_->resets_on_close) return abort();
  finish(now);
  if (fin_sent_ && acknowledged_ == sent_) ends_at_ = now + kLinger;
}

void Connection::abort() {
  if (state_ == State::accepting || state_ == State::open) emit(Type::reset);
  close(0);
}

void Connection::close(int error) {
  state_ = State::closed;
  error_ = error;
  output_.clear();
}

// --- Sending.

// After a timeout nothing new is sent until an acknowledgement comes: a healed link stays silent until the next retry.
void Connection::send_new(Instant now) {
  if (fin_sent_ || (retries_ > 0 && sent_ > acknowledged_)) return;
  const std::uint64_t before = sent_, written = acknowledged_ + output_.size();
  while (sent_ < std::min(written, peer_limit_)) sent_ = send_from(sent_, piece_end(std::min(written, peer_limit_)));
  if (finishing_ && sent_ == written) sent_ = send_from(sent_, sent_), fin_sent_ = true;
  if (sent_ > before && !timed_) timed_ = {before + 1, now};
  const bool begins_flight = sent_ > before && before == acknowledged_;
  if (!begins_flight && (output_.empty() || retransmit_at_ != Instant::never())) return;
  waits_since_ = now;
  backoff_ = 0;
  start_timer(now);
}

// A link carries frames, and the receiver may read between any two. One segment here stands for a drawn number of them.
std::uint64_t Connection::piece_end(std::uint64_t end) const {
  if (header_.sender == header_.receiver || is_loopback(header_.to.ip)) return end;
  const std::uint64_t frames = std::min<std::uint64_t>((end - sent_ + kFrame - 1) / kFrame, kSegment / kFrame);
  return std::min(end, sent_ + ((1 + (core::mix64(id() + sent_) % frames)) * kFrame));
}

std::uint64_t Connection::send_from(std::uint64_t seq, std::uint64_t end) {
  const std::size_t offset = seq - acknowledged_;
  Packet& packet = emit(offset == output_.size() ? Type::fin : Type::data);
  packet.seq = seq;
  packet.repeated = seq < sent_;
  packet.bytes = output_.substr(offset, std::min<std::size_t>(kSegment, end - seq));
  return seq + std::max<std::size_t>(packet.bytes.size(), 1);
}

void Connection::send_again() {
  timed_.reset();
  if (state_ != State::open)
    emit(header_.type).repeated = true;
  else if (sent_ == acknowledged_)
    emit(Type::probe);  // the peer has no room
  else
    send_from(acknowledged_, sent_);
}

// --- Receiving.

void Connection::on_packet(Instant now, const Packet& packet, bool shut_read) {
  if (packet.type == Type::no_host) {  // an open connection goes on, and reports it if it times out
    timeout_error_ = EHOSTUNREACH;
    return state_ == State::connecting ? close(EHOSTUNREACH) : void();
  }
  if (packet.type == Type::reset) {
    if (is_over()) return;
    return close(state_ == State::connecting ? ECONNREFUSED : peer_finished_ && !finishing_ ? EPIPE : ECONNRESET);
  }
  if (packet.type == Type::syn) return state_ == State::accepting ? send_again() : void();
  if (!std::exchange(was_open_, true)) {
    if (retries_ == 0) timeout_.measure(now - waits_since_);
    state_ = State::open;
    retransmit_at_ = Instant::never();
  }
  heard_at_ = now;
  timeout_error_ = ETIMEDOUT;
  probes_ = 0;
  const bool refuses_data = released_ || (shut_read && finishing_);
  if (packet.type == Type::data && refuses_data && packet.seq + packet.bytes.size() > received_) {
    abort();
    error_ = ECONNRESET;
    return;
  }
  if (packet.type == Type::data || packet.type == Type::fin) on_segment(packet);
  if (packet.type != Type::ack) emit(Type::ack);
  if (state_ != State::open) return;
  on_ack(now, packet);
  send_new(now);

  if (!fin_sent_ || acknowledged_ < sent_) return;
  if (peer_finished_) state_ = finished_first_ ? State::time_wait : State::closed;
  if (peer_finished_ || (released_ && ends_at_ == Instant::never())) ends_at_ = now + kLinger;
}

void Connection::on_segment(const Packet& packet) {
  if (std::string& kept = early_[packet.seq]; kept.size() < packet.bytes.size()) kept = packet.bytes;
  for (auto next = early_.begin(); next != early_.end() && next->first <= received_; next = early_.erase(next)) {
    const auto& [seq, bytes] = *next;
    if (bytes.empty()) peer_finished_ = true;
    if (seq + bytes.size() > received_) input_.append(bytes, received_ - seq);
    received_ = std::max<std::uint64_t>(received_, seq + std::max<std::size_t>(bytes.size(), 1));
  }
}

void Connection::on_ack(Instant now, const Packet& packet) {
  peer_limit_ = std::max(peer_limit_, packet.limit);
  if (sent_ == acknowledged_) {
    retries_ = 0;  // it answers probes
  } else if (packet.ack > acknowledged_) {
    output_.erase(0, packet.ack - std::exchange(acknowledged_, packet.ack));
    if (timed_ && acknowledged_ >= timed_->first) timeout_.measure(now - std::exchange(timed_, std::nullopt)->second);
    retries_ = duplicate_acks_ = backoff_ = 0;
    waits_since_ = now;
    retransmit_at_ = Instant::never();
    if (acknowledged_ < sent_) start_timer(now);
    if (acknowledged_ < recovers_until_) send_again();
  } else if (packet.type == Type::ack && packet.ack == acknowledged_ && ++duplicate_acks_ == kDuplicateAcks &&
             acknowledged_ >= recovers_until_) {
    recovers_until_ = sent_;
    send_again();
  }
}

// --- Timers.

void Connection::start_timer(Instant now) {
  retransmit_at_ = now + timeout_.after(backoff_);
}

Instant Connection::gives_up_at() const {
  const bool applies = options_->user_timeout > Duration{} && retransmit_at_ != Instant::never();
  return applies ? waits_since_ + options_->user_timeout : Instant::never();
}

Instant Connection::keepalive_at() const {
  const bool applies = options_->keepalive && state_ == State::open && retransmit_at_ == Instant::never();
  return applies ? heard_at_ + options_->keep_idle + options_->keep_interval * probes_ : Instant::never();
}

Instant Connection::next_timer() const {
  return state_ == State::closed ? Instant::never()
                                 : std::min({ends_at_, retransmit_at_, gives_up_at(), keepalive_at()});
}

void Connection::on_timer(Instant now) {
  if (now >= ends_at_) return close(0);
  if (now >= gives_up_at()) return close(timeout_error_);
  if (now >= keepalive_at()) return on_silence(now);
  if (now < retransmit_at_) return;
  int most = released_ ? kOrphanRetries : kRetries;
  if (state_ != State::open) most = state_ == State::connecting ? options_->syn_retries : kAcceptRetries;
  if (++retries_ > most && gives_up_at() == Instant::never()) return close(timeout_error_);
  ++backoff_;
  recovers_until_ = sent_;
  send_again();
  start_timer(now);
}

void Connection::on_silence(Instant now) {
  if (probes_ == 0) heard_at_ = now - options_->keep_idle;  // the option may have been set late
  const Duration patience = options_->user_timeout;
  if (patience > Duration{} ? probes_ > 0 && now >= heard_at_ + patience : probes_ >= options_->keep_count) {
    emit(Type::reset);
    return close(timeout_error_);
  }
  ++probes_;
  emit(Type::probe);
}

}  // namespace sim::sockets
