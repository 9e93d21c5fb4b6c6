// A program of a live node. It runs by itself; this keeps what it has printed until the node's actor asks.
#pragma once

#include <poll.h>

#include <chrono>
#include <list>

#include "sim/kernel/state/streams.hpp"
#include "sim/programs/actor/node_process.hpp"
#include "sim/programs/live/real_machine.hpp"

namespace tools::live {

class RealProcess;

struct NodeProcesses {
  std::list<RealProcess*> all;
  bool have_news = false;             // since the node's last step
  std::function<void()> before_stop;  // called before one is killed or terminated
};

class RealProcess final : public NodeProcess {
 public:
  RealProcess(const ProgramOptions& options, const RealMachine& machine, NodeProcesses& node);
  ~RealProcess() override;
  RealProcess(const RealProcess&) = delete;
  RealProcess& operator=(const RealProcess&) = delete;

  void add_awaited(std::vector<pollfd>& files) const;
  void exchange(core::Instant now);  // reads and writes what it can
  void check_input();                // updates waits_for_input(), of whose change no descriptor tells
  [[nodiscard]] bool has_prompt() const { return waits_for_input_ && has_unfinished_line(); }
  [[nodiscard]] bool owes_first_answer() const { return was_asked_ && !has_printed_ && !on_terminal_ && !end_; }

  void write_line(std::string line) override;
  void run_machine(core::Instant /*now*/) override { node_.have_news = false; }
  [[nodiscard]] core::Instant next_wakeup() const override {
    return node_.have_news ? core::Instant{} : core::Instant::never();
  }
  std::vector<std::string> take_printed() override {
    return end_ || printed_.too_long() ? printed_.take_rest() : printed_.take();
  }
  std::vector<std::string> take_all_printed() override { return printed_.take_rest(); }
  std::vector<LogLine> take_log() override { return std::exchange(log_, {}); }
  [[nodiscard]] bool has_run() const override { return end_ || has_unfinished_line() || !log_.empty(); }
  [[nodiscard]] bool has_unfinished_line() const override { return !printed_.rest().empty(); }
  [[nodiscard]] bool waits_for_input() const override { return waits_for_input_; }
  [[nodiscard]] std::optional<End> ended() const override { return end_; }
  void terminate() override;

  // Only virtual time can do or know these. A flood fills the pipe, and so comes in pieces.
  void set_wall_clock(core::Duration /*ahead*/) override {}
  [[nodiscard]] bool has_flood() const override { return false; }
  [[nodiscard]] int next_id() const override { return 0; }
  [[nodiscard]] std::vector<std::string> warnings() const override { return {}; }

 private:
  void write_some();

  NodeProcesses& node_;
  bool on_terminal_;
  Descriptor input_, output_, errors_;
  std::optional<Child> child_;
  std::string unwritten_;
  program::LineSplitter printed_, logged_;
  std::vector<LogLine> log_;
  std::optional<End> end_;
  std::chrono::steady_clock::time_point last_output_;
  bool waits_for_input_ = false;
  bool was_asked_ = false;
  bool has_printed_ = false;
};

}  // namespace tools::live
