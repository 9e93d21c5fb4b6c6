// The pace of a leader, and the trials of those that want to replace it.
#include "core/placement/link_fitness.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Challenge;
using core::Duration;
using core::LinkFitness;

namespace {

// n3 of three, with a heartbeat every 100 ms. Only n1 answers, and each answer arrives twice.
struct Tried {
  tests::Part part{3, 2};
  core::ReplicatedLog log = tests::log_of(part, {1});
  LinkFitness fitness;
  std::size_t padding = 0;  // of the last probes to one peer
  int bursts = 0;           // of the last challenge

  Tried() {
    part.config.timing.heartbeat_interval = Duration::ms(100);
    part.config.timing.answer_timeout = Duration::s(1);
    part.config.timing.election_timeout = Duration::s(5);
  }
  void wait(std::int64_t ms) { part.now = part.now + Duration::ms(ms); }
  void lead(int heartbeats) {
    for (int i = 0; i < heartbeats; ++i) {
      wait(100);
      fitness.on_leading(part.next(), log);
    }
  }
  bool answer(std::int64_t ms, std::size_t most = SIZE_MAX) {
    const std::vector<core::Probe> probes = tests::sent<core::Probe>(part.out);
    if (probes.empty()) return false;
    padding = probes.size() / 2 * probes[0].padding.size();
    part.out.clear();
    wait(ms);
    for (std::size_t i = 0; i < std::min(probes.size() / 2, most); ++i)
      for (int copy = 0; copy < 2; ++copy)
        if (fitness.on_probe_ack(part.context(), 0, {probes[i * 2].sent, 0}, 2)) return true;
    return false;
  }
  bool passes(Challenge kind, std::uint64_t leaders_ms, std::int64_t own_ms, std::size_t answers = SIZE_MAX) {
    const std::uint64_t rate = leaders_ms == 0 ? 0 : core::kWindowBytes * 1'000 / leaders_ms;
    REQUIRE_FALSE(fitness.challenge(part.next(), kind, rate, core::MemberSet::all(3), 2));
    REQUIRE_FALSE(answer(own_ms));
    bool passed = false;
    for (bursts = 0; bursts < 20 && !passed; ++bursts) passed = answer(own_ms, answers);
    wait(10'000);
    fitness.on_following(part.next(), 0);
    return passed;
  }
  void receive(std::int64_t sent_ms, std::size_t bytes = 0) {
    const core::Instant sent = core::Instant{} + Duration::ms(sent_ms);
    fitness.on_message_of_leader(part.context(),
                                 {.from = 1, .body = core::Probe{{}, std::string(bytes, ' ')}, .sent = sent}, 0);
  }
  [[nodiscard]] bool is_slow() const { return LinkFitness::is_slow(part.config, fitness.reported_rate(part.config)); }
};

}  // namespace

TEST_CASE("a leader measures its pace only while entries wait, or when it is asked to") {
  Tried leader;
  leader.log.commit_to(leader.part.context(), 1, 1);
  leader.lead(2);
  CHECK(leader.part.out.list().empty());
  leader.fitness.measure_soon();
  leader.lead(1);
  leader.answer(80);
  CHECK(leader.fitness.own_rate(leader.part.config) == core::kWindowBytes * 1'000 / 80 + 1);
}

TEST_CASE("a leader is slow in its third trial, and quick again with the first that it passes") {
  Tried leader;
  leader.lead(7);
  CHECK_FALSE(leader.is_slow());
  leader.lead(2);
  CHECK(leader.is_slow());
  CHECK(leader.fitness.unfit());
  leader.answer(10);
  CHECK(leader.fitness.own_rate(leader.part.config) == 0);
  CHECK_FALSE(leader.fitness.unfit());
}

TEST_CASE("a node matches a leader with up to twice its pace, and outdoes it with a quarter") {
  Tried node;
  CHECK(node.passes(Challenge::match, 0, 90));
  CHECK_FALSE(node.passes(Challenge::match, 0, 110));
  CHECK(node.fitness.unfit());
  CHECK(node.passes(Challenge::match, 70, 130));
  CHECK_FALSE(node.fitness.unfit());
  CHECK_FALSE(node.passes(Challenge::match, 150, 210));    // it would be slow, and the leader is not
  CHECK_FALSE(node.passes(Challenge::match, 900, 1'100));  // its claim would time out
  CHECK(node.passes(Challenge::outdo, 400, 90));
  CHECK_FALSE(node.passes(Challenge::outdo, 400, 110));
  CHECK_FALSE(node.fitness.unfit());
}

TEST_CASE("a trial bears less loss after many failures") {
  Tried node;
  CHECK(node.passes(Challenge::match, 0, 10, 16));
  CHECK(node.bursts == 1);
  for (int i = 0; i < 6; ++i) CHECK_FALSE(node.passes(Challenge::match, 0, 10, 15));
  CHECK_FALSE(node.passes(Challenge::match, 0, 10, 18));
  CHECK(node.passes(Challenge::match, 0, 10, 19));
  CHECK(node.bursts == 2);
  for (int i = 0; i < 8; ++i) CHECK_FALSE(node.passes(Challenge::match, 0, 10, 15));
  CHECK_FALSE(node.passes(Challenge::match, 0, 10, 19));
  CHECK(node.passes(Challenge::match, 0, 10, 20));
  CHECK(node.bursts == 12);
}

TEST_CASE("a leader that passes its trials is slow if it keeps losing a third of its probes") {
  const auto answers = GENERATE(as<std::size_t>{}, 5, 6);
  Tried leader;
  for (int beat = 0; beat < 100; ++beat) {
    leader.lead(1);
    leader.answer(1, answers);
  }
  CHECK(leader.is_slow() == (answers == 5));
}

TEST_CASE("a trial bears more loss beside a lossy leader, but not to outdo it") {
  Tried node;
  for (int i = 0; i < 8; ++i) CHECK_FALSE(node.passes(Challenge::match, 0, 10, 15));
  CHECK(node.passes(Challenge::match, 135, 10, 19));  // as if it lost 19%
  CHECK_FALSE(node.passes(Challenge::outdo, 260, 10, 21));
  CHECK(node.passes(Challenge::outdo, 260, 10, 22));
}

TEST_CASE("the probes that outdo a leader carry four times its load") {
  Tried node;
  for (int beat = 0; beat < 60; ++beat) {
    node.receive(0, 10'000);
    node.fitness.on_following(node.part.next(), 0);
  }
  REQUIRE(node.passes(Challenge::outdo, 1'000, 25));  // within one heartbeat interval
  CHECK(static_cast<double>(node.padding) * 19 / 24 == Approx(40'400).epsilon(0.01));
}

TEST_CASE("a follower notices a growing queue from the leader, but not distance or a slow clock") {
  Tried node;
  for (std::int64_t sent = 0; sent <= 10'000; sent += 100) {
    node.wait(140);
    node.receive(sent);
  }
  CHECK(node.fitness.leaders_rate(node.part.config, 0) == 0);
  node.wait(400);
  node.receive(10'100);
  CHECK(LinkFitness::is_slow(node.part.config, node.fitness.leaders_rate(node.part.config, 0)));
  node.receive(10'400);
  CHECK(node.fitness.leaders_rate(node.part.config, 0) == 0);
}
