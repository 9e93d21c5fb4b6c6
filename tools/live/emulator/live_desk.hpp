// Serves the clients of loads at a node of a live run, and passes the node's records on.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <optional>
#include <utility>

#include "net/runtime/engine.hpp"
#include "sim/run/world/desk.hpp"
#include "tools/live/emulator/node_output.hpp"
#include "tools/live/emulator/shared_memory_log.hpp"

namespace tools {

class LiveDesk final : public core::RecordSink, private sim::Desk::Port {
 public:
  // `records` gets each record first. REQUIRES: all outlive the desk.
  LiveDesk(boost::asio::io_context& io, SharedMemoryLog& log, core::RecordSink& records)
      : io_{io}, log_{log}, records_{records} {}

  // To be called before the node starts.
  void start(net::Engine& engine, const core::Config& config, core::Member self) {
    engine_ = &engine;
    desk_.emplace(engine.node(), self, config.timing, static_cast<sim::Desk::Port&>(*this));
  }

  void on_line(sim::ClientLine line) { desk_->on_line(log_.now(), std::move(line)); }
  void on(const core::Record& record) override {
    records_.on(record);
    desk_->on_record(log_.now(), record);
    if (record.kind == core::Kind::snapshot) boost::asio::post(io_, [this] { desk_->acknowledge_covered(); });
  }
  [[nodiscard]] bool has_waiting_clients() const { return desk_->has_waiting_clients(); }

 private:
  core::EventId submit(core::Member /*member*/, core::Submission&& event) override {
    return engine_->step(std::move(event));
  }
  void tell(sim::MemberLine&& line) override { log_.write_record(line.member, to_bytes(line)); }

  boost::asio::io_context& io_;
  SharedMemoryLog& log_;
  core::RecordSink& records_;
  net::Engine* engine_ = nullptr;
  std::optional<sim::Desk> desk_;
};

}  // namespace tools
