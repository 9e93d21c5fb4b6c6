#include "net/client/line_call.hpp"

#include <chrono>
#include <utility>

#include "net/wire/limits.hpp"

namespace net {

LineCall::LineCall(asio::io_context& io, std::string line, std::function<void(const Answer&)> then,
                   Credentials* credentials)
    : timeout_{io},
      then_{std::move(then)},
      link_{io,
            {.credentials = credentials, .max_line = kMaxClientLine, .time_limit = true},
            {.on_open = [this, line = std::move(line)] { wait(std::chrono::seconds(2)), link_.send(line); },
             .on_line =
                 [this](const std::string& answer) {
                   end({answer, ""});
                 },
             .on_close =
                 [this](const std::string& why) {
                   end({"", why, !link_.denial().empty()});
                 }}} {}

void LineCall::begin(asio::io_context& io, const asio::ip::tcp::endpoint& to, std::string line,
                     std::function<void(const Answer&)> then, Credentials* credentials) {
  const auto call = std::make_shared<LineCall>(io, std::move(line), std::move(then), credentials);
  call->wait(std::chrono::hours(1));  // the link has its own limits until it is open
  call->link_.connect(to);
}

void LineCall::wait(asio::steady_timer::duration longest) {
  timeout_.expires_after(longest);
  timeout_.async_wait([self = shared_from_this(), before = link_.begun_line_bytes()](boost::system::error_code error) {
    constexpr std::size_t kLeastProgress = 1 << 10;  // a large answer on a thin link gets its time
    if (error) return;
    if (self->link_.begun_line_bytes() > before + kLeastProgress) return self->wait(std::chrono::seconds(2));
    self->end({"", "no answer within 2 s"});
  });
}

void LineCall::end(const Answer& answer) {
  const auto then = std::exchange(then_, nullptr);
  if (!then) return;
  timeout_.cancel();
  link_.close();
  then(answer);
}

}  // namespace net
