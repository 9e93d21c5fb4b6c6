// A program as a node of a simulated group: it gets Maelstrom's lines on stdin, and what it prints goes to the other
// nodes, or to the clients and services around them.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "sim/programs/actor/program_output.hpp"
#include "sim/programs/actor/virtual_process.hpp"
#include "sim/programs/output/crash_cause.hpp"
#include "sim/run/world/actor.hpp"

namespace tools {

// A message to itself does not come in the same instant: a program that answers itself for ever would stop the time.
constexpr core::Duration kToItself = core::Duration::us(10);

class ProgramActor final : public sim::Actor {
 public:
  // `options.started` is set by start(), which throws BadInput if there is no such program.
  // REQUIRES: group and output outlive the actor.
  ProgramActor(const core::Config& group, core::Member self, ProgramOptions options, ProgramOutput& output)
      : group_{group}, self_{self}, options_{std::move(options)}, output_{output} {}

  ~ProgramActor() override;
  ProgramActor(const ProgramActor&) = delete;
  ProgramActor& operator=(const ProgramActor&) = delete;

  void start(core::Instant now, core::Effects& out) override;
  void on_message(core::Instant now, const core::Message& message, core::Effects& out) override;
  void on_timers(core::Instant now, core::Effects& out) override;
  [[nodiscard]] core::Instant next_timer() const override;
  void on_device(core::Instant now, std::string_view report, core::Effects& out) override;
  void set_wall_clock(core::Duration ahead) override;

  // REQUIRES: it has started.
  [[nodiscard]] NodeProcess& process() { return *process_; }
  [[nodiscard]] bool has_work(core::Instant now) const { return own_due_ <= now || process_->has_run(); }

 private:
  void write_line(std::string line);
  void write_message(core::Member from, const core::ProgramMessage& message);
  void run(core::Instant now, core::Effects& out);
  void pass_on(const std::string& line, core::Instant now, core::Effects& out);
  void report_end(core::Instant now, const NodeProcess::End& end, core::Effects& out) const;
  [[nodiscard]] std::string signature_of(const sim::CrashCause& cause, core::Instant now,
                                         const NodeProcess::End& end) const;
  // `rule`: that it has violated.
  void stop(const std::string& rule, const std::string& detail, core::Effects& out) const;

  const core::Config& group_;
  core::Member self_;
  ProgramOptions options_;
  ProgramOutput& output_;
  std::unique_ptr<NodeProcess> process_;
  std::uint64_t lines_ = 0;                        // from other nodes
  std::string last_line_;                          // that it was given
  std::deque<core::ProgramMessage> own_messages_;  // that it has sent to itself
  core::Instant own_due_ = core::Instant::never();
};

// Stops all programs. Returns why, as a clause that follows a node's name.
std::string stop_storm(core::Instant now, std::string_view last_input, ProgramOutput& output);

void record_log(ProgramOutput::LogLine line, ProgramOutput& output, core::Effects& out);

// The node has violated a rule, and goes down.
void stop_node(core::Member node, const std::string& rule, const std::string& detail, core::Effects& out);

std::string way_of(const NodeProcess::End& end);  // "ended by itself with exit code 1"

}  // namespace tools
