// The overtime of a test with clients: after the scenario's `duration`, the run goes on until the judge has no more
// questions. All else has been judged by then, so these requests repair nothing that the test looks for.
#include <algorithm>

#include "sim/run/world/world.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {
namespace {

constexpr Duration kFirstStep = Duration::ms(5), kLongestStep = Duration::ms(250);
constexpr Duration kLongestFault = Duration::s(60);  // that is waited for
// Beyond the time that a recovery may take: enough for several timeouts of each type of request.
constexpr Duration kTimeToDecide = Duration::s(180);

// The other expectations are about what the run has tested, or are decided in overtime.
bool has_failed(const Judgement& judgement, const Expect& expect) {
  return std::ranges::any_of(judgement.expectations, [&](const Expectation& one) {
    return !one.held && one.name != "faults" && one.name != "violations" && one.judged > 0 &&
           std::ranges::count(expect.invariants, one.name) == 0;
  });
}

}  // namespace

// Real processes are stopped for good while `expect.command` reads their files.
bool World::needs_overtime() const {
  if (!has_clients(scenario_) || runs_away()) return false;
  if (nodes_->hardware().pacer() != nullptr && !scenario_.expect.command.empty()) return false;
  const Undecided open = recorder_.judge().undecided(timeline_.now());
  return !open.questions.empty() || (open.awaits_calm && faults_.end_within(kLongestFault));
}

void World::play_overtime(const Judgement& so_far) {
  if (has_failed(so_far, scenario_.expect)) return;
  const Judge& judge = recorder_.judge();
  const core::Instant begin = timeline_.now();
  faults_.stop();
  if (send_limit_) send_limit_->begin_anew();
  recorder_.begin_overtime();
  std::optional<core::Instant> clear_at;  // of the links, once they are mended
  for (Duration step = kFirstStep; !runs_away(); step = std::min(step * 2, kLongestStep)) {
    const Undecided open = judge.undecided(timeline_.now());
    if (open.questions.empty() && !(open.awaits_calm && faults_.end_within(kLongestFault))) break;
    if (timeline_.now() - begin > kLongestFault + judge.recovery_limit() + kTimeToDecide) break;
    if (open.needs_good_network && !clear_at) {
      clear_at = network_.clear_at();
      if (*clear_at > timeline_.now() + kLongestFault) break;
      cluster_.change_links({.kind = LinkChange::Kind::mend, .number = 0, .links = {}, .members = {}});
    }
    if (!open.waits && timeline_.now() >= clear_at.value_or(begin)) nodes_->ask(open.questions);
    run_until(timeline_.now() + step - core::Instant{});
  }
  recorder_.end_overtime();
}

}  // namespace sim
