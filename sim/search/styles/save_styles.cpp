// For nodes that go on working while they save. Their bugs need a save that lasts while something else changes.
#include "sim/run/world/resolved_fault.hpp"
#include "sim/search/random/swarm_parts.hpp"
#include "sim/search/styles/troubles.hpp"

namespace sim {
namespace {

// A bare majority of any nodes, and the rest. REQUIRES: there are at least three.
Partition draw_bare_majority(Draft& draft) {
  std::vector<Member> nodes = draft.shuffled_nodes();
  const auto rest = nodes.begin() + static_cast<std::ptrdiff_t>((nodes.size() / 2) + 1);
  std::sort(nodes.begin(), rest);
  std::sort(rest, nodes.end());
  return {{named({nodes.begin(), rest}), named({rest, nodes.end()})}};
}

}  // namespace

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

// One bare majority follows another, so that each node counts. Disks hang across these shifts. Their saves end just
// after one, when the node hears what has changed, or they are lost.
void draw_shifts(Draft& draft) {
  Random& random = draft.random;
  const Duration timeout = draft.timeout;
  draft.last_for(10);
  std::vector<Duration> shifts{draft.begin + random.span(timeout, timeout * 2)};
  while (shifts.back() < draft.until) shifts.push_back(shifts.back() + random.span(timeout / 2, timeout * 2));
  draft.until = shifts.back();
  for (std::size_t i = 0; i + 1 < shifts.size(); ++i)
    draft.add(At{shifts[i]}, draw_bare_majority(draft), shifts[i + 1] - shifts[i]);
  for (Member node = 0; node < draft.nodes(); ++node) {
    for (std::size_t first = 0; first + 1 < shifts.size(); ++first) {
      if (!random.one_in(3)) continue;
      const std::size_t last = std::min(shifts.size() - 1, first + 1 + random.below(2));
      const Duration end = shifts[last] + random.log_span(timeout / 100, timeout / 2);
      draft.add(At{shifts[first]}, DiskFault{DiskFault::What::hang, only(node)}, end - shifts[first]);
      if (draft.may_stop() && random.one_in(2)) draft.add_stop(At{shifts[last]}, only(node), Duration::ms(20));
      first = last;
    }
  }
}

// A minority is cut off with saves that the others lose or never get. It comes back to a new leader that has nobody
// else, and only then do these saves end.
void draw_stale_saves(Draft& draft) {
  Random& random = draft.random;
  const Duration timeout = draft.timeout;
  const Duration episode = timeout * 5;
  draft.last_for(12);
  for (Duration at = draft.begin + random.span(timeout, timeout * 2); at + episode <= draft.until; at = at + episode) {
    const Partition sides = draw_bare_majority(draft);
    const Target& others = sides.groups.front();
    const Target& stale = sides.groups.back();
    const Duration cut = at + random.log_span(timeout / 8, timeout);
    draft.add(At{at}, DiskFault{DiskFault::What::hang, stale}, timeout * 4);
    if (draft.may_stop() && !random.one_in(4)) {
      draft.add(At{at}, DiskFault{DiskFault::What::hang, others}, cut - at + Duration::ms(1));
      draft.add_stop(At{cut}, others, Duration::ms(20));
    }
    draft.add(At{cut}, sides, timeout * 3);

    When elected{.kind = core::Kind::log, .plus = {}, .after = cut, .log = draft.out.observe.leader};
    if (random.one_in(2)) elected.plus = random.log_span(timeout / 100, timeout / 2);
    Target majority = stale;
    majority.push_back(struck_node().front());
    draft.add(elected, HealAll{});
    draft.add(elected, Partition{{majority}}, timeout);
    draft.add(elected, DiskFault{DiskFault::What::hang, stale}, random.log_span(timeout / 200, timeout / 4));
  }
}

}  // namespace sim
