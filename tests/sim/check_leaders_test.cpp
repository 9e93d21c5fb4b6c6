// Two leaders at once, and failovers whose records come late, judged on records made by hand.
#include <catch2/catch.hpp>

#include "tests/sim/decode_support.hpp"
#include "tests/sim/records.hpp"

using namespace records;

namespace {

constexpr Duration ms(std::int64_t count) {
  return Duration::ms(count);
}

sim::Scenario three_with(const std::string& keys) {
  return decode_support::good("version: 1\nduration: 10s\nnodes: 3\n" + keys);
}

std::string answer_at_end(HandMadeRun& log) {
  const sim::Expectation answer = log.end_s(10).expectations.at(0);
  return (answer.held ? "held: " : "failed: ") + answer.detail;
}

}  // namespace

TEST_CASE("two_leaders_at_most limits how long the same two nodes lead and run") {
  HandMadeRun log{three_with("expect: {two_leaders_at_most: 2s}")};
  log.start_all().at_s(1).lead(n3, 1);
  SECTION("a handover") {
    log.at_s(2).follow(n3, 2).lead(n2, 2);
    CHECK(answer_at_end(log) == "held: no two running nodes led at once");
  }
  SECTION("up to the limit") {
    log.at_s(2).lead(n2, 2).at_s(4).crash(n3);
    CHECK(answer_at_end(log) == "held: n3 and n2 both led for 2.000 s, from 2.000 s; the limit is 2.000 s");
  }
  SECTION("to the end, through a further epoch") {
    log.at_s(7).lead(n2, 2).at_s(9).lead(n3, 3);
    CHECK(answer_at_end(log) == "failed: n3 and n2 both led for 3.000 s, from 7.000 s; the limit is 2.000 s");
  }
  SECTION("a paused leader counts from when it resumes") {
    log.at_s(2).pause(n3).at_s(3).lead(n2, 2).at_s(8).resume(n3).at_s(9).follow(n3, 2);
    CHECK(answer_at_end(log) == "held: n2 and n3 both led for 1.000 s, from 8.000 s; the limit is 2.000 s");
  }
  SECTION("a crash ends a pause") {
    log.at_s(2).pause(n3).lead(n2, 2).crash(n3).restart(n3).at_s(5).lead(n3, 3);
    CHECK(answer_at_end(log) == "failed: n2 and n3 both led for 5.000 s, from 5.000 s; the limit is 2.000 s");
  }
  SECTION("two of three outlast the oldest") {
    log.at_s(2).lead(n2, 2).at_s(3).lead(n1, 3).at_s(4).follow(n3, 3).at_s(6).follow(n2, 3);
    CHECK(answer_at_end(log) == "failed: n2 and n1 both led for 3.000 s, from 3.000 s; the limit is 2.000 s");
  }
}

TEST_CASE("failovers are the same if processes stop and start some time after their faults") {
  const std::int64_t lag = GENERATE(0, 20);
  SECTION("a restart brings a majority back, and the leader is the first of two to stop") {
    HandMadeRun log{three_with("faults: [{at: 3s, crash: [n3, n2]}, {at: 6s, restart: n2}]")};
    log.start_all().at_s(1).lead(n3, 1);
    log.at(ms(3'000 + lag)).fault("crash", 0, {}, {n3, n2}).crash(n3).at(ms(3'000 + 2 * lag)).crash(n2);
    log.at_s(6).fault("restart", 1, {}, {n2}).at(ms(6'000 + lag)).restart(n2).at_s(8).lead(n2, 2);
    const sim::Judgement judgement = log.end_s(10);
    CHECK(judgement.failovers.size() == 1);
    CHECK(judgement.longest_failover == ms(2'000 - lag));
  }
  SECTION("two faults are due together") {
    HandMadeRun log{three_with("faults: [{at: 3s, crash: n3}, {at: 3s, pause: n2}]")};
    log.start_all().at_s(1).lead(n3, 1).at_s(3).fault("crash", 0, {}, {n3}).crash(n3);
    log.at(ms(3'000 + lag)).fault("pause", 1, {}, {n2}).at(ms(3'000 + 2 * lag)).pause(n2);
    CHECK(log.end_s(10).failovers.empty());
  }
  SECTION("one node returns when the leader stops") {
    HandMadeRun log{three_with("faults: [{at: 3s, crash: n1, for: 3s}, {at: 6s, crash: n3}]")};
    log.start_all().at_s(1).lead(n3, 1).at_s(3).fault("crash", 0, {}, {n1}).crash(n1);
    log.at_s(6).fault("crash", 1, {}, {n3}).crash(n3).at(ms(6'000 + lag)).heal("crash", 0, {}, {n1});
    log.at(ms(6'000 + 2 * lag)).restart(n1).at_s(8).lead(n2, 2);
    CHECK(log.end_s(10).failovers.size() == 1);
  }
}
