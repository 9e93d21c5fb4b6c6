// When a node leaves the lead to others.
#include "core/placement/reserve.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Duration;
using core::Role;

namespace {

struct Reserved {
  tests::Part part{3, 2};
  core::Reserve reserve{};

  void heartbeats(int count, Duration stall = {}) {
    for (int i = 0; i < count; ++i) {
      part.now = part.now + part.config.timing.heartbeat_interval;
      reserve.on_stall(part.config, stall);
      reserve.on_heartbeat(part.context(), false);
    }
  }
};

}  // namespace

TEST_CASE("a node that lacks what was committed a heartbeat ago is reserved") {
  core::Config config = tests::Part{3, 0}.config;
  core::Reserve reserve;
  reserve.on_commit_reported(config, 0, 100);  // its log was not compared with the leader's yet
  CHECK(reserve.holds(Role::follower));
  reserve.on_commit_reported(config, 99, 200);
  CHECK(reserve.holds(Role::follower));
  reserve.on_commit_reported(config, 200, 900);  // what came since then it may lack
  CHECK_FALSE(reserve.holds(Role::follower));
  reserve.on_commit_reported(config, 899, 900);
  CHECK(reserve.holds(Role::follower));
  CHECK_FALSE(reserve.holds(Role::leader));  // it has fetched the log
  config.takeover = core::Takeover::eager;
  reserve.on_commit_reported(config, 0, 900);
  CHECK_FALSE(reserve.holds(Role::follower));
}

TEST_CASE("a node that stalls again and again is slow, also for some time after") {
  Reserved r;
  r.heartbeats(4, Duration::ms(300));
  CHECK_FALSE(r.reserve.holds(Role::leader));
  CHECK_FALSE(r.reserve.steady());
  r.heartbeats(1, Duration::ms(300));
  CHECK(r.reserve.holds(Role::leader));
  CHECK(r.reserve.holds(Role::follower));
  const core::Timing& timing = r.part.config.timing;
  const auto least = static_cast<int>(timing.election_timeout.ns * 2 / timing.heartbeat_interval.ns);
  r.heartbeats(least - 1);
  CHECK(r.reserve.steady());
  CHECK_FALSE(r.reserve.holds(Role::leader));
  CHECK(r.reserve.holds(Role::follower));
  r.heartbeats(1);
  CHECK_FALSE(r.reserve.holds(Role::follower));
}

TEST_CASE("short or rare stalls do not count") {
  Reserved r;
  r.heartbeats(50, Duration::ms(200));
  CHECK(r.reserve.steady());
  for (int i = 0; i < 20; ++i) r.heartbeats(1, Duration::s(2)), r.heartbeats(3);
  CHECK_FALSE(r.reserve.holds(Role::follower));
}
