// A node measures how long its messages wait for its disk, and draws its conclusions.
#include "core/step/disk_delay.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Duration;
using core::Instant;

namespace {

// The leader n3 of three, whose disk does what the test says: a copy, apart from its group.
struct Leader {
  tests::Cluster cluster{tests::group_of(3)};
  core::Node node = settled();
  Instant now = cluster.now();
  core::Effects out;

  core::Node settled() {
    cluster.start_all();
    cluster.settle();
    cluster.run(Duration::s(1));
    return cluster.node(2);
  }
  // For what the heartbeat to n1 waits, after so long without a sync.
  core::After heartbeat(Duration later) {
    out.clear();
    now = now + later;
    node.on_timer(now, core::Timer::heartbeat, out);
    for (const core::Effect& effect : out.list())
      if (effect.kind == core::Effect::Kind::send && effect.to == 0 &&
          out.messages()[effect.index].type() == core::MessageType::heartbeat)
        return effect.after;
    FAIL("there is no heartbeat");
    return {};
  }
};

}  // namespace

TEST_CASE("one message at a time measures the delay") {
  tests::Part part{3, 1};
  core::DiskDelay delay;
  CHECK(delay.so_far(part.now) == Duration{});
  delay.measure(part.next());
  CHECK(tests::sent<core::Heartbeat>(part.out).size() == 1);
  CHECK(part.out.list()[0].to == 1);
  part.now = part.now + Duration::ms(700);
  delay.measure(part.next());
  CHECK(part.out.list().empty());
  CHECK(delay.so_far(part.now) == Duration::ms(700));
  CHECK(delay.on_return(part.now) == Duration::ms(700));
  CHECK(delay.so_far(part.now) == Duration{});
}

TEST_CASE("a leader whose disk hangs falls silent, so that another node leads") {
  Leader leader;
  CHECK(leader.heartbeat(Duration::ms(100)) == core::After::nothing);
  CHECK(leader.heartbeat(Duration::ms(500)) == core::After::nothing);
  CHECK(leader.heartbeat(Duration::s(5)) == core::After::writes);
  leader.node.on_message(leader.now, {.from = 2, .body = core::Heartbeat{}}, leader.out);
  CHECK(leader.heartbeat(Duration::ms(100)) == core::After::nothing);
}

TEST_CASE("a node whose disk stalls again and again is reserved") {
  Leader leader;
  for (int i = 0; i < 6; ++i) {
    leader.heartbeat(Duration::ms(100));
    CHECK_FALSE(leader.node.heartbeat().reserved);
  }
  for (int i = 0; i < 12; ++i) leader.heartbeat(Duration::ms(100));
  CHECK(leader.node.heartbeat().reserved);
}
