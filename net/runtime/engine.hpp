// Runs one node in real time. The effects of inputs that are ready together make a batch: one write to the disk for all
// of them, then one system call for each receiver of messages. So whatever a message promises is on the disk before the
// message leaves. The node takes further inputs during the write; the next batch has all that has gathered meanwhile.
// Effects that rest on no write leave before it.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/node/node.hpp"
#include "net/port/clock.hpp"
#include "net/port/device_transport.hpp"
#include "net/port/lifetime_token.hpp"
#include "net/port/message_handler.hpp"
#include "net/port/stable_storage.hpp"
#include "net/port/transport.hpp"
#include "net/runtime/disk_thread.hpp"
#include "net/runtime/engine_observer.hpp"
#include "net/wire/message_codec.hpp"

namespace net {

namespace asio = boost::asio;

// What a node counts its messages from. The lowest 24 bits of the incarnation come first, so two starts practically
// never use the same numbers.
constexpr std::uint64_t first_message_number(std::uint64_t incarnation) {
  return incarnation << 40;
}

class Engine final : public MessageHandler {
 public:
  struct Options {
    const core::Config& config;  // sealed; outlives the engine
    core::Member self;
    std::string group;
    Form form = Form::binary;
    core::Rng rng{};
    std::uint64_t first_number = 0;  // number of its first message
    bool in_order = false;           // no effect leaves before the write of its batch, so none overtakes another
    bool snapshots_wait = false;     // a snapshot is written only when the deliveries in it have been handed over
    core::PlacementPolicy placement = core::PlacementPolicy::by_lag;
  };
  // What the node uses; all outlive the engine.
  struct Dependencies {
    Transport& transport;
    core::RecordSink& records;  // gets all records of the node; it sets their time
    const Clock& clock;
    StableStorage* store = nullptr;      // null: nothing is stored
    EngineObserver* observer = nullptr;  // null: not observed
    DeviceTransport* devices = nullptr;  // null: no devices
    core::RecordSink* notes = nullptr;   // see core::is_note(); it gives the node no input. Null: nobody reads them
  };

  Engine(asio::io_context& io, const Options& options, core::PersistentState durable, const Dependencies& dependencies);

  // Gives the node one input. The first one must be Start; messages that arrive before it are dropped. Returns the id
  // of an accepted submission, else a null id. `written`: see EngineObserver::on_input().
  core::EventId step(Input input, std::string_view written = {});
  // Closes the transport and ignores all further inputs.
  void stop();
  // To be called when the rate of the clock has changed.
  void clock_changed() { set_timer(); }

  void on_message(core::Message message, std::string_view written) override {
    if (started_) step(std::move(message), written);
  }
  void on_link_down(core::Member peer) override {
    if (started_) step(LinkDown{peer});
  }

  [[nodiscard]] const core::Node& node() const { return node_; }
  [[nodiscard]] bool stopped() const { return stopped_; }

 private:
  // The effects of some inputs.
  struct Batch {
    core::Effects effects;
    std::size_t early = 0;             // of the effects before this index, those that need not wait have left
    std::size_t handed = 0;            // the effects before this index are handed over
    std::size_t stored = 0;            // the records before this index have gone to the disk
    std::uint32_t numbered = 0;        // the messages before this index have their numbers
    std::vector<std::string> written;  // by message: encoded; empty: not yet
  };

  void schedule();
  void execute();
  [[nodiscard]] bool waits(const core::Effect& effect) const {
    return in_order_ || effect.after == core::After::writes;
  }
  void send_early();
  void begin_batch();
  void write_part();
  void finish_part(std::size_t end);
  void show_outputs(EngineObserver& observer);
  void note_delivered(std::size_t end);
  void hand_over_until(std::size_t end);
  void note_stored(const core::Effect& write);
  void hand_over(const core::Effect& fact);
  void send_commands();
  void send(const core::Effect& effect);
  const std::string& written(Batch& batch, std::uint32_t message);
  void set_timer();

  asio::io_context& io_;
  MessageCodec codec_;
  Form form_;
  bool in_order_, snapshots_wait_;
  Dependencies dependencies_;
  core::Node node_;
  core::Member self_;
  Batch next_;                               // of the inputs since the last batch began
  Batch executing_;                          // being written, or handed over
  std::vector<core::Message> own_messages_;  // to the node itself, from the batch that is handed over
  asio::steady_timer timer_;
  core::Instant wakeup_ = core::Instant::never();  // when that expires
  asio::steady_timer sync_timer_;                  // for the note of what is delivered
  std::uint64_t number_;                           // of the next message
  std::size_t commands_ = 0;                       // to devices, in `executing_`
  std::size_t submissions_ = 0;  // since the last execute(); those after the first share their messages
  bool scheduled_ = false, writing_ = false, started_ = false, stopped_ = false, syncs_soon_ = false;
  LifetimeToken lifetime_;
  std::optional<DiskThread> disk_;  // the last member: it ends first
};

}  // namespace net
