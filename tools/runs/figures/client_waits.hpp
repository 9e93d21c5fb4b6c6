// What the clients of a run have felt: how long their events or requests waited, and when none was served. These are
// facts from the records, which no exemption of the judge touches.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "tools/runs/figures/distribution.hpp"
#include "tools/runs/figures/stalls.hpp"
#include "tools/runs/jobs/campaign.hpp"

namespace tools {

// A wait beyond this is worth telling: a second; on long links, twice the four hops of an event.
core::Duration least_long_wait(const sim::Scenario& scenario);

struct ClientWaits {
  struct Wait {
    core::Member node = core::kNobody;
    core::Instant from;
    core::Duration length;
    bool saw_crash = false;  // of its node
    bool timed_out = false;
  };
  // What one node has not answered by the end of the run.
  struct Unanswered {
    // Behind its disk, the node has not yet accepted them. After its crash their clients wait no more.
    enum class State : std::uint8_t { waiting, behind_disk, crashed };

    core::Member node = core::kNobody;
    State state = State::waiting;
    std::uint64_t count = 0;
    core::Duration longest{};
  };

  // Each wait counts from the first leader on; `for_first_leader` is the longest before that.
  Distribution answered;        // until the first `ack`; of clients, until an answer that serves the request
  std::optional<Wait> longest;  // of those, of failed ones, and of those that still wait
  core::Duration for_first_leader;
  core::Duration answering;   // from the load's first request to its last request or answer
  core::Duration long_from;   // a wait or a stall beyond this is worth telling
  std::vector<Stall> stalls;  // the long ones
  core::Duration longest_stall;
  std::vector<Stall> stalls_of_nodes;  // see StallWatch::longest_of_each_node()
  std::vector<Unanswered> unanswered;  // by node
  std::uint64_t turned_away = 0;       // events that a node has not accepted
  std::uint64_t requests = 0;          // without those that set programs up, and those in overtime
  std::uint64_t served_of_load = 0;    // without final reads, too
  std::uint64_t refused = 0, timed_out = 0;
};

class WaitMeter final : public core::RecordSink {
 public:
  // REQUIRES: the scenario outlives it.
  explicit WaitMeter(const sim::Scenario& scenario);

  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }
  ClientWaits end(core::Instant at);

 private:
  enum class Part : std::uint8_t { load, after_load, overtime };  // of the run
  struct Request {
    core::Member node = core::kNobody;
    core::Instant since;
    core::Seq seq = 0;  // 0: no node has delivered it
    bool saw_crash = false;
    bool timed_out = false;
    Part part = Part::load;
  };
  using Requests = std::map<core::EventId, Request>;

  void on_event(const core::Record& record);
  void on_first_delivery(const core::Record& record);
  void on_blocked(const core::Record& record);
  void on_request(const core::Record& record);
  void on_answer(const core::Record& record);
  void on_snapshot(const core::Record& record);
  void on_crash(const core::Record& record);
  void on_first_leader(core::Instant at);
  [[nodiscard]] Part part_of(const core::Record& request) const;
  core::Instant take_begin(const core::Record& record);
  void close(Requests::iterator request, core::Instant at, bool is_served);
  void note_wait(const Request& request, core::Instant until);

  const sim::Scenario& scenario_;
  bool has_events_;  // otherwise requests
  bool has_load_clients_;
  ClientWaits waits_;
  StallWatch stalls_;
  Requests open_;
  std::map<core::Member, std::deque<core::Instant>> before_disk_;  // the begins of events that have no `submit` yet
  core::Instant first_request_ = core::Instant::never();
  core::Seq delivered_ = 0;  // the highest number at any node
  bool had_leader_ = false;
};

// The same runner, whose results have their `waits`.
Runner with_waits(Runner runner);

}  // namespace tools
