// Planned stops, regions, and trouble for some messages only.
#include <algorithm>
#include <catch2/catch.hpp>
#include <map>

#include "sim/scenario/write/scenario_yaml.hpp"
#include "sim/search/shrinking/concrete.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"
#include "tests/sim/decode_support.hpp"
#include "tests/sim/world_support.hpp"

namespace {

using namespace world_test;
using decode_support::good;
using decode_support::with_nodes;
using decode_support::wrong;

// Also checks that the scenario is written back as it runs.
Run play(const std::string& keys) {
  const sim::Scenario scenario = good(with_nodes(keys));
  Run played = run(scenario);
  CHECK(run(good(tools::scenario_yaml(scenario, ""))).outcome.digest == played.outcome.digest);
  return played;
}

// The longest way of a message of this type from n5, in ms.
std::int64_t longest_from_n5(const Run& played, core::MessageType type) {
  std::map<std::uint64_t, core::Instant> sent;
  std::int64_t longest = 0;
  for (const Note& note : played.log.of(Kind::send, 4)) sent[note.record.number] = note.record.at;
  for (const Note& note : played.log.of(Kind::recv))
    if (note.record.peer == 4 && note.record.type == type)
      longest = std::max(longest, ms(note.record.at) - ms(sent.at(note.record.number)));
  return longest;
}

}  // namespace

TEST_CASE("a leader that gets SIGTERM hands over before it ends") {
  const Run played = play("network: {loss: 0%}\nfaults: [{at: 5s, terminate: leader, for: 3s}]");
  const auto leads = [](const Note& note) { return note.record.role == core::Role::leader; };
  const std::vector<Note> roles = played.log.of(Kind::role, 3);
  const std::int64_t ended = ms(played.log.of(Kind::crash, 4).at(0).record.at);
  CHECK(ms(std::ranges::find_if(roles, leads)->record.at) < ended);
  CHECK(ended <= 5'300);
  CHECK(ms(played.log.of(Kind::restart, 4).at(0).record.at) == 8'000);
  CHECK(played.outcome.judgement.passed);
}

TEST_CASE("a node that cannot hand over ends two seconds after SIGTERM") {
  const Run played = play("faults: [{at: 4s, crash: [n1, n2, n3]}, {at: 5s, terminate: n5}]");
  CHECK(ms(played.log.of(Kind::crash, 4).at(0).record.at) == 7'000);
}

TEST_CASE("`by` says how a rolling restart stops each node") {
  const auto played_by = [](const std::string& by) {
    return play("faults: [{at: 5s, rolling_restart: all, by: " + by + ", for: 3s, wait: 3s}]");
  };
  const auto first = [](const Run& played, Kind kind) { return ms(played.log.of(kind).at(0).record.at); };
  CHECK(first(played_by("crash"), Kind::suspect) < 5'100);
  CHECK(first(played_by("power_off"), Kind::suspect) > 6'000);
  const Run planned = played_by("terminate");
  CHECK(first(planned, Kind::crash) == 5'100);
  CHECK(planned.outcome.count(Kind::restart) == 5);
  CHECK(planned.outcome.judgement.passed);
  wrong("faults: [{at: 5s, crash: n1, by: terminate}]", "3:30: 'by' goes with 'rolling_restart', which is not given");
  wrong("program: ./a.py\nworkload: [{test: echo}]\nfaults: [{at: 5s, rolling_restart: all, by: terminate, for: 1s}]",
        "5:36: rolling_restart: only servers and built-in nodes get SIGTERM; leave out `by`");
}

TEST_CASE("a region stands for its nodes, and a round trip for both directions") {
  const std::string rest =
      "workload: [{submit: 5/s, from: WEST}, {event: a, from: EUROPE, at: 2s}]\n"
      "faults: [{at: 5s, partition: PARTS, for: 4s}]";
  const auto with = [&](const std::map<std::string, std::string>& words) {
    std::string text = rest;
    for (const auto& [word, value] : words) text.replace(text.find(word), word.size(), value);
    return text;
  };
  const Run by_regions = play(
      "network:\n  regions: {east: [n4, n5], west: [n2, n3], europe: n1}\n"
      "  links: [{from: east, to: [west, europe], round_trip: 70ms..90ms}]\n" +
      with({{"WEST", "west"}, {"EUROPE", "europe"}, {"PARTS", "east | west europe"}}));
  const Run by_nodes =
      play("network:\n  links: [{from: [n4, n5], to: [n2, n3, n1], both: true, latency: 35ms..45ms}]\n" +
           with({{"WEST", "[n2, n3]"}, {"EUROPE", "n1"}, {"PARTS", "n4 n5 | n2 n3 n1"}}));
  CHECK(by_regions.outcome.digest == by_nodes.outcome.digest);
}

TEST_CASE("a scenario keeps its regions when it is written, also without some of its nodes") {
  const sim::Scenario scenario = good(with_nodes("network: {regions: {west: [n2, n3], east: [n4, n5], europe: n1}}"));
  const auto writes = [](const sim::Scenario& changed, const std::string& regions) {
    const std::string text = tools::scenario_yaml(changed);
    CAPTURE(text);
    CHECK(text.find("\n  regions: " + regions + "\n") != std::string::npos);
    CHECK(good(text).regions == changed.regions);
  };
  writes(scenario, "{east: [n4, n5], europe: n1, west: [n2, n3]}");
  writes(sim::without_nodes(scenario, {0, 2}), "{east: [n4, n5], west: n2}");
  writes(sim::merged(scenario, 2, 3), "{east: [n4, n5], europe: n1, west: n2}");
}

TEST_CASE("mistakes in regions and round trips are named") {
  wrong("network: {regions: {n1: n2}}", "3:21: regions: 'n1' is the name of a node; choose another");
  wrong("network: {regions: {leader: n2}}",
        "3:21: regions: 'leader' is a word with a meaning of its own; choose another");
  wrong("network: {regions: {a: n2, b: [n2]}}", "3:31: b: n2 is in a already; a node is in one region at most");
  wrong("network: {regions: {a: [n1, n2]}}\nworkload: [{event: x, from: a, at: 1s}]",
        "4:29: from: 'a' is a region; name one of its nodes");
  wrong("network: {regions: {a: [n1, n2]}}\nfaults: [{at: 1s, partition: a | n2 n3}]",
        "4:30: partition: 'n2' is in two groups");
  wrong("network: {links: [{round_trip: 1s, latency: 1s}]}",
        "3:36: latency: `round_trip` sets the latency of both directions; keep one");
}

TEST_CASE("a link can be bad for one type of message, and others overtake it") {
  const Run played = play(
      "network: {latency: 2ms, loss: 0%}\nworkload: [{submit: 20/s, clients: 0}]\n"
      "faults: [{at: 5s, link: {from: n5, type: HEARTBEAT, latency: 700ms}, for: 5s}]");
  CHECK(longest_from_n5(played, core::MessageType::heartbeat) == Approx(700).margin(1));
  CHECK(longest_from_n5(played, core::MessageType::order) <= 3);
  CHECK(played.outcome.judgement.passed);
  wrong("network: {links: [{type: HEARTBEET, loss: 5%}]}",
        "3:26: type: unknown type of message 'HEARTBEET'; did you mean 'HEARTBEAT'?");
  wrong("network: {transport: tcp, links: [{type: ACK, loss: 5%}]}",
        "3:42: type: with `transport: tcp`, links act on packets, which have no type; leave out one of the two");
}

TEST_CASE("an item of `messages` follows its event when that is renamed or left out") {
  const sim::Scenario scenario =
      good(with_nodes("workload: [{event: pay, from: n1, at: 5s}, {event: ship, from: n1, at: 6s}]\n"
                      "messages: [{from: n1, to: n5, type: SUBMIT, event: ship, drop: true}]"));
  const sim::Scenario renamed = sim::concrete(scenario, 1, sim::Concrete::faults);
  CHECK(renamed.messages.at(0).event == renamed.events.at(1).name);
  CHECK(sim::without(scenario, {{sim::PartKind::event, 0}}).messages.size() == 1);
  CHECK(sim::without(scenario, {{sim::PartKind::event, 1}}).messages.empty());
}

TEST_CASE("a message is chosen by its event, and types of message are counted") {
  const std::string keys =
      "network: {loss: 0%}\nexpect: {at_least: {NACK: 1}}\nworkload:\n"
      "  - {event: a, from: n1, at: 5s}\n  - {event: b, from: n1, at: 5.1s}\n"
      "  - {event: c, from: n1, at: 5.12s}\n";
  const Run played = play(keys + "messages: [{from: n5, to: n2, type: ORDER, event: b, drop: true}]");
  const std::vector<Note> fates = played.log.of(Kind::fate);
  REQUIRE(fates.size() == 1);
  CHECK(fates[0].more.carried == std::vector<std::string>{"b"});
  CHECK(played.outcome.count(Kind::drop) == 1);
  CHECK(played.outcome.judgement.passed);
  CHECK_FALSE(play(keys).outcome.judgement.passed);
  wrong("workload: [{event: a, from: n1, at: 5s}]\nmessages: [{from: n5, to: n2, type: ACK, event: a, drop: true}]",
        "4:42: event: only SUBMIT and ORDER carry events; use `nth`");
}
