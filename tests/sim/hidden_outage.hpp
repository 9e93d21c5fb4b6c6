// How long an outage does the judge notice? A scenario gets one more fault, which loses all messages for a while. The
// judge is not told of it, so to the judge the group has stalled without a reason.
#pragma once

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/judge/judge.hpp"
#include "sim/run/world/replay.hpp"
#include "sim/search/random/swarm.hpp"

namespace hidden_outage {

using core::Duration;
using core::Kind;

// Judges a run up to some time, and knows only the faults of `told`.
class Onlooker : public core::RecordSink {
 public:
  explicit Onlooker(const sim::Scenario& told, Duration until = Duration::forever())
      : judge_{told}, hidden_{told.faults.size()}, until_{core::Instant{} + std::min(until, told.duration)} {}

  void on(const core::Record& record) override {
    const bool hidden = (record.kind == Kind::fault || record.kind == Kind::heal) && record.number == hidden_;
    if (hidden || record.kind == Kind::violation || record.at > until_) return;
    if (record.kind == Kind::ack || record.kind == Kind::submit)
      times_[record.kind].push_back(record.at - core::Instant{});
    judge_.on(record, violations_);
  }
  sim::Judgement end() {
    judge_.end(until_, violations_);
    return judge_.judgement({});
  }
  bool saw(Kind kind, Duration from, Duration to) {
    return std::ranges::any_of(times_[kind], [&](Duration at) { return from <= at && at < to; });
  }

 private:
  sim::Judge judge_;
  std::size_t hidden_;
  core::Instant until_;
  std::map<Kind, std::vector<Duration>> times_;
  std::vector<sim::Violation> violations_;
};

// "noticed", or else the exemption that covered most of the outage, or "unexplained". No value: another fault ended it.
inline std::optional<std::string> outcome(const sim::Scenario& told, Duration at, Duration lasts) {
  sim::Scenario played = told;
  const sim::Target all{{.who = sim::Atom::Who::all}};
  sim::LinkPatch silence;
  silence.loss_ppm = 1'000'000;
  played.faults.push_back({sim::At{at}, sim::LinkFault{all, all, silence}, lasts});
  Onlooker before{told, at}, during{told, at + lasts}, whole{told};
  sim::replay(played, played.seed, std::array<core::RecordSink*, 3>{&before, &during, &whole});
  if (whole.saw(Kind::ack, at + Duration::s(1), at + lasts)) return std::nullopt;
  if (whole.end().violation_count > 0) return "noticed";
  const sim::JudgedTime from = before.end().judged.at(0), to = during.end().judged.at(0);
  std::array<Duration, sim::kExemptions> exempt;
  std::ranges::transform(to.exempt, from.exempt, exempt.begin(), std::minus{});
  const auto* const most = std::ranges::max_element(exempt);
  return std::string{*most > Duration{} ? name_of(static_cast<sim::Exemption>(most - exempt.data())) : "unexplained"};
}

using Outcomes = std::map<std::string, std::vector<std::uint64_t>>;  // the seeds with each outcome

// By the outage's seconds, in those scenarios of `fuzz` that without it acknowledge something in each of its seconds.
inline std::map<std::int64_t, Outcomes> survey(std::uint64_t seeds) {
  constexpr Duration second = Duration::s(1);
  std::map<std::int64_t, Outcomes> all;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    if (sim::aims_at_exchanges(seed)) continue;
    const sim::Scenario told = sim::swarm(seed);
    if (told.group.size() < 3 || sim::time_of_calm(told) <= second * 12) continue;
    Onlooker usual{told};
    sim::replay(told, seed, std::array<core::RecordSink*, 1>{&usual});
    for (const std::int64_t seconds : {10, 20}) {
      const Duration room = sim::time_of_calm(told) - second * (seconds + 2);
      const Duration at = second * 2 + room / 97 * static_cast<std::int64_t>(seed % 97);
      bool works = room > Duration{} && usual.saw(Kind::submit, at, at + second);
      for (std::int64_t i = 0; i < seconds; ++i)
        works = works && usual.saw(Kind::ack, at + second * i, at + second * (i + 1));
      if (const auto found = works ? outcome(told, at, second * seconds) : std::nullopt)
        all[seconds][*found].push_back(seed);
    }
  }
  return all;
}

}  // namespace hidden_outage
