// Members get their places by the order of events, also at nodes that have missed some events.
#include <catch2/catch.hpp>

#include "net/discovery/membership.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"
#include "tests/net/peers.hpp"

namespace {

using net::Membership;
using tests::bootstrap_config;
using tests::peer;

Membership three() {
  return Membership(bootstrap_config({1, 2, 3}));
}

}  // namespace

TEST_CASE("new members get the next places in the order of their admission, each once") {
  Membership membership = three();
  const net::Peer seven = peer(7), six = peer(6), moved = peer(7, 8000, 2), eight = peer(8);
  CHECK_FALSE(membership.apply(1, nullptr));
  CHECK(membership.apply(2, &seven));
  CHECK(membership.apply(3, &six));
  CHECK_FALSE(membership.apply(3, &eight));  // known: a restarted node delivers again
  CHECK(membership.apply(4, &moved));
  CHECK_FALSE(membership.apply(5, &seven));  // its old address
  CHECK(membership.place_of({0, 7}) == 3);
  CHECK(membership.place_of({0, 6}) == 4);
  CHECK(membership.peers()[3].address == moved.address);
  CHECK(membership.full());
  CHECK_FALSE(membership.apply(6, &eight));
  CHECK(membership.place_of({0, 8}) == core::kNobody);
  CHECK(membership.as_of() == 6);
}

TEST_CASE("a node that has missed events waits for the members from one that has not") {
  const net::Peer four = peer(4), five = peer(5);
  Membership whole = three(), holed = three();
  whole.apply(10, &four);
  holed.apply(3, nullptr);
  holed.skip_to(12);
  CHECK_FALSE(holed.complete());
  CHECK_FALSE(holed.apply(13, &five));  // its place is not known yet
  CHECK(holed.place_of({0, 5}) == core::kNobody);
  CHECK_FALSE(holed.merge(whole));  // it is complete only up to 10
  whole.apply(12, nullptr);
  CHECK(holed.merge(whole));
  CHECK(holed.complete());
  CHECK(holed.place_of({0, 4}) == 3);
  CHECK(holed.place_of({0, 5}) == 4);
  CHECK(holed.as_of() == 13);
  whole.apply(13, &five);
  CHECK(whole.to_json() == holed.to_json());
}

TEST_CASE("of two addresses the one with the later boot is used") {
  Membership membership = three();
  CHECK(membership.update_address(peer(2, 7000, 5)));
  CHECK_FALSE(membership.update_address(peer(2, 9000, 4)));
  CHECK_FALSE(membership.update_address(peer(2, 7000, 5)));
  CHECK(membership.update_address(peer(2, 9000, 6)));
  CHECK_FALSE(membership.update_address(peer(9)));
  Membership other = three();
  other.update_address(peer(2, 7000, 5));
  CHECK_FALSE(membership.merge(other));
  CHECK(other.merge(membership));
  CHECK(other.peers()[1].address == peer(2, 9000, 6).address);
  Membership stranger(bootstrap_config({1, 2, 4}));
  CHECK_FALSE(stranger.merge(membership));
}

TEST_CASE("the members are equal after JSON, and invalid JSON is rejected") {
  Membership membership = three();
  const net::Peer four = peer(4);
  membership.apply(9, &four);
  CHECK(Membership::from_json(membership.to_json()).to_json() == membership.to_json());
  net::Json broken = membership.to_json();
  SECTION("not the founders") {
    broken["residents"].erase(0);
  }
  SECTION("one twice") {
    broken["residents"].push_back(broken["residents"][3]);
  }
  SECTION("more than there are places") {
    for (std::uint64_t id = 5; id < 9; ++id) broken["residents"].push_back(net::to_json(peer(id)));
  }
  SECTION("no address") {
    broken["residents"][3]["host"] = "nowhere";
  }
  CHECK_THROWS_AS(Membership::from_json(broken), net::BadValue);
}

TEST_CASE("all members derive the same config from the list of founders, and later members rank below founders") {
  core::Config settings;
  settings.timing.heartbeat_interval = core::Duration::ms(50);
  const core::Config config = net::config_of(bootstrap_config({1, 2, 3}), settings);
  CHECK(config.size() == 5);
  CHECK(config.members[4].name == "place-4");
  CHECK(config.members[3].id == core::Id128{0, 4});  // no founder's
  CHECK_FALSE(config.members[4].founder);
  CHECK(config.outranks(0, 4));
  CHECK(config.outranks(4, 3));
  CHECK(config.digest == net::config_of(bootstrap_config({1, 2, 3}), settings).digest);
  CHECK(config.digest != net::config_of(bootstrap_config({1, 2, 4}), settings).digest);
}

TEST_CASE("ids are whole numbers or UUIDs") {
  CHECK(net::text_of({0, 42}) == "42");
  const core::Id128 id = net::make_id();
  CHECK(net::id_in(net::text_of(id)) == id);
  CHECK((id.high >> 12 & 15) == 7);
  CHECK((id.low >> 62) == 2);
  CHECK(net::id_in("018f3e6c-0000-7000-8000-000000000002") == core::Id128{0x018f3e6c00007000, 0x8000000000000002});
  CHECK_FALSE(net::id_in("018f3e6c-0000-7000-8000-00000000000g"));
  CHECK_FALSE(net::id_in("-4"));
  CHECK_FALSE(net::id_in(""));
}

namespace {

core::Event reuse(std::uint64_t id, core::Member place, core::Seq as_of) {
  const core::Submission made = net::admission_of(peer(id), net::PlaceReuse{place, as_of, 77});
  return {core::EventId::of(0, 1), {}, made.type, made.payload, {}};
}

core::Event new_voters() {
  return {core::EventId::made_in(1, 2), {}, "voters_changed", "0 1", {}};
}

}  // namespace

TEST_CASE("a used place is given away only if neither voters nor places have changed meanwhile") {
  Membership membership = three();
  membership.apply(5, new_voters());
  CHECK_FALSE(membership.apply(6, reuse(7, 2, 4)));
  CHECK(membership.apply(7, reuse(7, 2, 5)));
  CHECK_FALSE(membership.apply(8, reuse(8, 2, 5)));
  CHECK_FALSE(membership.apply(9, reuse(8, 4, 8)));  // never used
  CHECK(membership.place_of({0, 7}) == 2);
  CHECK(membership.tenure_of(2) == net::Tenure{7, 77});
  CHECK_FALSE(membership.update_address(peer(3, 9000, 9)));
}

TEST_CASE("a node that has missed the reuse of a place decides later ones as the others do") {
  Membership whole = three(), behind = three();
  whole.apply(5, reuse(7, 2, 4));
  whole.apply(6, reuse(3, 0, 5));  // the former member, in another place
  whole.apply(10, new_voters());
  const Membership told = Membership::from_json(whole.to_json());
  behind.skip_to(10);
  for (Membership* one : {&whole, &behind}) one->apply(11, reuse(8, 1, 9)), one->apply(12, reuse(9, 1, 10));
  CHECK(behind.merge(told));
  CHECK(behind.to_json() == whole.to_json());
  CHECK(behind.place_of({0, 9}) == 1);
  CHECK_FALSE(behind.merge(three()));
}

TEST_CASE("a restored group has one member, in a founder's place only under that name") {
  const auto restored = [](std::uint64_t id) {
    return Membership::from_json(
        Membership::restored(bootstrap_config({1, 2, 3}), peer(id).identity, {9, 1}).to_json());
  };
  CHECK(restored(2).place_of({0, 2}) == 1);
  CHECK(restored(0).place_of({0, 0}) == 3);
  CHECK(restored(2).place_of({0, 1}) == core::kNobody);
  CHECK(restored(2).full());
}
