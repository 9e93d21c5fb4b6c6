// Waits for events on real sockets without sleeping.
#pragma once

#include <boost/asio/io_context.hpp>
#include <catch2/catch.hpp>
#include <chrono>

namespace tests {

// For what must happen eventually. A node that has stalled leaves the lead to others for ten seconds, each time.
constexpr std::chrono::seconds kPatience{60};

// Runs until `holds()`. The test fails after kPatience.
void until(boost::asio::io_context& io, auto&& holds) {
  const auto end = std::chrono::steady_clock::now() + kPatience;
  while (!holds()) {
    REQUIRE(std::chrono::steady_clock::now() < end);
    io.restart();
    io.run_one_for(std::chrono::milliseconds(100));
  }
}

}  // namespace tests
