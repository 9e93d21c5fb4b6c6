#include "sim/judge/steps/leader_logs.hpp"

#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

TEST_CASE("the logs of leaders form a tree, and a commit on an abandoned branch is a loss") {
  sim::LeaderLogs logs{records::group_of(3).group};
  logs.begin(1, {});
  logs.begin(2, {1, 5});
  logs.begin(3, {1, 7});
  CHECK(logs.leader_has(2, {1, 5}));
  CHECK_FALSE(logs.leader_has(2, {1, 6}));
  CHECK(logs.leader_has(3, {1, 6}));
  CHECK_FALSE(logs.leader_has(3, {2, 6}));
  CHECK_FALSE(logs.contains({3, 8}, {3, 9}));

  logs.find(1)->committed = 5;
  CHECK_FALSE(logs.loss_of_commit(1));
  CHECK_FALSE(logs.loss_at_leader(3));
  logs.find(2)->committed = 6;
  CHECK(logs.loss_of_commit(2));
  CHECK(logs.loss_at_leader(3));
}
