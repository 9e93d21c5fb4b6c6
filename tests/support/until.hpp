// Waits in real time for what must happen eventually.
#pragma once

#include <boost/asio/io_context.hpp>
#include <catch2/catch.hpp>
#include <chrono>
#include <thread>

namespace tests {

// A node that has stalled leaves the lead to others for ten seconds, each time.
constexpr std::chrono::seconds kPatience{60};

// Repeats `step` until `holds()`. The test fails after kPatience.
void repeat_until(auto&& step, auto&& holds) {
  const auto end = std::chrono::steady_clock::now() + kPatience;
  while (!holds()) {
    REQUIRE(std::chrono::steady_clock::now() < end);
    step();
  }
}

// For the work of other threads or processes, which have the machine meanwhile.
void until(auto&& holds) {
  repeat_until([] { std::this_thread::sleep_for(std::chrono::milliseconds(10)); }, holds);
}

// For events on the sockets of `io`, which runs meanwhile.
void until(boost::asio::io_context& io, auto&& holds) {
  const auto run_one = [&io] {
    io.restart();
    io.run_one_for(std::chrono::milliseconds(100));
  };
  repeat_until(run_one, holds);
}

}  // namespace tests
