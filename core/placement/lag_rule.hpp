// Decides from the lags of links whether the leader is slow, and whether this node would do as well or better.
// The lag of a node is that of the slowest link which it needs for a quorum. See core/placement/README.md.
#pragma once

#include <map>
#include <optional>

#include "core/placement/lag_report.hpp"
#include "core/placement/load_meter.hpp"
#include "core/placement/rehearsal.hpp"
#include "core/placement/silence_watch.hpp"
#include "core/placement/situation.hpp"

namespace core {

class LagRule {
 public:
  void on_message_of_leader(const Message& message) { load_.on_message_of_leader(message); }
  void on_answer(const Context& c, Member from, const ProbeAck& ack);
  // Before each heartbeat: reads the meters, and sends the next probes.
  void on_heartbeat(const Context& c, const Situation& now);

  // For the node's heartbeats.
  [[nodiscard]] LagReport report(Member leader) const { return leader == leader_ ? report_ : LagReport{}; }
  // The leader's lag, by the reports of its followers.
  [[nodiscard]] Duration leaders_lag(const Electorate& group) const;
  [[nodiscard]] bool finds_leader_slow(const Electorate& group) const;
  [[nodiscard]] bool reports_slow_leader(const Electorate& group, Member follower) const;
  [[nodiscard]] bool has_bad_link_to_leader(const Electorate& group) const;

  [[nodiscard]] bool is_unfit() const { return standing_ == Standing::unfit; }
  [[nodiscard]] bool is_slow(const Situation& now) const;  // its lag is one for which a leader is replaced
  [[nodiscard]] bool rehearses() const { return rehearsal_.has_value(); }
  [[nodiscard]] bool matches_leader(const Situation& now) const;
  [[nodiscard]] bool outdoes_leader(const Electorate& group) const;
  [[nodiscard]] Duration lag_to(const Config& config, Member peer) const;

 private:
  enum class Standing : std::uint8_t {
    fit,
    unfit,      // it was slow as the leader, or has failed a rehearsal
    recovered,  // it has passed one since, and needs more proof than a fit node to take the lead
  };

  [[nodiscard]] Duration reported_lag(const Electorate& group, Duration of_unheard) const;
  [[nodiscard]] LagReport report_of(const Electorate& group, Member follower) const;
  [[nodiscard]] bool any_complaint(const Electorate& group) const;
  [[nodiscard]] Duration slow_lag(const Electorate& group) const;
  [[nodiscard]] Duration own_lag(const Electorate& group) const;
  [[nodiscard]] Duration sure_lag(const Electorate& group) const;
  [[nodiscard]] Duration proven_lag(const Electorate& group, int handicap) const;
  [[nodiscard]] Duration good_lag(const Electorate& group) const;
  [[nodiscard]] Duration limit(const Situation& now) const;
  [[nodiscard]] bool waits_for_link(const Situation& now) const;
  [[nodiscard]] bool has_reason_to_complain(const Situation& now) const;
  [[nodiscard]] bool has_reason_to_rehearse(const Situation& now) const;
  [[nodiscard]] ProbeLoad load_towards(const Situation& now, Member peer) const;

  void start_over();
  void judge_rehearsal(const Situation& now);
  void update_report(const Situation& now);
  void send_probes(const Context& c, const Situation& now);

  Member leader_ = kNobody;  // the last one that the node has trusted
  std::map<Member, LinkMeter> links_;
  LoadMeter load_;
  SilenceWatch silence_;
  std::optional<Rehearsal> rehearsal_;
  LagReport report_;
  Standing standing_ = Standing::fit;
};

}  // namespace core
