#include "tools/live/remote/line_socket.hpp"

#include <poll.h>

#include <array>
#include <chrono>

#include "net/member/key_file.hpp"
#include "net/wire/json_value.hpp"
#include "net/wire/limits.hpp"
#include "tools/base/quick_json/quick_json.hpp"
#include "tools/live/remote/find_nodes.hpp"

namespace tools {

LineSocket::LineSocket(const ContactOptions& contact) : LineSocket{contact.group, contact.key, named_key_of(contact)} {}

LineSocket::LineSocket(std::string group, KeyOptions key, std::shared_ptr<net::Credentials> credentials)
    : group_{std::move(group)},
      key_{std::move(key)},
      credentials_{std::move(credentials)},
      link_{io_,
            {.token = key_.token,
             .credentials = credentials_.get(),
             .max_line = net::kMaxMessageBytes,
             .time_limit = true},
            {.on_open = [this] { state_ = State::open; },
             .on_line = [this](std::string line) { on_line(std::move(line)); },
             .on_close = [this](const std::string&) { state_ = State::closed; }}} {}

// So a command that runs for long outlives a change of them.
void LineSocket::reread_secrets() {
  if (const auto token = reread_token(key_.token_file)) link_.set_token(*token);
  std::error_code ignored;
  if (credentials_ == nullptr || !std::filesystem::is_regular_file(key_.file, ignored)) return;
  try {
    credentials_->keys = net::GroupKeys::read(key_.file, group_);
  } catch (const net::KeyError&) {
    return;
  }
}

bool LineSocket::connect(const boost::asio::ip::tcp::endpoint& to, core::Duration patience) {
  close();
  reread_secrets();
  state_ = State::connecting;
  link_.connect(to);
  io_.restart();
  const auto end = std::chrono::steady_clock::now() + std::chrono::nanoseconds{patience.ns};
  while (state_ == State::connecting)
    if (io_.run_one_until(end) == 0) close();
  return open();
}

void LineSocket::close() {
  link_.close();
  state_ = State::closed;
  lines_.clear();
  bytes_ = 0;
}

void LineSocket::on_line(std::string line) {
  bytes_ += sizeof line + line.size();
  lines_.push_back(std::move(line));
}

// Reads no further while many lines wait for the command.
bool LineSocket::run_ready_handlers() {
  io_.restart();
  bool any = false;
  while (bytes_ < net::kMaxPayload && io_.poll_one() > 0) any = true;
  return any;
}

LineSocket::Ready LineSocket::wait(int timeout_ms, int other) {
  link_.flush();
  const bool before = run_ready_handlers();
  const auto wanted = static_cast<short>(POLLIN | (link_.writing() ? POLLOUT : 0));
  std::array<pollfd, 2> files{pollfd{link_.descriptor(), wanted, 0}, pollfd{other, POLLIN, 0}};
  poll(files.data(), files.size(), before || !open() ? 0 : timeout_ms);
  if (files[0].revents != 0) run_ready_handlers();
  return {.socket = before || files[0].revents != 0, .other = files[1].revents != 0};
}

net::Json LineSocket::ask(net::Json request, core::Duration patience) {
  request["group"] = group_;
  send(net::dumped(request));
  const auto ms = static_cast<int>(std::clamp<std::int64_t>(patience.ns / 1'000'000, 1, INT32_MAX));
  std::optional<std::string> line;
  while (!(line = next_line()))
    if (!open() || !wait(ms).socket) return close(), net::Json::object();  // a late answer would pass for the next
  net::Json answer = net::parse_received(*line, &parse_quickly);
  return answer.is_object() ? std::move(answer) : net::Json::object();
}

std::optional<std::string> LineSocket::next_line() {
  if (lines_.empty()) return std::nullopt;
  std::string line = std::move(lines_.front());
  lines_.pop_front();
  bytes_ -= sizeof line + line.size();
  return line;
}

}  // namespace tools
