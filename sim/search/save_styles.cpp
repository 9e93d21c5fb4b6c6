// For nodes that go on working while they save. Their bugs need a save that lasts while something else changes.
#include "sim/hunt/swarm_parts.hpp"
#include "sim/search/troubles.hpp"

namespace sim {

void slow_down_saves(Draft& draft) {
  Random& random = draft.random;
  if (!draft.out.test->saves_later || !draft.allows(FaultKind::slow) || random.one_in(2)) return;
  const Target who = random.one_in(2) ? everybody() : draft.some_nodes(draft.nodes());
  const Latency latency = draw_latency(random, random.log_span(draft.timeout / 16, draft.timeout * 4));
  draft.add(At{}, DiskFault{DiskFault::What::slow, who, latency});
}

// Some disks fall behind. Before they have caught up, nodes stop, or are cut off so that the others go on without them.
void draw_faults_in_saves(Draft& draft) {
  Random& random = draft.random;
  const Duration timeout = draft.timeout;
  draft.last_for(8);
  const Troubles stalls = allowed_of(draft, {Trouble::hanging_disk, Trouble::slow_disk});
  const bool may_isolate = !allowed_of(draft, {Trouble::isolate}).empty();
  for (Duration at = draft.begin + random.span({}, timeout * 2); at < draft.until;) {
    const Target who = random.one_in(2) ? draft.minority() : draft.some_nodes(draft.nodes());
    const Duration lasts = random.log_span(timeout / 4, timeout * 4);
    add_trouble(draft, one_of(draft, stalls), who, At{at}, lasts);
    if (may_isolate && random.one_in(2)) {
      const At cut{at + random.span({}, lasts / 2)};
      const Target lonely = draft.minority();
      draft.add(cut, Isolate{lonely}, random.span(timeout, timeout * 3));
    }
    if (draft.may_stop() && !random.one_in(3)) {
      const At stop{at + random.span(lasts / 2, lasts - Duration::ms(1))};
      draft.add_stop(stop, random.one_in(2) ? who : everybody());
    }
    at = at + lasts + random.span({}, timeout * 2);
  }
}

}  // namespace sim
