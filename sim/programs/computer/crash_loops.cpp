#include "sim/programs/computer/crash_loops.hpp"

#include <algorithm>
#include <utility>

#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/servers.hpp"

namespace tools::program {
namespace {

constexpr const char* kCrashLoop = "crash-loop";

// A file that lets its servers end, or demonstrates another violation, is not failed for a loop besides.
bool judges_crash_loops(const sim::Expect& expect) {
  if (!expect.violations.empty()) return std::ranges::count(expect.violations, kCrashLoop) > 0;
  return std::ranges::count(expect.tolerated, "server-ended") == 0;
}

// Nothing undoes damage or a removal.
bool may_keep_from_running(const sim::FaultSpan& span) {
  using namespace sim::effect;
  const bool acts_only_in_crash = span.type->has(kDisk) && span.type->has(kLoseWrites);
  return span.type->has(kDamage | kRemove) || (span.is_in_force() && !acts_only_in_crash);
}

}  // namespace

void CrashLoops::on_server_end(core::Member node, std::size_t server, End last) {
  constexpr core::Duration kStableUptime = core::Duration::s(10);
  Loop& loop = loops_[{node, server}];
  if (last.uptime >= kStableUptime) {
    loop = {};
    return;
  }
  if (std::ranges::none_of(run_.faults.all(), may_keep_from_running)) ++loop.ends;
  loop.longest_uptime = std::max(loop.longest_uptime, last.uptime);
  loop.last = std::move(last);
}

bool CrashLoops::goes_on(const Loop& loop, core::Instant now) const {
  constexpr std::size_t kLeastEnds = 3;
  constexpr core::Duration kStartDelay = core::Duration::ms(200);
  const core::Duration period =
      scenario_.servers->restart_after.value_or(core::Duration{}) + kStartDelay + loop.longest_uptime * 2;
  return judges_crash_loops(scenario_.expect) && loop.ends >= kLeastEnds && now <= loop.last.at + period;
}

bool CrashLoops::any_goes_on(core::Instant now) const {
  return std::ranges::any_of(loops_, [&](const auto& server) { return goes_on(server.second, now); });
}

void CrashLoops::report(core::Instant now, core::Effects& out) {
  for (auto& [server, loop] : loops_) {
    if (!goes_on(loop, now) || std::exchange(loop.is_reported, true)) continue;
    out.fact({.kind = core::Kind::violation, .node = server.first},
             core::Details{.text = kCrashLoop,
                           .detail = "a server ended " + std::to_string(loop.ends) + " times in a row within " +
                                     sim::in_seconds(loop.longest_uptime) +
                                     " of its start, with no fault in force; last, " + loop.last.report,
                           .fact = loop.last.signature,
                           .happened = loop.last.at});
  }
}

}  // namespace tools::program
