#include <algorithm>
#include <array>
#include <atomic>
#include <bellwether/member.hpp>
#include <catch2/catch.hpp>
#include <filesystem>
#include <thread>

#include "net/client/line_call.hpp"
#include "tests/net/unreliable_network.hpp"
#include "tests/support/addresses.hpp"
#include "tests/support/folder.hpp"
#include "tests/support/until.hpp"

using bellwether::Decision;
using bellwether::make;
using bellwether::Member;
using bellwether::MemberOptions;
using Outcome = Decision::Outcome;
using namespace std::chrono_literals;

namespace {

// All payloads in a row.
struct Text final : bellwether::Application {
  void apply(const bellwether::Event& event) override {
    if (event.type == "throw") throw std::runtime_error("as it was asked to");
    text += event.payload;
    if (event.type == "read") reply(text);
  }
  [[nodiscard]] std::string save() const override { return text; }
  bool restore(std::string_view bytes) override { return text = bytes, true; }

  std::string text;
};

Decision decided(auto&& future) {
  REQUIRE(future.wait_for(60s) == std::future_status::ready);
  return future.get();
}

// Appends, and returns all that was appended anywhere before.
std::string append(Member& member, const std::string& payload = "") {
  const Decision decision = decided(member.submit({"append", payload}));
  INFO(decision.reason);
  REQUIRE(decision.outcome == Outcome::applied);
  return member.read<Text>([](const Text& app) { return app.text; });
}

struct Group {
  explicit Group(std::uint64_t trouble_one_in = 0) : network{trouble_one_in} {}
  ~Group() {
    for (std::size_t i = 0; i < members.size(); ++i) kill(i);
  }
  Group(const Group&) = delete;
  Group& operator=(const Group&) = delete;

  [[nodiscard]] MemberOptions options(std::size_t i) const {
    const std::string name(1, static_cast<char>('a' + i));
    return {.data = folder.path / name, .name = name, .snapshot_every = 10, .timing = {50ms, 400ms, 200ms, 1s, 20ms}};
  }
  [[nodiscard]] MemberOptions with_transport(std::size_t i) {
    MemberOptions all = options(i);
    all.members = {"a", "b", "c"};
    all.log = [this](const std::string& line) { rolled_back += line.find("gone back in time") != line.npos ? 1 : 0; };
    return all;
  }
  [[nodiscard]] MemberOptions with_sockets(std::size_t i, std::size_t expect) const {
    MemberOptions all = options(i);
    all.port = addresses[i].port();
    all.expect = expect;
    all.seeds = {"127.0.0.1:" + std::to_string(addresses[0].port())};
    all.id = i + 1;
    all.insecure = true;
    return all;
  }
  Member& start(std::size_t i) { return members[i].emplace(with_transport(i), make<Text>, network.transport(i)); }
  void start_all() { start(0), start(1), start(2); }
  void kill(std::size_t i) {
    if (members[i]) members[i]->request_stop(), members[i]->request_stop();
    members[i].reset();
  }
  Member& operator[](std::size_t i) { return *members[i]; }

  tests::Folder folder{"library_member"};
  boost::asio::io_context io;
  std::vector<boost::asio::ip::tcp::endpoint> addresses = tests::free_addresses(io, 3);
  tests::UnreliableNetwork network;
  std::atomic<int> rolled_back = 0;
  std::array<std::optional<Member>, 3> members;
};

}  // namespace

TEST_CASE("Member: a transport may lose, damage, duplicate and reorder, also across restarts") {
  Group group{15};
  group.start_all();
  std::string all;
  for (std::size_t round = 0; round < 4; ++round) {
    std::vector<std::future<Decision>> decisions;
    for (char c = 'a'; c <= 'z'; ++c) decisions.push_back(group[round % 3].submit({"append", {c}})), all += c;
    for (std::future<Decision>& decision : decisions) CHECK(decided(decision));
    group.kill(2 - round % 3);
    group.start(2 - round % 3);
  }
  for (std::size_t i = 0; i < 3; ++i) CHECK(append(group[i]) == all);
  CHECK(group.rolled_back == 0);
}

// Only a and c have the event. If a voted with what it has left, it would make a quorum with b.
TEST_CASE("Member: over a transport, a directory that was emptied or is an old copy loses no event") {
  const bool emptied = GENERATE(true, false);
  Group group;
  const std::filesystem::path a = group.options(0).data, copy = group.folder.path / "copy";
  group.start_all();
  append(group[0], "1"), append(group[1]);
  group.kill(0);
  std::filesystem::copy(a, copy, std::filesystem::copy_options::recursive);
  append(group.start(0));
  group.network.isolate(2);
  append(group[1]);  // so b has seen this start of a
  group.network.isolate(2, false);
  append(group[2]);
  group.network.isolate(1);
  CHECK(append(group[0], "2") == "12");

  group.kill(0);
  group.network.isolate(2), group.network.isolate(1, false);
  std::filesystem::remove_all(a);
  if (!emptied) std::filesystem::rename(copy, a);
  MemberOptions options = group.with_transport(0);
  options.moved = !emptied;
  group.members[0].emplace(options, make<Text>, group.network.transport(0));
  std::future<Decision> later = group[1].submit({"append", "3"});
  tests::until([&] { return group.rolled_back > 0; });
  CHECK(later.wait_for(2s) == std::future_status::timeout);
  group.network.isolate(2, false);
  CHECK(decided(later));
  for (std::size_t i = 0; i < 3; ++i) CHECK(append(group[i]) == "123");
}

TEST_CASE("Member: over a transport, an emptied majority begins no second history") {
  Group group;
  group.start_all();
  append(group[0], "1"), append(group[1]), append(group[2]);
  for (std::size_t i = 0; i < 3; ++i) group.kill(i);
  for (std::size_t i = 0; i < 2; ++i) std::filesystem::remove_all(group.options(i).data);
  for (int start = 0; start < 2; ++start) {
    group.start(0), group.start(1);
    CHECK(group[0].submit({"append", "2"}).wait_for(2s) == std::future_status::timeout);
    group.kill(0), group.kill(1);
  }
}

TEST_CASE("Member: with sockets a group is founded, joined and left") {
  Group group;
  for (std::size_t i = 0; i < 2; ++i) group.members[i].emplace(group.with_sockets(i, 2), make<Text>);
  for (int i = 0; i < 30; ++i) append(group[0], "x");  // the next member needs a snapshot
  group.members[2].emplace(group.with_sockets(2, 0), make<Text>);
  CHECK(append(group[2], "y") == std::string(30, 'x') + "y");
  tests::until([&] { return group[0].status().voters == std::vector<std::string>{"a", "b", "c"}; });
  // Any member may lead: on a busy machine, the highest counts as slow.
  tests::until([&] {
    const std::string leader = group[0].status().leader;
    return (leader == "a" || leader == "b" || leader == "c") && leader == group[1].status().leader;
  });
  CHECK(group[0].status().state == bellwether::Status::State::member);
  group[1].leave();
  CHECK(group[1].wait() == bellwether::Ending::left);
  CHECK(append(group[0], "z") == std::string(30, 'x') + "yz");
  CHECK(group[0].status().voters == std::vector<std::string>{"a", "c"});
}

TEST_CASE("Member: the first read after a start has all that was acknowledged") {
  const bool alone = GENERATE(true, false);
  Group group;
  const auto start = [&]() -> Member& {
    return alone ? group.members[0].emplace(group.with_sockets(0, 1), make<Text>) : group.start(0);
  };
  if (!alone) group.start(1), group.start(2);
  append(start(), "42");
  group.kill(0);
  CHECK(start().read<Text>([](const Text& app) { return app.text; }) == "42");
}

TEST_CASE("Member: one that leaves at once hands its history over first") {
  Group group;
  Member& first = group.members[0].emplace(group.with_sockets(0, 1), make<Text>);
  for (int i = 0; i < 200; ++i) REQUIRE(decided(first.submit({"ignored", std::string(i < 190 ? 10 : 500'000, 'x')})));
  Member& second = group.members[1].emplace(group.with_sockets(1, 0), make<Text>);
  while (first.status().voters.size() < 2) std::this_thread::yield();
  first.leave();
  CHECK(first.wait() == bellwether::Ending::left);
  append(second);
  std::string line;
  net::LineCall::begin(group.io, group.addresses[1], R"({"type":"STATUS"})",
                       [&](const net::LineCall::Answer& answer) { line = answer.line; });
  group.io.run();
  CHECK_THAT(line, Catch::Contains(R"("history_gaps":[])"));
}

TEST_CASE("Member: a stop answers everybody, and an accepted event may still be applied") {
  Group group;
  std::future<Decision> alone = group.start(0).submit({"append", "1"});
  CHECK(group[0].stop() == bellwether::Ending::stopped);
  CHECK(decided(alone).outcome == Outcome::unknown);
  CHECK(decided(group[0].submit({"append", "2"})).outcome == Outcome::rejected);
  CHECK(group[0].status().state == bellwether::Status::State::stopped);
  CHECK_THROWS_WITH(group[0].read<Text>([](const Text&) {}), Catch::Contains("has stopped"));
  group.start_all();
  CHECK(append(group[0]) == "1");
}

TEST_CASE("Member: events beyond the limits are rejected, and those that wait for a group when it stops") {
  Group group;
  Member member{group.with_sockets(0, 3), make<Text>};
  CHECK(decided(member.submit({std::string(65, 't')})).outcome == Outcome::rejected);
  CHECK(decided(member.submit({"member_admitted"})).outcome == Outcome::rejected);
  CHECK(decided(member.submit({"append", std::string((1 << 20) + 1, 'p')})).outcome == Outcome::rejected);
  std::atomic<int> rejected = 0;
  for (int i = 0; i < 10'000; ++i)
    member.submit({"append"}, [&](const Decision& decision) { rejected += decision.outcome == Outcome::rejected; });
  CHECK(decided(member.submit({"append"})).reason == "overloaded");
  CHECK(member.status().state == bellwether::Status::State::joining);
  CHECK_THROWS_WITH(member.read<Text>([](const Text&) {}), Catch::Contains("has not caught up"));
  CHECK(rejected == 0);
  member.stop();
  CHECK(rejected == 10'000);
}

TEST_CASE("Member: many threads submit, and callbacks may read and submit") {
  Group group;
  group.start_all();
  std::atomic<int> done = 0;
  const auto submit_some = [&] {
    for (int i = 0; i < 100; ++i)
      group[0].submit({"append", "a"}, [&](const Decision& first) {
        if (!first || group[0].read<Text>([](const Text& app) { return app.text.empty(); })) return;
        group[0].submit({"append", "b"}, [&](const Decision& second) { done += second ? 1 : 0; });
      });
  };
  std::array threads{std::thread{submit_some}, std::thread{submit_some}, std::thread{submit_some}};
  for (std::thread& thread : threads) thread.join();
  tests::until([&] { return done == 300; });
  CHECK(append(group[1]).size() == 600);
}

TEST_CASE("Member: an exception of the application ends the member, and wait() throws it") {
  Group group;
  MemberOptions options = group.options(0);
  options.members = {"a"};
  std::atomic<bool> ended = false;
  options.on_end = [&] { ended = true; };
  Member member{options, make<Text>, group.network.transport(0)};
  CHECK(decided(member.submit({"throw"})).outcome == Outcome::unknown);
  CHECK_THROWS_WITH(member.wait(), "as it was asked to");
  CHECK(ended);
}

TEST_CASE("Member: one whose application refuses the group's snapshot halts, and says why") {
  struct Older final : bellwether::Application {
    void apply(const bellwether::Event& /*event*/) override {}
    [[nodiscard]] std::string save() const override { return ""; }
    bool restore(std::string_view bytes) override { return bytes.empty(); }
  };
  Group group;
  group.start_all();
  append(group[0]);
  group.kill(0);
  for (int i = 0; i < 30; ++i) append(group[2], "x");
  MemberOptions options = group.with_transport(0);
  std::string log;
  options.log = [&](const std::string& line) { log += line; };
  {
    Member older{options, make<Older>, group.network.transport(0)};
    tests::until([&] { return older.status().state == bellwether::Status::State::stopped; });
    CHECK(older.wait() == bellwether::Ending::halted);
    CHECK_THAT(older.status().trouble, Catch::Contains("restore() refuses"));
    CHECK_THAT(log, Catch::Contains("restore() refuses"));
  }
  CHECK(append(group.start(0)) == std::string(30, 'x'));
  group.kill(0);
  CHECK_THROWS_WITH(Member(options, make<Older>, group.network.transport(0)), Catch::Contains("restore() refuses"));
}

TEST_CASE("Member: wrong options are named, and another list of members changes nothing") {
  Group group;
  const auto refused = [&](MemberOptions options, auto&& change, const char* text) {
    const bool sockets = options.members.empty();
    change(options);
    CHECK_THROWS_WITH(Member(options, make<Text>, sockets ? nullptr : group.network.transport(0)),
                      Catch::Contains(text));
  };
  const MemberOptions sockets = group.with_sockets(0, 1), transport = group.with_transport(0);
  using O = MemberOptions;
  // clang-format off
  refused(sockets, [](O& o) { o.data = ""; }, "MemberOptions::data");
  refused(sockets, [](O& o) { o.seeds = {"7001"}; }, "is not HOST:PORT");
  refused(sockets, [](O& o) { o.host = "0.0.0.0"; }, "MemberOptions::host");
  refused(sockets, [](O& o) { o.members = {"a"}; }, "is for a Transport");
  refused(sockets, [](O& o) { o.timing.retransmit = 0ms; }, "timing.retransmit");
  refused(transport, [](O& o) { o.name = "d"; }, "`name` is one of them");
  refused(transport, [](O& o) { o.members = {"a", "a"}; }, "twice");
  // clang-format on
  CHECK_FALSE(std::filesystem::exists(transport.data));

  group.start_all();
  append(group[0], "1");
  for (std::size_t i = 0; i < 3; ++i) group.kill(i);
  refused(
      transport,
      [](O& o) {
        o.members = {"c", "b", "a"};
      },
      "(a b c)");
  refused(
      sockets, [](O& o) { o.id.reset(); }, "Transport");
  CHECK(append((group.start(1), group.start(0))) == "1");
  refused(
      transport, [](O& o) { o.moved = false; }, "another process");
  CHECK(append(group[0], "2") == "12");  // its transport was left alone
}

TEST_CASE("Member: a reply reaches the submitter, in the program and at the member's port") {
  Group group;
  Member& member = group.members[0].emplace(group.with_sockets(0, 1), make<Text>);
  CHECK(decided(member.submit({"read"})).result == "");
  CHECK_FALSE(decided(member.submit({"append", "ab"})).result);
  CHECK(decided(member.submit({"read"})).result == "ab");
  std::string line;
  net::LineCall::begin(group.io, group.addresses[0],
                       R"({"type":"SUBMIT_EVENT","event":{"type":"read","payload":[255]}})",
                       [&](const net::LineCall::Answer& answer) { line = answer.line; });
  group.io.run();
  CHECK(line.ends_with(R"("result":[97,98,255]})"));
}

namespace {

// A line for the metadata of each event. Replies with all lines.
struct Journal final : bellwether::Application {
  void apply(const bellwether::Event& /*event*/) override {
    lines += event_metadata().id + " from " + event_metadata().origin;
    for (const std::string& cause : event_metadata().causes) lines += " after " + cause;
    lines += "\n";
    reply(lines);
  }
  [[nodiscard]] std::string save() const override { return lines; }
  bool restore(std::string_view bytes) override {
    lines = bytes;
    return true;
  }

  std::string lines;
};

std::string lines_of(std::future<Decision> future) {
  return decided(future).result.value();
}

}  // namespace

TEST_CASE("Member: an event waits for its cause, and a bad cause is named") {
  Group group;
  for (std::size_t i = 0; i < 3; ++i)
    group.members[i].emplace(group.with_transport(i), make<Journal>, group.network.transport(i));
  REQUIRE(decided(group[1].submit({"hello"})));
  std::future<Decision> reply = group[1].submit_after({"a:1", "b:1"}, {"reply"});
  CHECK(reply.wait_for(100ms) == std::future_status::timeout);
  group[0].submit({"question"}, {});
  const std::string lines = lines_of(std::move(reply));
  CHECK(lines == "b:1 from b\na:1 from a\nb:2 from b after a:1 after b:1\n");

  for (const std::string cause : {"", "a", "a:0", "z:1", "c1:1", "@1:1", "b:3", "a:18446744073709551615"}) {
    const Decision decision = decided(group[1].submit_after({"a:1", cause}, {"reply"}));
    CHECK(decision.outcome == Outcome::rejected);
    CHECK_THAT(decision.reason, Catch::StartsWith("cause \"" + cause + "\": "));
  }
  const std::vector<std::string> many(1'001, "a:1");
  CHECK(decided(group[1].submit_after(many, {"reply"})).reason == "it has more than 1000 causes");
}

TEST_CASE("Member: ids, origins and causes are the same after a join, a leave and a restart") {
  Group group;
  const auto start = [&](std::size_t i, std::size_t expect) -> Member& {
    MemberOptions options = group.with_sockets(i, expect);
    options.snapshot_every = 0;  // each start applies all events
    return group.members[i].emplace(options, make<Journal>);
  };
  REQUIRE(decided(start(0, 1).submit({"question"})));
  const std::string lines = lines_of(start(1, 0).submit_after({"a:1"}, {"reply"}));
  CHECK(lines == "a:1 from a\nplace-1:1 from place-1 after a:1\n");
  tests::until([&] { return group[1].status().voters.size() == 2; });
  group[1].leave();
  REQUIRE(group[1].wait() == bellwether::Ending::left);
  group.kill(0);
  CHECK_THAT(lines_of(start(0, 0).submit_after({"a:1"}, {"reply"})), Catch::StartsWith(lines));
}
