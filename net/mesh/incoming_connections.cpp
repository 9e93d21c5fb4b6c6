#include "net/mesh/incoming_connections.hpp"

#include <sys/resource.h>

#include <algorithm>
#include <chrono>

#include <boost/asio/post.hpp>
#include "net/port/client_turn.hpp"

namespace net {

std::size_t most_connections() {
  rlimit files{};
  if (getrlimit(RLIMIT_NOFILE, &files) != 0) return 16;
  return std::clamp<std::size_t>(files.rlim_cur / 4, 4, kMaxConnections);
}

std::size_t most_side_connections() {
  return std::min(most_connections() / 2, kMaxSideConnections);
}

IncomingConnections::IncomingConnections(const asio::any_io_executor& io, Receivers receivers)
    : receivers_{std::move(receivers)}, timer_{io}, rest_timer_{io} {
  end_slow_ones();
}

void IncomingConnections::add(asio::ip::tcp::socket socket) {
  std::erase_if(all_, [](const auto& one) { return one.expired(); });
  make_room();
  const auto connection = std::make_shared<IncomingConnection>(
      std::move(socket), receivers_, lifetime_.guard([this](auto client) { await_turn(std::move(client)); }));
  all_.push_back(connection);
  connection->begin();
}

void IncomingConnections::make_room() {
  std::size_t clients = 0;
  std::shared_ptr<IncomingConnection> silent;
  for (const auto& one : all_) {
    const auto open = one.lock();
    if (open == nullptr || !open->is_open_client()) continue;
    ++clients;
    if (silent == nullptr || open->last_heard() < silent->last_heard()) silent = open;
  }
  if (clients >= most_connections()) silent->end("there are too many clients, and it was silent for longest");
}

void IncomingConnections::await_turn(std::shared_ptr<IncomingConnection> client) {
  waiting_.push_back(std::move(client));
  if (!std::exchange(turn_comes_, true)) serve_clients_after({});
}

// Clients are served in turn, and all together for a short time only. Then members, timers and /health have their turn,
// however many clients there are, and whatever they ask.
void IncomingConnections::serve_clients() {
  const ClientTurn turn;
  while (!waiting_.empty()) {
    const auto client = waiting_.front();
    if (client->serve(turn.deadline())) waiting_.push_back(client);
    waiting_.pop_front();
    if (machine_time() >= turn.deadline()) break;
  }
  limit_buffers();
  const std::chrono::nanoseconds rest = turn.rest();
  turn_comes_ = !waiting_.empty() || rest.count() > 0;
  if (turn_comes_) serve_clients_after(rest);
}

void IncomingConnections::serve_clients_after(std::chrono::nanoseconds rest) {
  if (rest.count() == 0) return asio::post(timer_.get_executor(), lifetime_.guard([this] { serve_clients(); }));
  rest_timer_.expires_after(rest);
  rest_timer_.async_wait(lifetime_.guard([this](boost::system::error_code) { serve_clients(); }));
}

// Disconnects the clients with the most bytes, until the rest fits.
void IncomingConnections::limit_buffers() {
  if (machine_time() < buffers_checked_ + core::Duration::ms(10)) return;
  buffers_checked_ = machine_time();
  std::vector<std::shared_ptr<IncomingConnection>> clients;
  for (const auto& one : all_)
    if (auto open = one.lock(); open != nullptr && open->is_open_client() && open->buffered_bytes() > 0)
      clients.push_back(std::move(open));
  std::ranges::sort(clients, {}, &IncomingConnection::buffered_bytes);
  std::size_t total = 0;
  for (const auto& client : clients)
    if ((total += client->buffered_bytes()) > kMaxClientBuffers)
      client->end("clients take too much memory, and it takes most");
}

void IncomingConnections::end_slow_ones() {
  const core::Instant now = machine_time();
  for (const auto& one : all_) {
    const auto open = one.lock();
    if (open == nullptr) continue;
    open->check_access();
    if (open->owes_rest() && now - open->last_heard() > kPatience) open->end("it did not complete a line in time");
    if (open->has_stopped_reading(now)) open->end("does not read its answers");
  }
  timer_.expires_after(std::chrono::seconds(1));
  timer_.async_wait(lifetime_.guard([this](boost::system::error_code error) {
    if (!error) end_slow_ones();
  }));
}

void IncomingConnections::close() {
  timer_.cancel();
  rest_timer_.cancel();
  for (const auto& one : all_)
    if (const auto open = one.lock()) open->close();
}

}  // namespace net
