// The tables of the format: the head of the file, `group` and `timing`.
#pragma once

#include "sim/scenario/format.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim::format {

inline constexpr auto head_keys = [](auto&& scenario, auto&& key) {
  key("name", scenario.name, Text{}, {"A short name.", "leader-crash", "that of the file"});
  key("description", scenario.description, Text{}, {"What this scenario shows.", "The leader dies."});
  key("seed", scenario.seed, Whole{}, {"The seed of all random numbers; the same seed gives the same run.", "7"});
  key("duration", scenario.duration, Span{},
      About{"How long the run lasts, in virtual time. A test of programs or servers goes on until `no-recovery` is "
            "decided."}
          .only_if(scenario.steps.empty()));
};

inline constexpr std::array kQuorums{Word{"majority", core::Quorum::majority}, Word{"none", core::Quorum::none}};
inline constexpr std::array kTakeovers{Word{"caught_up", core::Takeover::caught_up},
                                       Word{"eager", core::Takeover::eager}, Word{"never", core::Takeover::never}};
inline constexpr std::array kStorages{Word{"durable", core::Storage::durable}, Word{"volatile", core::Storage::memory}};
inline constexpr std::array kDetectors{Word{"phi", core::DetectorKind::phi}, Word{"fixed", core::DetectorKind::fixed}};

inline constexpr auto group_keys = [](auto&& group, auto&& key) {
  key("quorum", group.quorum, kQuorums,
      {"majority: more than half of the voters decide; none: a leader alone may sequence and deliver. For programs and "
       "servers, none allows a leader on each side of a partition, and demands one there."});
  key("takeover", group.takeover, kTakeovers,
      {"When a returning node with a higher id claims leadership: once its log has caught up, at once, or never."});
  key("storage", group.storage, kStorages,
      {"durable: a node remembers its state across restarts; volatile: a restart forgets everything."});
  key("snapshot_every", group.snapshot_every, Whole{0, 1'000'000'000},
      {"Log entries between two snapshots; 0: no snapshots.", "100"});
  key("remembered_clients", group.remembered_clients, Whole{1, core::kRememberedClients},
      About{"How many clients a snapshot remembers, to recognise events that they submit again; it keeps ten times as "
            "many replies.",
            "2"}
          .sparse());
  key("check_state", group.check_state, Truth{},
      About{"Built-in nodes check after each input that their state is consistent. Some runs of fuzz have that."}
          .sparse());
};

inline constexpr auto timing_keys = [](auto&& timing, auto&& key) {
  constexpr Duration day = Duration::s(86'400);
  constexpr Span wait{Duration::us(1), day};
  key("heartbeat_interval", timing.heartbeat_interval, wait, {"The time between two heartbeats."});
  key("detector", timing.detector, kDetectors,
      {"phi: suspicion grows with unusual silence (phi accrual); fixed: a node is suspected after fixed_timeout."});
  key("phi_threshold", timing.phi_threshold_milli, Thousandths{},
      {"The phi at which a silent node is suspected.", "12.5"});
  key("phi_window", timing.phi_window, Whole{2, 10'000}, {"Arrivals of heartbeats remembered for each node."});
  key("phi_min_stddev", timing.phi_min_stddev, wait, {"The least standard deviation assumed for arrivals."});
  key("phi_acceptable_pause", timing.phi_acceptable_pause, Span{{}, day},
      {"Silence that is always accepted, on top of the usual gap.", "0s"});
  key("fixed_timeout", timing.fixed_timeout, wait,
      {"With detector: fixed, the silence after which a node is suspected."});
  key("answer_timeout", timing.answer_timeout, wait,
      {"How long a node waits for ANSWER after ELECTION; also how long a node that knows no leader waits before it "
       "starts an election."});
  key("election_timeout", timing.election_timeout, wait, {"How long a node waits for COORDINATOR after ANSWER."});
  key("retransmit", timing.retransmit, wait, {"The time until a message is repeated first; it doubles up to 2s."});
  key("hold_timeout", timing.hold_timeout, wait, {"How long the leader keeps an event whose causes are missing."});
  key("clock_drift_max", timing.clock_drift_max_ppm, kDriftBound,
      {"The largest error that is assumed for the rate of any clock. If it is given, `fuzz` keeps to it for "
       "programs and servers."});
};

}  // namespace sim::format
