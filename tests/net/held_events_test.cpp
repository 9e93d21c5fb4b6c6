// Whether the group would lose an event with a member.
#include "net/member/held_events.hpp"

#include <catch2/catch.hpp>

namespace {

using tools::first_unshared_event;
using tools::HeldEvents;

// It has delivered 900 events, of which its log has dropped 700.
HeldEvents voter(const std::string& name, std::vector<tools::EventRange> gaps = {}) {
  return {.name = name, .log_first = 701, .last = 900, .gaps = std::move(gaps), .stays = true};
}

}  // namespace

TEST_CASE("an event is unshared if all members that stay lack it") {
  const HeldEvents leaver = voter("a");
  CHECK(first_unshared_event(leaver, {voter("b", {{51, 800}})}).seq == 51);
  CHECK(first_unshared_event(leaver, {voter("b", {{51, 800}}), voter("c", {{200, 300}})}).seq == 200);
  CHECK(first_unshared_event(leaver, {voter("b", {{51, 199}}), voter("c", {{200, 300}})}).seq == 0);
  HeldEvents also_leaves = voter("c");
  also_leaves.stays = false;
  CHECK(first_unshared_event(leaver, {also_leaves}).seq == 0);
  CHECK(first_unshared_event(leaver, {also_leaves, voter("b", {{51, 800}})}).wanted_by == "b");
}

TEST_CASE("events that the leaver lacks too, or that nobody has room for, are not unshared") {
  const HeldEvents leaver = voter("a", {{1, 100}});
  CHECK(first_unshared_event(leaver, {voter("b", {{1, 100}})}).seq == 0);
  CHECK(first_unshared_event(leaver, {voter("b", {{1, 101}})}).seq == 101);
  HeldEvents keeps_less = voter("b");
  keeps_less.first = 500;
  CHECK(first_unshared_event(leaver, {keeps_less}).seq == 0);
  CHECK(first_unshared_event(leaver, {keeps_less, voter("c", {{1, 800}})}).seq == 101);
}

TEST_CASE("a member that lags needs the leaver only if it is behind its log") {
  HeldEvents lags = voter("b");
  lags.last = 700;
  CHECK(first_unshared_event(voter("a"), {lags}).seq == 0);
  lags.last = 699;
  CHECK(first_unshared_event(voter("a"), {lags}).seq == 700);
  CHECK(first_unshared_event(voter("a"), {HeldEvents{.name = "silent"}}).seq == 1);
}

TEST_CASE("a member whose list of gaps may be cut off is awaited") {
  HeldEvents leaver = voter("a");
  leaver.first = 500;
  HeldEvents other = voter("b");
  for (core::Seq seq = 2; other.gaps.size() + 1 < tools::kMostListedGaps; seq += 2) other.gaps.push_back({seq, seq});
  CHECK(first_unshared_event(leaver, {other}).seq == 0);
  other.gaps.push_back({400, 400});
  CHECK(first_unshared_event(leaver, {other}).wanted_by == "b");
}
