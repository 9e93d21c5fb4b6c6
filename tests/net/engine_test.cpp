// Three nodes on real sockets in one process: they elect a leader, order and deliver events, and continue without one
// node.
#include <boost/asio/io_context.hpp>
#include <catch2/catch.hpp>
#include <condition_variable>
#include <filesystem>
#include <functional>
#include <map>
#include <mutex>

#include "net/mesh/sockets.hpp"
#include "net/runtime/engine.hpp"
#include "net/store/store.hpp"
#include "tests/net/messages.hpp"
#include "tests/net/quick_group.hpp"
#include "tests/support/addresses.hpp"
#include "tests/support/folder.hpp"
#include "tests/support/until.hpp"

namespace {

namespace asio = boost::asio;
namespace fs = std::filesystem;

struct Told final : core::RecordSink {
  std::vector<core::EventId> delivered;  // without the group's own entries
  std::vector<core::EventId> acknowledged;
  void on(const core::Record& record) override {
    if (record.kind == core::Kind::deliver && !record.id.internal()) delivered.push_back(record.id);
    if (record.kind == core::Kind::ack) acknowledged.push_back(record.id);
    REQUIRE(record.kind != core::Kind::violation);
  }
};

// A store whose writes hang while a test wants that.
class HangingDisk final : public net::StableStorage {
 public:
  explicit HangingDisk(net::StableStorage& disk) : disk_{disk} {}
  void write(std::span<const core::WriteAheadRecord> records) override {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return !hangs_; });
    disk_.write(records);
  }
  void set(bool hangs) {
    const std::lock_guard lock(mutex_);
    hangs_ = hangs;
    changed_.notify_all();
  }

 private:
  net::StableStorage& disk_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool hangs_ = false;
};

struct Group {
  core::Config config;
  asio::io_context io;
  net::Addresses addresses = tests::free_addresses(io, 3);
  tests::Folder folder{"engine", tests::memory_directory()};
  std::vector<Told> told{3};
  std::vector<std::unique_ptr<net::Store>> stores{3};
  std::vector<std::unique_ptr<HangingDisk>> disks{3};
  net::MessageCodec codec{config, "demo"};
  net::Clock clock;
  std::vector<std::unique_ptr<net::Sockets>> sockets{3};
  std::vector<std::unique_ptr<net::Engine>> engines{3};
  std::vector<std::string> complaints;

  explicit Group(core::Storage storage = core::Storage::memory) : config{tests::quick_group(storage)} {
    for (std::size_t i = 0; i < 3; ++i) start(static_cast<core::Member>(i));
  }
  ~Group() {
    for (const auto& disk : disks)
      if (disk != nullptr) disk->set(false);
    engines.clear();
    sockets.clear();
    io.restart();
    io.poll();
    stores.clear();
  }
  Group(const Group&) = delete;
  Group& operator=(const Group&) = delete;

  void start(core::Member member, net::Form form = net::Form::binary) {
    core::PersistentState durable;
    if (config.storage == core::Storage::durable) {
      const fs::path file = folder.path / config.members[member].name;
      stores[member] = std::make_unique<net::Store>(file, config, member, "demo");
      durable = stores[member]->load();
      disks[member] = std::make_unique<HangingDisk>(*stores[member]);
    }
    sockets[member] = std::make_unique<net::Sockets>(io, codec, member, addresses, form,
                                                     [this](const std::string& why) { complaints.push_back(why); });
    const net::Engine::Options setting{config, member, "demo", form, core::Rng(member)};
    const net::Engine::Dependencies dependencies{*sockets[member], told[member], clock, disks[member].get()};
    engines[member] = std::make_unique<net::Engine>(io, setting, std::move(durable), dependencies);
    sockets[member]->open(*engines[member]);
    engines[member]->step(net::Start{});
  }
  // As after kill -9.
  void kill(core::Member member) {
    engines[member].reset();
    sockets[member].reset();
    stores[member].reset();
  }
  void until(const std::function<bool()>& holds) { tests::until(io, holds); }
  [[nodiscard]] bool led_by(core::Member leader) const {
    return std::all_of(engines.begin(), engines.end(),
                       [&](const auto& engine) { return engine == nullptr || engine->node().leader() == leader; });
  }
  core::EventId submit(core::Member member, std::vector<core::EventId> causes = {}) {
    return engines[member]->step(core::Submission{std::move(causes), "message", "hello"});
  }
};

}  // namespace

TEST_CASE("events from all nodes are delivered in one order at all nodes") {
  Group group;
  group.until([&] { return group.led_by(2); });
  core::EventId last = group.submit(0);
  for (int i = 0; i < 300; ++i) last = group.submit(static_cast<core::Member>(i % 3), {last});
  group.until([&] {
    return std::all_of(group.told.begin(), group.told.end(), [](const Told& t) { return t.delivered.size() == 301; });
  });
  CHECK(group.told[0].delivered == group.told[1].delivered);
  CHECK(group.told[0].delivered == group.told[2].delivered);
  CHECK(group.told[0].delivered.back() == last);
  CHECK(group.told[1].acknowledged.size() == 100);
  CHECK(group.complaints.empty());

  const net::Traffic &sent = group.sockets[2]->sent_to(0), &came = group.sockets[0]->received_from(2);
  CHECK(came.messages > 0);
  CHECK(came.messages <= sent.messages);
  CHECK(came.bytes > 300 * std::string_view("hello").size());
  CHECK(came.bytes <= sent.bytes);
  CHECK(group.sockets[0]->received_from(0).messages == 0);
}

TEST_CASE("another node leads after the leader's crash, and acknowledged events are kept") {
  Group group(core::Storage::durable);
  group.until([&] { return group.led_by(2); });
  const core::EventId first = group.submit(0);
  group.until([&] { return !group.told[0].acknowledged.empty(); });
  group.kill(2);
  group.until([&] { return group.led_by(1); });
  const core::EventId second = group.submit(0, {first});
  group.until([&] { return group.told[0].acknowledged.size() == 2 && group.told[1].delivered.size() >= 2; });
  CHECK(group.told[1].delivered == std::vector{first, second});

  // It restarts with JSON messages, gets the events that it has missed, and leads again.
  group.told[2].delivered.clear();
  group.start(2, net::Form::json);
  group.until([&] { return group.led_by(2) && group.told[2].delivered.size() == 2; });
  CHECK(group.told[2].delivered == std::vector{first, second});
}

TEST_CASE("a group keeps its events after all nodes were killed") {
  Group group(core::Storage::durable);
  group.until([&] { return group.led_by(2); });
  for (int i = 0; i < 50; ++i) group.submit(static_cast<core::Member>(i % 3));
  group.until([&] { return group.told[1].acknowledged.size() == 17; });
  const std::vector<core::EventId> order = group.told[1].delivered;
  for (std::size_t i = 0; i < 3; ++i) group.kill(static_cast<core::Member>(i)), group.told[i].delivered.clear();
  for (std::size_t i = 0; i < 3; ++i) group.start(static_cast<core::Member>(i));
  group.until([&] { return group.told[1].delivered.size() >= order.size(); });
  CHECK(std::equal(order.begin(), order.end(), group.told[1].delivered.begin()));
}

TEST_CASE("a leader whose disk hangs takes events, and a quorum without it commits them") {
  Group group(core::Storage::durable);
  group.until([&] { return group.led_by(2); });
  group.submit(0);
  group.until([&] { return group.told[2].delivered.size() == 1; });
  group.disks[2]->set(true);
  const core::EventId own = group.submit(2), event = group.submit(0);
  group.until([&] { return group.told[0].acknowledged.size() == 2 && group.told[1].delivered.size() >= 2; });
  CHECK(group.told[0].acknowledged.back() == event);
  CHECK(group.told[1].delivered == group.told[0].delivered);
  CHECK(group.told[2].delivered.size() == 1);
  CHECK(group.told[2].acknowledged.empty());
  group.disks[2]->set(false);
  group.until([&] { return !group.told[2].acknowledged.empty() && group.told[0].delivered.size() == 3; });
  CHECK(group.told[2].acknowledged.back() == own);
  CHECK(group.told[2].delivered == group.told[0].delivered);
}
