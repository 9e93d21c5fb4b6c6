#include <catch2/catch.hpp>

#include <numeric>

#include "net/discovery/peer_check.hpp"

TEST_CASE("a disk is an old copy if a peer has seen a start, a position or an event that it lacks") {
  std::vector<std::uint64_t> starts{10, 20, 30};
  const auto beyond = [&](const net::SeenPeer& seen, std::uint64_t last_event = 0) {
    return std::string(net::seen_beyond({5, starts, {2, 100}, {3, 90}, 7}, {.disk = seen, .last_event = last_event}));
  };
  CHECK(beyond({5, 20, {2, 100}}, 7).empty());
  CHECK(beyond({5, 10, {1, 500}}).empty());  // a later leader may have cut the log
  CHECK(beyond({5, 30, {3, 90}}).empty());
  CHECK(beyond({0, 25, {9, 900}}, 99).empty());  // of a memory that is known to be lost
  CHECK(beyond({5, 25}) == "a later start");
  CHECK(beyond({6}) == "a later start");
  CHECK(beyond({5, 20, {2, 101}}) == "later promises or entries");
  CHECK(beyond({5, 30, {3, 91}}) == "later promises or entries");
  CHECK(beyond({5}, 8) == "later events");
  CHECK(beyond({5, 3}) == "a later start");
  starts.resize(net::GroupFile::kMostStarts);
  std::iota(starts.begin(), starts.end(), 10U);
  CHECK(beyond({5, 3}).empty());  // the list has dropped it
}
