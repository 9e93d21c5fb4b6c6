#include "net/client/line_link.hpp"

#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <istream>
#include <utility>
#include "net/secure/token.hpp"

namespace net {

using boost::system::error_code;

// Wraps a callback so that it does nothing once this object or the current connection is gone.
auto LineLink::guard(auto then) {
  return lifetime_.guard([this, then = std::move(then), connection = connection_](const auto&... result) {
    if (connection == connection_) then(result...);
  });
}

void LineLink::connect(const asio::ip::tcp::endpoint& to) {
  close();
  socket_.async_connect(to, guard([this](error_code error) {
                          if (error) return end(error.message());
                          socket_.set_option(asio::ip::tcp::no_delay(true), error);
                          read();
                          if (!token_.empty()) send(token_line(token_));
                          handlers_.on_open();
                        }));
}

void LineLink::close() {
  ++connection_;
  error_code ignored;
  socket_.close(ignored);
  socket_ = asio::ip::tcp::socket(io_);
  received_.consume(received_.size());
  lines_.clear();
}

void LineLink::end(const std::string& why) {
  close();
  handlers_.on_close(why);
}

void LineLink::read() {
  asio::async_read_until(socket_, received_, '\n', guard([this](error_code error, std::size_t) {
                           if (error) return end(error.message());
                           std::istream stream(&received_);
                           std::string line;
                           std::getline(stream, line);
                           if (line == kTokenNeeded) return end("the server needs the right --token");
                           const std::uint64_t connection = connection_;
                           handlers_.on_line(line);
                           if (connection == connection_) read();
                         }));
}

void LineLink::send(std::string line) {
  lines_.push_back(std::move(line) + "\n");
  if (lines_.size() == 1) write();
}

void LineLink::write() {
  asio::async_write(socket_, asio::buffer(lines_.front()), guard([this](error_code error, std::size_t) {
                      if (error) return end(error.message());
                      lines_.pop_front();
                      if (!lines_.empty()) write();
                    }));
}

}  // namespace net
