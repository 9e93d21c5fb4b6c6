// Callbacks that outlive the object that started them.
#include <catch2/catch.hpp>

#include "net/port/lifetime_token.hpp"

TEST_CASE("a guarded callback runs only while its owner exists") {
  int sum = 0;
  auto owner = std::make_unique<net::LifetimeToken>();
  auto callback = owner->guard([&sum](int value) { sum += value; });
  callback(2);
  callback(3);
  owner.reset();
  callback(4);
  CHECK(sum == 5);
}
