// Three nodes on real sockets in one process; a recording of each run of a node is in a folder.
#pragma once

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "net/mesh/sockets.hpp"
#include "net/record/recording_writer.hpp"
#include "net/runtime/engine.hpp"
#include "net/store/store.hpp"
#include "tests/net/quick_group.hpp"
#include "tests/support/addresses.hpp"
#include "tests/support/folder.hpp"
#include "tests/support/until.hpp"

namespace tests {

// The applications of a group, and the lamps of each member; null: none.
struct RecordedCity {
  core::CityPlan plan;
  std::vector<net::DeviceTransport*> lamps = std::vector<net::DeviceTransport*>(3);
};

class RecordedGroup {
 public:
  explicit RecordedGroup(core::Storage storage, std::uint64_t limit = net::RecordingWriter::kLimit,
                         std::size_t block = net::RecordingFile::kBlock, const RecordedCity& city = {})
      : config{quick_group(storage)}, lamps_{city.lamps}, limit_{limit}, block_{block} {
    config.apps.of<core::CityPlan>() = city.plan;
    core::seal(config);
    std::filesystem::create_directory(folder.path / "disk");
    for (core::Member member = 0; member < 3; ++member) start(member);
  }
  ~RecordedGroup() {
    for (core::Member member = 0; member < 3; ++member) kill(member);
    io.restart();
    io.poll();
  }
  RecordedGroup(const RecordedGroup&) = delete;
  RecordedGroup& operator=(const RecordedGroup&) = delete;

  struct Facts final : core::RecordSink {
    std::size_t delivered = 0;  // events, not the group's own entries
    bool left = false;
    void on(const core::Record& record) override {
      delivered += record.kind == core::Kind::deliver && !record.id.internal() ? 1U : 0U;
      left = left || record.left;
    }
  };
  struct Process {
    std::unique_ptr<net::Store> store;
    std::optional<net::RecordingWriter> recording;
    std::optional<net::Sockets> sockets;
    std::unique_ptr<net::Engine> engine;
    std::uint64_t incarnation = 0;
    Facts facts;
  };

  void start(core::Member member) {
    Process& process = processes[member];
    net::InitialState initial_state{
        .group = "demo", .config = config, .self = member, .incarnation = ++process.incarnation};
    initial_state.rng = process.incarnation == 1
                            ? core::Rng::stream(1, core::Purpose::node, {member})
                            : core::Rng::stream(1, core::Purpose::node, {member, process.incarnation});
    if (config.storage == core::Storage::durable) {
      const std::filesystem::path file = folder.path / "disk" / initial_state.config.members[member].name;
      process.store = std::make_unique<net::Store>(file, config, member, initial_state.group);
      initial_state.durable = process.store->load();
    } else if (process.incarnation > 1) {
      initial_state.durable = core::PersistentState::forgotten(member, process.incarnation);
    }
    process.recording.emplace(folder.path / "recordings", initial_state, clock, limit_, block_);
    process.sockets.emplace(io, codec, member, addresses, initial_state.form, [](const std::string&) {});
    process.engine = std::make_unique<net::Engine>(
        io,
        net::Engine::Options{config, member, initial_state.group, initial_state.form, initial_state.rng,
                             initial_state.first_number},
        initial_state.durable,
        net::Engine::Dependencies{*process.sockets, process.facts, clock, process.store.get(), &*process.recording,
                                  lamps_[member]});
    process.sockets->open(*process.engine);
    process.engine->step(net::Start{});
  }
  void kill(core::Member member) {
    processes[member].engine.reset();
    processes[member].sockets.reset();
    processes[member].recording.reset();
    processes[member].store.reset();
  }
  core::EventId submit(core::Member member, std::vector<core::EventId> causes = {}) {
    return processes[member].engine->step(core::Submission{std::move(causes), "message", "hello"});
  }
  void until(auto&& holds) { tests::until(io, holds); }
  void until_led_by(core::Member leader) {
    until([&] {
      return std::all_of(processes.begin(), processes.end(), [&](const Process& process) {
        return process.engine == nullptr || process.engine->node().leader() == leader;
      });
    });
  }
  void until_delivered(core::Member member, std::size_t count) {
    until([&] { return processes[member].facts.delivered >= count; });
  }
  // The files, in the order of their names.
  [[nodiscard]] std::vector<std::string> recordings() const {
    std::vector<std::string> files;
    for (const auto& entry : std::filesystem::directory_iterator(folder.path / "recordings"))
      if (entry.path().extension() == ".rec") files.push_back(entry.path().string());
    std::sort(files.begin(), files.end());
    return files;
  }

  core::Config config;
  boost::asio::io_context io;
  net::Addresses addresses = free_addresses(io, 3);
  Folder folder{"recorded_group", memory_directory()};
  net::MessageCodec codec{config, "demo"};
  net::Clock clock;
  std::vector<Process> processes = std::vector<Process>(3);

 private:
  std::vector<net::DeviceTransport*> lamps_;
  std::uint64_t limit_;
  std::size_t block_;
};

}  // namespace tests
