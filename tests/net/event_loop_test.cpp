// The event loop does what io.run() does, and leaves the processor alone when there is little to do.
#include "net/runtime/event_loop.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <catch2/catch.hpp>
#include <ctime>
#include <functional>
#include <stdexcept>

namespace {

namespace asio = boost::asio;

// Handlers that follow each other closely, so that the loop polls; then `last`.
struct Burst {
  asio::io_context io;
  asio::steady_timer timer{io};
  std::function<void()> last;
  int left = 100;

  void next() {
    if (--left == 0) return last();
    timer.expires_after(std::chrono::microseconds(10));
    timer.async_wait([this](auto) { next(); });
  }
  void run() { next(), net::run_event_loop(io); }
};

}  // namespace

TEST_CASE("the event loop ends when it is stopped or has no work, and lets exceptions through") {
  Burst ends, stops, throws;
  ends.last = [] {};
  ends.run();
  CHECK(ends.left == 0);
  const auto work = asio::make_work_guard(stops.io);
  stops.last = [&] { stops.io.stop(); };
  stops.run();
  CHECK(stops.left == 0);
  throws.last = [] { throw std::runtime_error("the disk is full"); };
  CHECK_THROWS_WITH(throws.run(), "the disk is full");
}

TEST_CASE("the event loop sleeps again after a burst") {
  Burst burst;
  std::clock_t used = CLOCKS_PER_SEC;
  burst.last = [&] {
    burst.timer.expires_after(std::chrono::milliseconds(400));
    burst.timer.async_wait([&used, before = std::clock()](auto) { used = std::clock() - before; });
  };
  burst.run();
  CHECK(used < CLOCKS_PER_SEC / 10);
}
