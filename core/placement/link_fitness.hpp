// Whether the links of this node are fit for leading. The measure is its *pace*: the time that a quorum needs to answer
// a trial. A leader reports its pace, and another node claims beside it only after a trial of its own. So where all
// links are slow or overloaded, rank still decides. tools/docs/protocol.md has the thresholds and their reasons.
#pragma once

#include <optional>

#include "core/placement/link_trial.hpp"
#include "core/placement/loss_meter.hpp"
#include "core/replicate/replicated_log.hpp"

namespace core {

// What a follower has to show: that its links are about as good as the leader's, or much better.
enum class Challenge : std::uint8_t { match, outdo };

class LinkFitness {
 public:
  // Heartbeats tell a leader's pace as a rate: the bytes per second of one send window per pace. 0: it is quick.
  [[nodiscard]] static Duration pace_at(std::uint64_t rate);
  [[nodiscard]] static bool is_slow(const Config& config, std::uint64_t rate);
  // For a leader that is slow although its pace does not show it.
  [[nodiscard]] static std::uint64_t slow_rate(const Config& config);

  // Every trial is passed at once, without messages. The model checker and the recordings of earlier releases need
  // this. Such a node also sends no third CLAIM, and does not restart the timer of SUBMIT with a new event.
  void skip_trials() { skips_trials_ = true; }
  [[nodiscard]] bool skips_trials() const { return skips_trials_; }

  // Too few voters have answered its claim, or its probes while it led.
  void on_unanswered() { unfit_ = true; }
  void on_new_leader(const Context& c, Member leader);
  // It leads now. Its claim has taken so long.
  void on_lead(const Context& c, Duration claim);

  // With each heartbeat of a leader. It measures its pace only while entries wait, or when it is asked to.
  void on_leading(const Context& c, const ReplicatedLog& log);
  // Its followers have found it slow, perhaps before it has itself.
  void on_relieved(const Config& config);
  void measure_soon() { asked_ = true; }
  [[nodiscard]] std::uint64_t own_rate(const Config& config) const;
  // The same, or less if many probes are lost: lost messages cost time too.
  [[nodiscard]] std::uint64_t reported_rate(const Config& config) const;

  void on_message_of_leader(const Context& c, const Message& message, std::uint64_t reported);
  // What the leader has reported, or less if its messages to this node wait in a queue, and that report with them.
  [[nodiscard]] std::uint64_t leaders_rate(const Config& config, std::uint64_t reported) const;
  // With each heartbeat of another node. `waiting`: the bytes of its own undecided events.
  void on_following(const Context& c, std::uint64_t waiting);
  // Begins a trial, unless one is under way or a full one has just failed. True: none is needed.
  bool challenge(const Context& c, Challenge kind, std::uint64_t leaders_rate, const MemberSet& voters,
                 std::size_t quorum);
  // Returns the challenge that this answer completes.
  std::optional<Challenge> on_probe_ack(const Context& c, Member from, const ProbeAck& m, std::size_t quorum);

  // It was slow as a leader, or has failed to match one, and has passed no challenge since.
  [[nodiscard]] bool unfit() const { return unfit_; }
  [[nodiscard]] bool was_slow(const Config& config) const;  // when it last led
  [[nodiscard]] Instant fit_since() const { return fit_since_; }
  [[nodiscard]] std::uint64_t load() const { return load_; }

  static void fields(auto& m, auto&& visit) {
    visit("unfit", m.unfit_);
    visit("pace", m.pace_);
    visit("trial", m.trial_);
  }

 private:
  void set_pace(const Config& config, Duration pace);
  [[nodiscard]] std::uint32_t answers_under_load(const Config& config) const;
  void begin_full_trial(const Context& c, Duration limit, Duration round_trip);
  void on_passed(Instant now);

  bool unfit_ = false;
  Instant fit_since_;
  std::uint32_t failures_ = 0;  // of full trials in a row
  bool skips_trials_ = false;

  std::optional<LinkTrial> trial_;
  std::optional<LinkTrial> doubted_;    // an earlier burst of that trial, which seemed to show loss
  std::optional<Challenge> challenge_;  // that the trial serves; none: a leader measures its pace
  MemberSet voters_;                    // of that challenge
  Instant next_trial_;
  Duration leaders_pace_;     // when that challenge began
  std::uint32_t bursts_ = 0;  // that it must still pass in a row

  Duration pace_;    // when it last led
  LossMeter loss_;   // likewise
  Duration claim_;   // likewise: a round trip before the load
  Seq log_end_ = 0;  // at the last heartbeat
  bool asked_ = false;
  std::uint32_t saturated_ = 0;  // grows with each heartbeat at which entries fill the links to the quorum

  struct FromLeader {
    Instant sent;                        // the newest message, by the leader's clock
    Instant arrived = Instant::never();  // by that of this node
    Duration queued;                     // it took at least so much longer than an earlier one
    std::uint64_t bytes = 0;             // since the last heartbeat of this node
  } from_leader_;
  std::uint64_t load_ = 0;       // bytes per heartbeat interval; falls slowly
  std::uint64_t mean_load_ = 0;  // rises slowly too
};

}  // namespace core
