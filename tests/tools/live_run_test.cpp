// One live run from within, as the program itself does it: what it is late with, and what its nodes have of it.
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <catch2/catch.hpp>
#include <csignal>
#include <functional>
#include <set>

#include "net/port/clock.hpp"
#include "sim/scenario/decode.hpp"
#include "tests/support/folder.hpp"
#include "tools/live/emulator/child_process.hpp"
#include "tools/live/emulator/live_run.hpp"

namespace {

using core::Duration;

// Does something when the first node has started; the run waits for that.
struct AtStart final : core::RecordSink {
  std::function<void()> act;
  int times = 0;

  explicit AtStart(std::function<void()> what) : act{std::move(what)} {}
  void on(const core::Record& record) override {
    if (record.kind != core::Kind::start) return;
    ++times;
    act();
  }
};

// Of a group of one.
sim::Judgement judgement(const std::string& name, const std::string& rest, AtStart& at_start) {
  const tests::Folder folder(name);
  const std::string file = "version: 1\nname: " + name + "\nnodes: 1\n" + rest;
  const auto decoded = sim::decode(file, name + ".yaml");
  REQUIRE(std::holds_alternative<sim::Scenario>(decoded));
  const std::array<core::RecordSink*, 1> sinks{&at_start};
  const tools::LiveRunOptions order{.scenario = &std::get<sim::Scenario>(decoded), .seed = 1, .folder = folder.path};
  sim::Judgement judgement = tools::run_live(order, sinks).judgement;
  CHECK(at_start.times == 1);
  return judgement;
}

sockaddr_in loopback(in_port_t port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = port;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return address;
}

// A new socket that a forked process gets too, bound to that port (0: to any), or -1 if that is taken.
int bound(in_port_t port) {
  const int number = socket(AF_INET, SOCK_STREAM, 0);
  const sockaddr_in address = loopback(port);
  if (bind(number, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) return number;
  close(number);
  return -1;
}

in_port_t port_of(int number) {
  sockaddr_in address{};
  socklen_t size = sizeof address;
  REQUIRE(getsockname(number, reinterpret_cast<sockaddr*>(&address), &size) == 0);
  return address.sin_port;
}

}  // namespace

TEST_CASE("faults that a live run was late with, and their ends, are notes of its verdict", "[live]") {
  constexpr Duration busy = Duration::ms(200);  // the fault is late by all of it, its end by the second half
  AtStart at_start([&] {
    for (const core::Instant end = net::machine_time() + busy; net::machine_time() < end;) poll(nullptr, 0, 10);
  });
  const auto notes = texts_of(judgement("late",
                                        "duration: 3s\n"
                                        "faults: [{when: {kind: start, nth: 1}, plus: 0ms, pause: it, for: 100ms}]\n",
                                        at_start)
                                  .notes);
  CAPTURE(notes);
  CHECK(std::count_if(notes.begin(), notes.end(), [](const std::string& note) {
          return note.starts_with("a fault due at ") && note.find(" was applied ") != std::string::npos &&
                 note.ends_with("ms late");
        }) == 2);
}

TEST_CASE("no broken connection is noticed before the crash that has broken it", "[live]") {
  struct Suspicions final : core::RecordSink {
    std::set<core::Member> crashed;
    int early = 0;

    void on(const core::Record& record) override {
      if (record.kind == core::Kind::crash) crashed.insert(record.node);
      if (record.kind == core::Kind::suspect && !crashed.contains(record.peer)) ++early;
    }
  } suspicions;
  const tests::Folder folder("broken");
  const auto decoded = sim::decode(  // the full disk ends n1 at its first vote
      "version: 1\nduration: 2s\nnodes: 5\nnetwork: {latency: 0ms, loss: 0%}\ntiming: {phi_acceptable_pause: 10s}\n"
      "faults: [{at: 500ms, disk: {node: n1, fault: full}}, {at: 1500ms, crash: [n4, n5]}]\n",
      "broken.yaml");
  REQUIRE(std::holds_alternative<sim::Scenario>(decoded));
  const std::array<core::RecordSink*, 1> sinks{&suspicions};
  tools::run_live({.scenario = &std::get<sim::Scenario>(decoded), .seed = 1, .folder = folder.path}, sinks);
  CHECK(suspicions.crashed.size() >= 2);
  CHECK(suspicions.early == 0);
}

TEST_CASE("nodes that restart together do not suspect each other", "[live]") {
  struct Suspicions final : core::RecordSink {
    int restarts = 0;
    int after_restart = 0;

    void on(const core::Record& record) override {
      if (record.kind == core::Kind::restart) ++restarts;
      if (record.kind == core::Kind::suspect && restarts > 0) ++after_restart;
    }
  } suspicions;
  const tests::Folder folder("together");
  const auto decoded = sim::decode(
      "version: 1\nduration: 1500ms\nnodes: 7\ntiming: {phi_acceptable_pause: 10s}\n"
      "faults: [{at: 300ms, crash: all, for: 100ms}]\n",
      "together.yaml");
  REQUIRE(std::holds_alternative<sim::Scenario>(decoded));
  const std::array<core::RecordSink*, 1> sinks{&suspicions};
  tools::run_live({.scenario = &std::get<sim::Scenario>(decoded), .seed = 1, .folder = folder.path}, sinks);
  CHECK(suspicions.restarts == 7);
  CHECK(suspicions.after_restart == 0);
}

TEST_CASE("the process of a node keeps nothing open that the run has open", "[live]") {
  const int listening = bound(0);
  REQUIRE(listen(listening, 1) == 0);
  const in_port_t port = port_of(listening);
  int again = -1;
  AtStart at_start([&] {  // the node is there, and lives on
    close(listening);
    again = bound(port);
  });
  CHECK(judgement("open", "duration: 3s\n", at_start).passed);
  CHECK(again >= 0);
  close(again);
}

TEST_CASE("a message for a process that does not read it keeps nobody waiting, and arrives later") {
  constexpr std::size_t size = 8 << 20;  // far more than a connection holds
  tools::ChildProcess process;
  process.start("reader", [](int connection) {
    std::array<char, 1 << 16> bytes{};
    std::size_t received = 0;
    while (received < size) received += static_cast<std::size_t>(read(connection, bytes.data(), bytes.size()));
    static_cast<void>(write(connection, "x", 1) == 1);
    pause();
  });
  REQUIRE_FALSE(process.suspend());
  process.send(std::string(size, 'x'));
  process.resume();
  bool received = false;
  for (int i = 0; i < 1'000 && !received; ++i, received = process.wait_for_byte(Duration::ms(10))) process.flush();
  CHECK(received);
}

TEST_CASE("a process is suspended even if a SIGCONT from outside discards the SIGSTOP") {
  tools::ChildProcess process;
  process.start("continued", [](int connection) {
    if (vfork() == 0) {  // its parent handles no SIGSTOP until it has ended
      static_cast<void>(write(connection, "x", 1) == 1);
      usleep(300'000);
      kill(getppid(), SIGCONT);
      _exit(0);
    }
    sleep(30);
  });
  REQUIRE(process.wait_for_byte(Duration::ms(30'000)));
  CHECK_FALSE(process.suspend());
}
