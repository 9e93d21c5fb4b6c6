// Nodes on real sockets are recorded and replayed.
#include <sys/resource.h>

#include <catch2/catch.hpp>
#include <csignal>
#include <fstream>
#include <set>
#include <sstream>

#include "net/record/format.hpp"
#include "net/record/replay.hpp"
#include "tests/net/recorded_group.hpp"
#include "tests/net/recorded_node.hpp"
#include "tests/support/folder.hpp"

namespace {

namespace fs = std::filesystem;
using core::Storage;

constexpr std::size_t kOutputs = 10;  // that follow from the submission of record_small()

net::ReplayResult replay_file(const std::string& file) {
  net::RecordingReader recorded(file);
  return net::replay(recorded);
}

std::string read(const std::string& file) {
  std::stringstream text;
  text << std::ifstream(file, std::ios::binary).rdbuf();
  return text.str();
}

void write(const std::string& file, std::string_view bytes) {
  std::ofstream(file, std::ios::binary) << bytes;
}

std::string complaint_about(const std::string& file) {
  try {
    replay_file(file);
  } catch (const net::BadRecording& bad) {
    return bad.what();
  }
  return {};
}

// Three nodes elect a leader, deliver events, lose the leader and get it back.
void live_a_little(tests::RecordedGroup& group) {
  group.until_led_by(2);
  core::EventId last = group.submit(0);
  for (int i = 0; i < 60; ++i) last = group.submit(static_cast<core::Member>(i % 3), {last});
  group.until_delivered(1, 61);
  group.kill(2);
  group.until_led_by(1);
  group.submit(0, {last});
  group.until_delivered(1, 62);
  group.start(2);
  group.until_led_by(2);
}

struct Small {
  std::string file;
  std::uint64_t inputs_before = 0, outputs_before = 0;  // the submission
};

// A group of one accepts an event with the payload `hello`. The recording has the outputs of a node that got `heard`
// instead, without the output number `withheld` of all that follow from that.
Small record_small(const fs::path& folder, const std::string& heard = "hello", std::size_t withheld = SIZE_MAX) {
  net::InitialState state{.group = "demo", .config = tests::quick_group(Storage::memory), .self = 0};
  state.config.members.resize(1);
  core::seal(state.config);
  tests::RecordedNode one(folder, state);
  const auto all = [](const core::Effects&, const core::Effect&) { return true; };
  one.turn({1'000'000'000}, net::Start{}, net::Start{}, all);
  for (int i = 1; i <= 9; ++i) one.turn({1'000'000'000 + i * 20'000'000}, net::TimerFired{}, net::TimerFired{}, all);
  const Small made{one.recording().path().string(), one.inputs, one.outputs};
  std::size_t output = 0;
  one.turn({1'200'000'000}, core::Submission{{}, "message", heard}, core::Submission{{}, "message", "hello"},
           [&](const core::Effects&, const core::Effect&) { return output++ != withheld; });
  REQUIRE(one.node().commit() == 2);
  REQUIRE(output == kOutputs);
  return made;
}

// Takes all that a node sends and records.
struct ProbeCounter final : net::Transport, core::RecordSink {
  std::set<core::Member> receivers;  // of its probes
  void send(core::Member to, const core::Message& message, std::string_view) override {
    if (message.type() == core::MessageType::probe) receivers.insert(to);
  }
  void flush() override {}
  void close() override {}
  void on(const core::Record&) override {}
};

}  // namespace

// n3 hears that the links of its leader n4 are thin. It probes n1, n2 and n4, between heartbeats to all.
TEST_CASE("a replay shows no difference where messages to several members alternate") {
  const tests::Folder folder("record");
  net::InitialState state{.group = "demo", .config = tests::quick_group(Storage::durable), .self = 2};
  state.config.members.push_back({.name = "n4", .id = {0, 4}});
  state.config.takeover = core::Takeover::eager;  // so it needs no entries first
  core::seal(state.config);
  boost::asio::io_context io;
  const net::Clock clock;
  ProbeCounter probes;
  std::optional<net::RecordingWriter> recording(std::in_place, folder.path, state, clock);
  const std::string file = recording->path().string();
  net::Engine engine(io, {state.config, state.self, state.group, state.form, state.rng}, {},
                     {.transport = probes, .records = probes, .clock = clock, .observer = &*recording});
  engine.step(net::Start{});
  core::Heartbeat beat = engine.node().heartbeat();
  beat.leader = 3, beat.epoch = beat.promised = 1, beat.heartbeat_count = 1'000, beat.rate = 1'000;
  beat.hears.insert(state.self);
  tests::until(io, [&] {
    ++beat.heartbeat_count;
    for (const core::Member from : {core::Member{0}, core::Member{1}, core::Member{3}})
      engine.step(core::Message{from, beat, clock.now()});
    io.poll();  // after that, until() waits for a timer of the node
    return probes.receivers.size() == 3;
  });
  engine.stop();
  recording.reset();
  CHECK_FALSE(replay_file(file).difference);
}

TEST_CASE("a replay of recorded nodes shows no difference") {
  const Storage storage = GENERATE(Storage::durable, Storage::memory);
  tests::RecordedGroup group(storage);
  live_a_little(group);
  group.processes[0].engine->step(net::Leave{});
  group.until([&] { return group.processes[0].facts.left; });
  const std::vector<std::string> files = group.recordings();
  REQUIRE(files.size() == 4);
  CHECK(fs::path(files[3]).filename() == "n3.2.rec");
  for (const std::string& file : files) {
    CAPTURE(file);
    const net::ReplayResult rerun = replay_file(file);
    if (rerun.difference)
      FAIL(rerun.difference->now + " / " + rerun.difference->then + " / " + rerun.difference->input_text);
    CHECK(rerun.inputs > 20);
    CHECK(rerun.outputs > 60);
    CHECK(rerun.ending == net::Ending::whole);
  }
  CHECK((net::RecordingReader(files[3]).initial_state().durable.log.size() > 60) == (storage == Storage::durable));
}

TEST_CASE("a replay reports the first different output") {
  const tests::Folder folder("record");
  // It stores another event than it got.
  const Small kept = record_small(folder.path, "hullo");
  const net::ReplayResult first = replay_file(kept.file);
  REQUIRE(first.difference);
  CHECK(first.difference->input == kept.inputs_before + 1);
  CHECK(first.difference->input_text == "a submission of 5 bytes");
  CHECK(first.difference->output == kept.outputs_before + 1);
  CHECK(first.outputs == kept.outputs_before);
  CHECK(first.difference->now == "the write to the disk: an accepted event");
  CHECK(first.difference->then == "a write to the disk: an accepted event");
  CHECK(first.difference->at == core::Instant{1'200'000'000});

  // It leaves out one output and goes on.
  const net::ReplayResult silent = replay_file(record_small(folder.path, "hello", 0).file);
  REQUIRE(silent.difference);
  CHECK(silent.difference->now.starts_with("the write to the disk"));
  CHECK(silent.difference->then == "a record `submit`");

  // The last output is missing.
  const net::ReplayResult last = replay_file(record_small(folder.path, "hello", kOutputs - 1).file);
  REQUIRE(last.difference);
  CHECK(last.difference->now.starts_with("the record `ack` 2 n1:1"));
  CHECK(last.difference->then.empty());
  CHECK(!replay_file(record_small(folder.path, "hello", kOutputs).file).difference);
}

TEST_CASE("a truncated recording is read up to its end") {
  const tests::Folder folder("record");
  const std::string whole = read(record_small(folder.path).file);
  const std::string file = (folder.path / "cut.rec").string();
  write(file, whole);
  const net::ReplayResult all = replay_file(file);
  CHECK(all.inputs > 0);
  CHECK(all.ending == net::Ending::whole);
  write(file + ".tail", "no tail");
  CHECK(replay_file(file).ending == net::Ending::damaged);
  fs::remove(file + ".tail");
  std::uint64_t most = 0;
  bool refused = true;
  for (std::size_t size = 0; size < whole.size(); ++size) {
    CAPTURE(size);
    write(file, std::string_view(whole).substr(0, size));
    const std::string complaint = complaint_about(file);
    REQUIRE((refused || complaint.empty()));
    refused = !complaint.empty();
    if (refused) continue;
    const net::ReplayResult part = replay_file(file);
    REQUIRE(!part.difference);
    REQUIRE(part.inputs >= most);
    most = part.inputs;
  }
  CHECK(!refused);
  for (std::size_t place = net::kRecordingMagic.size(); place < whole.size(); ++place) {
    CAPTURE(place);
    std::string damaged = whole;
    damaged[place] = static_cast<char>(damaged[place] ^ 0x10);
    write(file, damaged);
    if (complaint_about(file).empty()) REQUIRE(replay_file(file).ending != net::Ending::whole);
  }
}

TEST_CASE("a recording has a size limit, which it reports") {
  constexpr std::uint64_t kLimit = 4'000;
  tests::RecordedGroup group(Storage::memory, kLimit);
  group.until_led_by(2);
  while (group.processes[0].recording->is_open()) group.io.run_one();
  group.submit(0);
  group.until_delivered(0, 1);
  const std::string file = group.recordings()[0];
  CHECK(fs::file_size(file) < kLimit + 1'000);  // with the initial state
  const net::ReplayResult rerun = replay_file(file);
  CHECK(!rerun.difference);
  CHECK(rerun.inputs > 5);
  CHECK(rerun.ending == net::Ending::full);
}

TEST_CASE("a full disk ends the recording, but not the node") {
  constexpr std::size_t kBlock = 4'096;
  tests::RecordedGroup group(Storage::memory, net::RecordingWriter::kLimit, kBlock);
  group.until_led_by(2);
  rlimit before{};
  getrlimit(RLIMIT_FSIZE, &before);
  const auto old = std::signal(SIGXFSZ, SIG_IGN);
  const rlimit full{fs::file_size(group.recordings()[0]) + 100, before.rlim_max};
  setrlimit(RLIMIT_FSIZE, &full);
  while (group.processes[0].recording->is_open()) group.io.run_one();
  group.submit(0);
  group.until_delivered(0, 1);
  const net::InitialState initial_state = net::RecordingReader(group.recordings()[0]).initial_state();
  CHECK_THROWS_WITH(net::RecordingWriter(group.folder.path / "none", initial_state, group.clock),
                    Catch::Contains("cannot be started"));
  CHECK(fs::is_empty(group.folder.path / "none"));
  setrlimit(RLIMIT_FSIZE, &before);
  std::signal(SIGXFSZ, old);
  const net::ReplayResult rerun = replay_file(group.recordings()[0]);
  CHECK(!rerun.difference);
  CHECK(rerun.inputs > 5);
  CHECK_THROWS_WITH(net::RecordingWriter("/dev/null/here", initial_state, group.clock),
                    Catch::Contains("cannot be started"));
}

TEST_CASE("other files are rejected with a reason") {
  const tests::Folder folder("record");
  const std::string file = (folder.path / "foreign.rec").string();
  const auto complaint = [&](const std::string& bytes) {
    write(file, bytes);
    return complaint_about(file).substr(file.size());
  };
  CHECK(complaint("") == ": is not a recording of bellwether");
  CHECK(complaint(std::string(4'000, 'x')) == ": is not a recording of bellwether");
  CHECK(complaint("bellwether-recording 99\nfuture") == ": is a recording of another version of bellwether");
  CHECK(complaint(std::string(net::kRecordingMagic) + std::string(40, '\xFF')) ==
        ": its beginning is damaged or missing");
  CHECK_THROWS_WITH(net::RecordingReader("/nowhere.rec"), Catch::Contains("cannot be read"));
}
