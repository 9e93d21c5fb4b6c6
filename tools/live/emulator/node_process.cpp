#include "tools/live/emulator/node_process.hpp"

#include <unistd.h>

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <cstdio>
#include <exception>
#include <memory>
#include <thread>

#include "core/base/check.hpp"
#include "core/client/hand_over.hpp"
#include "core/trace/stored_entries.hpp"
#include "net/member/live_node.hpp"
#include "net/store/recover_store.hpp"
#include "net/store/sqlite.hpp"
#include "sim/scenario/unplayed.hpp"
#include "tools/live/emulator/client_gateway.hpp"
#include "tools/live/emulator/control_messages.hpp"
#include "tools/live/emulator/link_layer.hpp"
#include "tools/live/emulator/live_desk.hpp"

namespace tools {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;

struct DiskFull {};

constexpr std::chrono::milliseconds kHangPoll{1};  // how often a process whose disk hangs looks whether it still does

// The stable storage of a node, on a disk that faults can make full or slow, or let hang. It is used by the engine's
// disk thread, and so follows the changes of the environment by itself.
class EmulatedDisk final : public net::StableStorage {
 public:
  EmulatedDisk(net::StableStorage* store, const NodeSetting& setting, const SharedMemoryLog& log)
      : store_{store}, environment_{*setting.run.scenario, setting.run.seed, setting.self, log} {}

  void write(std::span<const core::WriteAheadRecord> records) override {
    if (records.empty()) return;
    environment_.update();
    if (environment_.disk_full()) throw DiskFull{};
    if (store_ != nullptr) store_->write(records);
    if (const core::Duration longer = environment_.draw_disk_latency(); longer > core::Duration{})
      std::this_thread::sleep_for(std::chrono::nanoseconds(longer.ns));
    for (environment_.update(); environment_.disk_hangs(); environment_.update())
      std::this_thread::sleep_for(kHangPoll);
  }

 private:
  net::StableStorage* store_;  // null: the group is volatile
  EmulatedEnvironment environment_;
};

const core::Config& config_of(const NodeSetting& setting) {
  const sim::Scenario& scenario = *setting.run.scenario;
  const auto own = scenario.own_settings.find(setting.self);
  return own == scenario.own_settings.end() ? scenario.group : own->second;
}

// Makes all checksums of a store wrong.
void damage(const std::filesystem::path& file) {
  net::Sqlite database(file.string());
  database.run("UPDATE facts SET sum = sum + 1 WHERE CAST(name AS TEXT) NOT IN ('owner', 'incarnation')");
  database.run("UPDATE log SET sum = sum + 1; UPDATE pending SET sum = sum + 1");
}

// What a node starts with.
struct StoredState : RecoveredState {
  bool forgot = false;  // the stored state was damaged and is lost
};

void load(StoredState& stored, const NodeSetting& setting) {
  const core::Config& config = config_of(setting);
  if (config.storage == core::Storage::memory) {
    stored.incarnation = setting.incarnation;
    if (setting.incarnation > 1) stored.durable = core::PersistentState::forgotten(setting.self, setting.incarnation);
    return;
  }
  const std::filesystem::path file = setting.run.folder / config.members[setting.self].name / "store.db";
  if (setting.damage) damage(file);
  const std::uint64_t last = setting.incarnation > 1 ? 1 : 0;  // it may have been killed before it counted another one
  net::RecoveredStore recovered = net::recover_store(file, {config, setting.self, setting.run.scenario->name},
                                                     net::CopiedStore::refuse, last, setting.incarnation);
  stored.store = std::move(recovered.store);
  stored.durable = std::move(recovered.state);
  stored.incarnation = stored.store->incarnation();
  stored.forgot = !recovered.damage.empty();
}

class NodeProcess {
 public:
  NodeProcess(const NodeSetting& setting, SharedMemoryLog& log, int connection)
      : setting_{setting},
        log_{log},
        connection_{io_, asio::local::stream_protocol(), connection},
        environment_{*setting.run.scenario, setting.run.seed, setting.self, log},
        codec_{config_of(setting), setting.run.scenario->name},
        sockets_{io_, codec_, setting.self, setting.addresses, setting.run.form, [](const std::string&) {}},
        triggers_{*setting.run.scenario, log},
        trace_{setting.self, log, triggers_, sockets_},
        links_{io_, setting.self, environment_, trace_, sockets_},
        desk_{io_, log, trace_},
        client_gateway_{desk_} {
    load(stored_, setting);
    disk_.emplace(stored_.store.get(), setting, log);
  }

  void run() {
    asio::ip::tcp::acceptor acceptor(io_, setting_.addresses[setting_.self]);
    wait_for_go();  // all nodes listen before the first connects
    sockets_.open(links_, std::move(acceptor), &client_gateway_);
    make_engine();
    record_start();
    node_->engine.step(net::Start{});
    read_messages();
    while (!node_->engine.stopped() && io_.run_one() > 0) {
    }
    _exit(static_cast<int>(trace_.left() ? NodeEnd::left : NodeEnd::halted));
  }

 private:
  // The same random numbers as in the simulator.
  [[nodiscard]] core::Rng rng() const {
    using core::Purpose, core::Rng;
    if (setting_.incarnation == 1) return Rng::stream(setting_.run.seed, Purpose::node, {setting_.self});
    return Rng::stream(setting_.run.seed, Purpose::node, {setting_.self, setting_.incarnation});
  }

  // A triggered fault must find the effects in the order of the simulator, where they overtake only a slow write.
  void make_engine() {
    const net::Engine::Options setting{.config = config_of(setting_),
                                       .self = setting_.self,
                                       .group = setting_.run.scenario->name,
                                       .form = setting_.run.form,
                                       .rng = rng(),
                                       .first_number = net::first_message_number(stored_.incarnation),
                                       .in_order = !triggers_.empty() && !sim::syncs_take_time(*setting_.run.scenario),
                                       .snapshots_wait = !triggers_.empty(),
.placement = core::policy_of(config_of(setting_).members[setting_.self].standby)};
    node_.emplace(io_, setting, stored_,
                  net::Engine::Dependencies{.transport = links_,
                                            .records = client_gateway_,
                                            .clock = environment_,
                                            .store = &*disk_,
                                            .devices = &trace_,
                                            .notes = &trace_},
                  RecordingOptions{setting_.run.folder, log_.origin()});
    links_.connect(node_->engine);
    desk_.start(node_->engine, config_of(setting_), setting_.self);
    client_gateway_.start(io_, node_->engine, config_of(setting_), setting_.self, setting_.addresses);
  }

  void wait_for_go() {
    char byte = 1;  // any value: ready
    asio::write(connection_, asio::buffer(&byte, 1));
    asio::read(connection_, asio::buffer(&byte, 1));
  }

  // Also records the events that the last process accepted just before it was killed.
  void record_start() {
    const bool first = setting_.incarnation == 1;
    core::Record record{.kind = first ? core::Kind::start : core::Kind::restart, .node = setting_.self};
    record.forgot = stored_.forgot;
    record.seq = stored_.durable.applied();
    record.number = stored_.incarnation;
    trace_.on(record);
    const core::Log& log = stored_.durable.log;
    core::tell_stored(setting_.self, log.up_to(log.size()), trace_);
    for (const core::EventRef& event : stored_.durable.accepted_after(setting_.self, setting_.submitted))
      trace_.accepted_before(*event);
    stored_.durable = {};  // the engine has its own copy
  }

  void read_messages() {
    connection_.async_read_some(asio::buffer(bytes_), [this](error_code error, std::size_t size) {
      if (error) _exit(0);  // the run has ended
      messages_.feed({bytes_.data(), size});
      ControlMessage message;
      while (messages_.next(message)) std::visit([&](const auto& one) { on_message(one); }, message);
      read_messages();
    });
  }
  void on_message(const EnvironmentChanged&) { links_.update_environment(); }
  void on_message(const LeaveGroup&) { node_->engine.step(net::Leave{}); }
  void on_message(const RemoveMember& request) { node_->engine.step(net::Remove{request.member}); }
  void on_message(const SubmitEvent& submit) {
    const core::EventId id = node_->engine.step(submit.submission);
    trace_.expect(submit.ticket, id);
    if (submit.single) log_.set_id_of(*submit.single, id);
  }
  void on_message(const sim::ClientLine& line) { desk_.on_line(line); }
  void on_message(const Terminate&) {
    node_->engine.step(net::Retire{});
    stop_when_handed_over();
  }
  void on_message(const core::LampReport& report) { node_->engine.step(net::DeviceReport{core::bytes_of(report)}); }

  // If that takes too long, the run kills the process.
  void stop_when_handed_over() {
    const bool is_done = core::has_handed_over(node_->engine.node(), setting_.self, desk_.has_waiting_clients());
    hand_over_timer_.expires_after(std::chrono::nanoseconds(core::kHandOverCheck.ns));
    hand_over_timer_.async_wait([this, is_done](error_code error) {
      if (error) return;
      if (!is_done) return stop_when_handed_over();
      log_.begin_record(setting_.self);
      _exit(static_cast<int>(NodeEnd::halted));
    });
  }

  const NodeSetting& setting_;
  SharedMemoryLog& log_;
  asio::io_context io_;
  asio::local::stream_protocol::socket connection_;
  EmulatedEnvironment environment_;
  net::MessageCodec codec_;
  net::Sockets sockets_;
  TriggerWatch triggers_;
  TraceWriter trace_;
  LinkLayer links_;
  LiveDesk desk_;
  ClientGateway client_gateway_;
  asio::steady_timer hand_over_timer_{io_};
  StoredState stored_;
  std::optional<EmulatedDisk> disk_;
  std::optional<LiveNode> node_;
  std::array<char, 1 << 16> bytes_{};
  ControlMessageReader messages_;
};

}  // namespace

void run_node_process(const NodeSetting& setting, SharedMemoryLog& log, int connection) {
  std::unique_ptr<NodeProcess> process;  // an exception must not close its connections before the crash has its time
  try {
    process = std::make_unique<NodeProcess>(setting, log, connection);
    process->run();
  } catch (const DiskFull&) {
    log.begin_record(setting.self);
    _exit(static_cast<int>(NodeEnd::disk_full));
  } catch (const std::exception& error) {
    const std::string& name = setting.run.scenario->group.members[setting.self].name;
    std::fprintf(stderr, "bellwether: the process of %s: %s\n", name.c_str(), error.what());
  }
  _exit(static_cast<int>(NodeEnd::broken));
}

}  // namespace tools
