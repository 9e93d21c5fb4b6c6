// Large messages: fragments, two at a time.
#include "core/step/large_messages.hpp"

#include <catch2/catch.hpp>
#include <deque>

#include "tests/core/part.hpp"

using core::Duration;
using core::Fragment;
using core::FragmentAck;
using core::LargeMessages;

namespace {

core::EventRef event_of(std::size_t bytes, std::uint64_t number = 1) {
  return std::make_shared<const core::Event>(
      core::Event{{0, number}, {}, {}, std::string(bytes, static_cast<char>('a' + number)), {}});
}

// n1 sends to n2.
struct Link {
  tests::Part sender{3, 0}, receiver{3, 1};
  core::FailureDetector links = tests::peers_at(sender, {1, 2}).links();
  std::vector<core::Message> complete{};
  Duration round_trip = Duration::ms(1);
  std::int64_t ns_per_byte = 0;
  core::Instant free{};  // when the link can take more
  struct Sent {
    Fragment fragment;
    core::Instant answered;
  };
  std::deque<Sent> under_way{};
  std::vector<std::size_t> sizes{};  // of all fragments, in order

  void send(std::size_t bytes, std::uint64_t number = 1) {
    sender.context().send(1, core::Submit{0, {event_of(bytes, number)}});
  }
  void collect() {
    for (Fragment& fragment : tests::sent<Fragment>(sender.out)) {
      sizes.push_back(fragment.bytes.size());
      free = std::max(free, sender.now) + Duration{ns_per_byte * static_cast<std::int64_t>(sizes.back())};
      under_way.push_back({std::move(fragment), free + round_trip});
    }
    sender.out.clear();
  }
  // One fragment arrives, and its answer; false: none is under way.
  bool step() {
    collect();
    if (under_way.empty()) return false;
    const Sent next = std::move(under_way.front());
    under_way.pop_front();
    take(next.fragment);
    sender.now = next.answered;
    for (const FragmentAck& ack : tests::sent<FragmentAck>(receiver.out)) sender.large.on_ack(sender.context(), 1, ack);
    receiver.out.clear();
    return true;
  }
  // Until nothing is left. Returns the largest fragment's size.
  std::size_t run() {
    sizes.clear();
    while (step()) {
    }
    return sizes.empty() ? 0 : *std::ranges::max_element(sizes);
  }
  // How many fragments a message of 3 MB needs, once the window has grown.
  std::size_t usual() {
    for (const std::uint64_t number : {1U, 3U}) send(3'000'000, number), run();
    return sizes.size();
  }
  void lose() {
    collect();
    REQUIRE_FALSE(under_way.empty());
    under_way.pop_front();
  }
  void take(const Fragment& fragment) {
    if (auto whole = receiver.large.on_fragment(receiver.context(), 0, fragment)) complete.push_back(std::move(*whole));
  }
};

}  // namespace

TEST_CASE("an event that is larger than a piece goes in fragments, a smaller one at once") {
  Link link;
  link.send(core::kPieceBytes);
  CHECK(tests::sent<core::Submit>(link.sender.out).size() == 1);
  link.sender.out.clear();
  link.send(core::kPieceBytes + 1);
  CHECK(tests::sent<core::Submit>(link.sender.out).empty());
  link.collect();
  CHECK(link.under_way.size() == 2);
  link.run();
  REQUIRE(link.complete.size() == 1);
  CHECK(*std::get<core::Submit>(link.complete[0].body).events[0] == *event_of(core::kPieceBytes + 1));
}

TEST_CASE("fragments occupy the link for about a quarter of a heartbeat interval") {
  Link link;
  const Duration interval = link.sender.config.timing.heartbeat_interval;
  link.send(4'000'000, 1);
  CHECK(link.run() == 1 << 19);
  link.ns_per_byte = interval.ns / (64 << 10);
  link.send(4'000'000, 2);
  link.run();
  const std::size_t thin = link.sizes[link.sizes.size() / 2];
  CHECK((thin >= 4 << 10 && thin <= 16 << 10));          // one passes while another waits
  link.ns_per_byte = 0, link.round_trip = interval * 3;  // a long way is no reason for small ones
  link.send(4'000'000, 3);
  CHECK(link.run() == 1 << 19);
}

TEST_CASE("messages wait for those before them") {
  Link link;
  link.send(300'000, 1), link.send(300'000, 2);
  CHECK(link.sender.large.is_sending(1));
  link.run();
  REQUIRE(link.complete.size() == 2);
  CHECK(std::get<core::Submit>(link.complete[1].body).events[0]->id.number == 2);
  CHECK_FALSE(link.sender.large.is_sending(1));
}

TEST_CASE("a lost fragment is repeated at once, not the whole message") {
  Link link;
  const std::size_t usual = link.usual();
  link.send(3'000'000, 2);
  link.step(), link.step();
  link.lose();
  link.run();
  CHECK(link.complete.size() == 3);
  CHECK(link.sizes.size() <= usual + 2);
}

TEST_CASE("when all that is under way is lost, time tells") {
  Link link;
  link.send(300'000);
  link.step(), link.step();
  link.collect();
  link.under_way.clear();
  link.sender.large.on_heartbeat(link.sender.next(), link.links);
  CHECK(link.sender.out.list().empty());  // it may be late
  link.sender.now = link.sender.now + link.sender.config.timing.heartbeat_interval;
  link.sender.large.on_heartbeat(link.sender.next(), link.links);
  link.collect();
  REQUIRE(link.under_way.size() == 2);
  CHECK(link.under_way[0].fragment.offset > 0);
  link.run();
  CHECK(link.complete.size() == 1);
}

TEST_CASE("a network that repeats messages causes no more repeats") {
  Link link;
  const std::size_t usual = link.usual();
  link.send(3'000'000, 2);
  link.collect();
  link.under_way.push_front(link.under_way.front());
  link.run();
  CHECK(link.sizes.size() <= usual);
}

TEST_CASE("what comes twice, late or in part changes nothing") {
  Link link;
  link.send(200'000);
  const Fragment first = tests::sent<Fragment>(link.sender.out)[0];
  link.run();
  link.take(first);
  CHECK(link.complete.size() == 1);
  Fragment wrong = first;
  wrong.number += 1, wrong.offset = first.total - 1;
  link.take(wrong);
  wrong.total = UINT64_MAX;
  link.take(wrong);
  CHECK(link.complete.size() == 1);
}

TEST_CASE("a receiver that has restarted gets the message from its beginning") {
  Link link;
  link.send(300'000);
  link.step(), link.step(), link.step();
  link.receiver.large = {};
  link.run();
  CHECK(link.complete.size() == 1);
}

TEST_CASE("messages to a peer that is gone are forgotten") {
  Link link;
  link.send(300'000);
  link.links.suspect(1);
  link.sender.large.on_heartbeat(link.sender.next(), link.links);
  CHECK_FALSE(link.sender.large.is_sending(1));
}

TEST_CASE("no answer is expected before the event could have reached others, too") {
  Link link;
  link.send(300'000);
  CHECK(link.sender.large.awaits_answer(1, link.sender.now));
  link.round_trip = Duration::ms(10);
  link.run();
  CHECK(link.sender.large.awaits_answer(1, link.sender.now + Duration::ms(50)));
  CHECK_FALSE(link.sender.large.awaits_answer(1, link.sender.now + Duration::s(1)));
  CHECK_FALSE(link.sender.large.awaits_answer(2, link.sender.now));
}

TEST_CASE("only the first fragments wait for the disk") {
  Link link;
  link.sender.large.send(link.sender.context(), 1,
                         LargeMessages::encode({.from = 0, .body = core::Submit{0, {event_of(300'000)}}}));
  const auto waits = [&] {
    for (const core::Effect& effect : link.sender.out.list())
      if (effect.after != core::After::nothing) return true;
    return false;
  };
  CHECK(waits());
  link.step();
  REQUIRE_FALSE(link.sender.out.list().empty());
  CHECK_FALSE(waits());  // the message has left, so what it tells is on the disk
}
