// One trial of a node's links: a burst of PROBEs to other voters. It is passed when a quorum has answered enough of
// them in time. So latency, queues, bandwidth and loss all show in one result, in both directions.
#pragma once

#include <algorithm>
#include <bit>
#include <map>
#include <string>
#include <utility>

#include "core/step/context.hpp"

namespace core {

class LinkTrial {
 public:
  static constexpr std::uint64_t kMostPadding = 20 << 10;

  struct Demand {
    Duration limit;
    std::uint32_t probes = 1;  // at most 32
    std::uint32_t answers = 1;
    std::uint64_t padding = 0;        // of each probe
    std::uint32_t usual_answers = 0;  // more than `answers`: of a quorum, or of most peers that have given those
  };

  // The times in the probes differ by a nanosecond each, so that an answer that arrives twice counts once.
  LinkTrial(const Context& c, const Demand& demand, const MemberSet& voters) : demand_{demand}, begun_{c.now} {
    for (std::uint32_t i = 0; i < demand.probes; ++i) {
      const std::uint32_t probe = c.make(Probe{c.now - Duration{i}, std::string(demand.padding, ' ')});
      for (Member to = 0; to < c.config.size(); ++to)
        if (to != c.self && voters.has(to)) c.out.send(to, probe, After::nothing);
    }
  }

  // False: it belongs to another trial, or has come before.
  bool count_answer(Member from, const ProbeAck& m) {
    if (m.sent > begun_ || m.sent <= begun_ - Duration{demand_.probes}) return false;
    const std::uint32_t probe = 1U << (begun_ - m.sent).ns;
    if ((answers_[from] & probe) != 0) return false;
    answers_[from] |= probe;
    return true;
  }
  // True: with this answer, it is passed.
  bool on_answer(Instant now, Member from, const ProbeAck& m, std::size_t quorum) {
    if (has_failed(now) || !count_answer(from, m)) return false;
    if (std::cmp_equal(std::popcount(answers_[from]), demand_.answers)) ++reached_;
    if (reached_ < quorum) return false;
    const std::size_t usual = peers_with(demand_.usual_answers);
    return usual + 1 >= quorum || usual * 2 >= reached_;
  }
  [[nodiscard]] std::size_t peers_with(std::uint32_t answers) const {
    return static_cast<std::size_t>(std::ranges::count_if(
        answers_, [&](const auto& peer) { return std::cmp_greater_equal(std::popcount(peer.second), answers); }));
  }
  [[nodiscard]] bool has_failed(Instant now) const { return now >= begun_ + demand_.limit; }
  [[nodiscard]] Duration elapsed(Instant now) const { return std::min(now - begun_, demand_.limit); }
  [[nodiscard]] const Demand& demand() const { return demand_; }
  [[nodiscard]] Instant begun() const { return begun_; }
  [[nodiscard]] const std::map<Member, std::uint32_t>& answers() const { return answers_; }

  static void fields(auto& m, auto&& visit) { visit("answers", m.answers_); }

 private:
  Demand demand_;
  Instant begun_;
  std::map<Member, std::uint32_t> answers_;  // a bit for each probe
  std::size_t reached_ = 1;                  // this node, and the peers that have answered enough
};

}  // namespace core
