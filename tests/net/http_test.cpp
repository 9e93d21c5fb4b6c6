// The HTTP server: its answers, and its limits for clients.
#include <sys/resource.h>

#include <boost/asio/buffer.hpp>
#include <boost/asio/write.hpp>
#include <catch2/catch.hpp>
#include <deque>

#include "net/http/server.hpp"
#include "net/mesh/incoming_connections.hpp"
#include "tests/support/until.hpp"

namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;

net::HttpSite site_for(const std::string& said) {
  net::HttpSite site;
  site.names = {"other.example", "node.example"};
  site.pages["/"] = [] { return net::HttpAnswer{200, "text/html", "<p>hello"}; };
  site.pages["/ill"] = [] { return net::HttpAnswer{503, "application/json", "{}"}; };
  site.stream = "/events";
  site.greeting = [said](std::string_view last) { return "data: " + said + std::string(last) + "\n\n"; };
  return site;
}

struct Served {
  boost::asio::io_context io;
  net::HttpServer server{io, {boost::asio::ip::address_v4::loopback(), 0}, site_for("after ")};
};

// Sends a request and stores the answer until the server closes the connection.
struct Browser {
  explicit Browser(Served& served, const std::string& says) : socket{served.io} {
    socket.connect(served.server.at());
    boost::asio::write(socket, boost::asio::buffer(says));
    read();
  }
  void read() {
    socket.async_read_some(boost::asio::buffer(bytes), [this](error_code error, std::size_t size) {
      heard.append(bytes.data(), size);
      error ? static_cast<void>(closed = true) : read();
    });
  }
  [[nodiscard]] bool has(std::string_view text) const { return heard.find(text) != std::string::npos; }

  tcp::socket socket;
  std::array<char, 4096> bytes{};
  std::string heard;
  bool closed = false;
};

std::string get(const std::string& path, const std::string& more = "Connection: close\r\n") {
  return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n" + more + "\r\n";
}

// Everything that the server sends in answer to this on one connection.
std::string answer_to(const std::string& says) {
  Served served;
  Browser browser(served, says);
  tests::until(served.io, [&] { return browser.closed; });
  return browser.heard;
}

TEST_CASE("http: a page is served, and not cached", "[http]") {
  const std::string heard = answer_to(get("/"));
  CHECK_THAT(heard, Catch::StartsWith("HTTP/1.1 200 OK\r\n"));
  CHECK_THAT(heard, Catch::EndsWith("\r\n\r\n<p>hello"));
  CHECK_THAT(heard, Catch::Contains("Content-Type: text/html\r\n") && Catch::Contains("Content-Length: 8\r\n"));
  CHECK_THAT(heard, Catch::Contains("Cache-Control: no-store\r\n") && Catch::Contains("default-src 'none'"));
  CHECK_THAT(answer_to(get("/?now=1")), Catch::EndsWith("<p>hello"));
  CHECK_THAT(answer_to(get("/ill")), Catch::StartsWith("HTTP/1.1 503 "));
}

TEST_CASE("http: HEAD is answered as GET, without the body", "[http]") {
  const std::string heard = answer_to("HEAD / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
  CHECK_THAT(heard, Catch::StartsWith("HTTP/1.1 200 OK\r\n") && Catch::Contains("Content-Length: 8\r\n"));
  CHECK_THAT(heard, Catch::EndsWith("\r\n\r\n"));
  const std::string stream = answer_to("HEAD /events HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
  CHECK_THAT(stream, Catch::StartsWith("HTTP/1.1 200 OK\r\n") && Catch::Contains("text/event-stream"));
}

TEST_CASE("http: one connection serves one request after the other", "[http]") {
  const std::string heard = answer_to(get("/", "") + get("/ill"));
  CHECK_THAT(heard, Catch::Contains("<p>helloHTTP/1.1 503 ") && Catch::EndsWith("{}"));
}

TEST_CASE("http: an unknown path is answered with the known ones", "[http]") {
  const std::string heard = answer_to(get("/etc/passwd"));
  CHECK_THAT(heard, Catch::StartsWith("HTTP/1.1 404 "));
  CHECK_THAT(heard, Catch::Contains("\n  /\n  /ill\n  /events\n"));
}

TEST_CASE("http: the server is read-only, and reads no body", "[http]") {
  for (const char* method : {"POST", "PUT", "DELETE", "OPTIONS"}) {
    CAPTURE(method);
    const std::string heard =
        answer_to(std::string(method) + " / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n");
    CHECK_THAT(heard, Catch::StartsWith("HTTP/1.1 405 ") && Catch::Contains("Allow: GET, HEAD\r\n"));
  }
}

TEST_CASE("http: an invalid request is rejected with a reason, and the connection is closed", "[http]") {
  CHECK_THAT(answer_to("{\"type\":\"STATUS\"}\r\n\r\n"), Catch::StartsWith("HTTP/1.1 400 "));
  CHECK_THAT(answer_to("GET / HTTP/9.9\r\n\r\n"), Catch::StartsWith("HTTP/1.1 400 "));
}

TEST_CASE("http: the size of a header is limited", "[http]") {
  const std::string cookie(net::HttpServer::kMaxHeader, 'x');
  CHECK_THAT(answer_to(get("/", "Cookie: " + cookie + "\r\n")), Catch::StartsWith("HTTP/1.1 431 "));
  const std::string shorter(net::HttpServer::kMaxHeader / 2, 'x');
  CHECK_THAT(answer_to(get("/", "Connection: close\r\nCookie: " + shorter + "\r\n")),
             Catch::StartsWith("HTTP/1.1 200 "));
}

TEST_CASE("http: listeners continue after their last event, and get events until they disconnect", "[http]") {
  Served served;
  {
    Browser first(served, get("/events")), again(served, get("/events", "Last-Event-ID: 7-42\r\n"));
    tests::until(served.io, [&] { return served.server.listeners() == 2; });
    served.server.broadcast("event: status\ndata: 1\n\n");
    tests::until(served.io, [&] { return first.has("data: 1\n\n") && again.has("data: 1\n\n"); });
    CHECK_THAT(first.heard, Catch::StartsWith("HTTP/1.1 200 OK\r\n") &&
                                Catch::Contains("Content-Type: text/event-stream\r\n") &&
                                Catch::Contains("\r\n\r\ndata: after \n\n"));
    CHECK_THAT(again.heard, Catch::Contains("\r\n\r\ndata: after 7-42\n\n"));
    CHECK_THAT(first.heard, !Catch::Contains("Content-Length"));
    first.socket.close(), again.socket.close();
    tests::until(served.io, [&] { return served.server.listeners() == 0; });
  }
}

TEST_CASE("http: a listener that does not read is disconnected, others still get events", "[http]") {
  Served served;
  tcp::socket slow(served.io);
  slow.connect(served.server.at());
  boost::asio::write(slow, boost::asio::buffer(get("/events")));
  Browser quick(served, get("/events"));
  tests::until(served.io, [&] { return served.server.listeners() == 2; });
  const std::string event = "data: " + std::string(100'000, 'x') + "\n\n";
  std::size_t told = 0;
  tests::until(served.io, [&] {
    if (quick.heard.size() >= told) served.server.broadcast(event), told += event.size();
    return served.server.listeners() == 1;
  });
  served.server.broadcast("data: last\n\n");
  tests::until(served.io, [&] { return quick.has("data: last\n\n"); });
  CHECK(told < 64u << 20);  // the kernel's buffers, and kMaxQueued
}

TEST_CASE("http: of too many connections, the one that was silent for longest makes room", "[http]") {
  rlimit before{};
  REQUIRE(getrlimit(RLIMIT_NOFILE, &before) == 0);
  const rlimit few{std::min<rlim_t>(before.rlim_cur, 200), before.rlim_max};
  REQUIRE(setrlimit(RLIMIT_NOFILE, &few) == 0);
  Served served;
  std::deque<Browser> crowd;
  for (std::size_t i = 0; i < net::most_side_connections(); ++i) {
    crowd.emplace_back(served, get("/events"));
    tests::until(served.io, [&] { return served.server.listeners() == i + 1; });
  }
  Browser late(served, get("/"));
  tests::until(served.io, [&] { return late.closed && crowd.front().closed; });
  CHECK_THAT(late.heard, Catch::StartsWith("HTTP/1.1 200 "));
  CHECK_FALSE(crowd[1].closed);
  REQUIRE(setrlimit(RLIMIT_NOFILE, &before) == 0);
}

TEST_CASE("http: who calls the server by an unknown name is refused", "[http]") {
  Served served;
  const auto status_for = [&](const std::string& host) {
    Browser browser(served, "GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n");
    tests::until(served.io, [&] { return browser.closed; });
    return browser.heard.substr(9, 3);
  };
  CHECK(status_for("127.0.0.1:8001") == "200");
  CHECK(status_for("LocalHost:8001") == "200");
  CHECK(status_for("[::1]:8001") == "200");
  CHECK(status_for("[::1]") == "200");
  CHECK(status_for("node.example:8001") == "200");  // its name
  CHECK(status_for("rebound.example") == "421");
  CHECK(status_for("localhost.example:8001") == "421");
}

TEST_CASE("http: a destroyed server closes all connections", "[http]") {
  boost::asio::io_context io;
  auto server =
      std::make_unique<net::HttpServer>(io, tcp::endpoint{boost::asio::ip::address_v4::loopback(), 0}, site_for(""));
  tcp::socket listener(io);
  listener.connect(server->at());
  boost::asio::write(listener, boost::asio::buffer(get("/events")));
  tests::until(io, [&] { return server->listeners() == 1; });
  server.reset();
  bool closed = false;
  std::array<char, 4096> bytes{};
  const std::function<void()> read = [&] {
    listener.async_read_some(boost::asio::buffer(bytes),
                             [&](error_code error, std::size_t) { error ? static_cast<void>(closed = true) : read(); });
  };
  read();
  tests::until(io, [&] { return closed; });
  CHECK(closed);
}

}  // namespace
