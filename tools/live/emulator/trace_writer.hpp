// Writes the records of one node to the shared memory log, each before its effects leave the process, and so the
// commands to the node's lamps, which the run plays. After a record that may trigger a fault, it waits for the run.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "core/message/message.hpp"
#include "core/trace/record.hpp"
#include "net/port/device_transport.hpp"
#include "net/port/transport.hpp"
#include "tools/live/emulator/node_output.hpp"
#include "tools/live/emulator/shared_memory_log.hpp"
#include "tools/live/emulator/trigger_watch.hpp"

namespace tools {

class TraceWriter final : public core::RecordSink, public net::DeviceTransport {
 public:
  // REQUIRES: all outlive it.
  TraceWriter(core::Member self, SharedMemoryLog& log, TriggerWatch& triggers, net::Transport& sockets)
      : self_{self}, log_{log}, triggers_{triggers}, sockets_{sockets} {}

  // Gives the record its time and writes it. A `crash` is left to the run, which writes it when the process has ended.
  void on(const core::Record& record) override;
  void send(const core::DeviceCommand& command) override {
    if (const auto to_lamp = core::value_in<core::LampCommand>(command.bytes))
      log_.write_record(self_, to_bytes(*to_lamp));
  }
  // The run has submitted an event: the record that answers it gets this ticket as its number. `accepted`: the event's
  // id; null if the node refused it.
  void expect(std::uint64_t ticket, core::EventId accepted) { tickets_.push_back({ticket, accepted}); }
  // Writes the `submit` record of an event that an earlier process accepted but did not record before it was killed.
  void accepted_before(const core::Event& event);
  // `transmit` runs when the record is written, and before a fault that it triggers.
  void sent(const core::Message& message, core::Member to, core::Epoch epoch, std::vector<std::string> carried,
            const std::function<void()>& transmit);
  void received(const core::Message& message);
  void dropped(const core::Message& message, core::Link link, const char* reason);

  // The node has stopped because it left the group.
  [[nodiscard]] bool left() const { return left_; }

 private:
  std::uint64_t match_ticket(core::EventId id);
  void write(core::Record record, const std::function<void()>& effect = {});

  struct Ticket {
    std::uint64_t number = 0;
    core::EventId accepted;
  };

  core::Member self_;
  SharedMemoryLog& log_;
  TriggerWatch& triggers_;
  net::Transport& sockets_;
  std::vector<Ticket> tickets_;  // oldest first
  bool left_ = false;
};

}  // namespace tools
