// Styles that aim at what a node stores: stops and errors at its file system calls, and damage to its files.
#include <algorithm>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/search/styles/troubles.hpp"

namespace sim {
namespace {

// The runs of a style go through all moments, a few each.
const Moment& in_turn(const Draft& draft, const Moments& moments, std::size_t each, std::size_t index) {
  return moments[((draft.turn * each) + index) % moments.size()];
}

// As in the file, or else on any node. REQUIRES: one of the kinds is allowed.
DiskFault disk_fault_of(Draft& draft, FaultEffects any) {
  const std::vector<FaultKind> kinds = kinds_with(draft.search.kinds, any);
  const FaultKind kind = kinds[draft.turn % kinds.size()];
  for (const Fault& fault : draft.search.given.faults)
    if (type_of(fault.action).search == kind) return std::get<DiskFault>(fault.action);
  return {std::get<DiskFault>(type_of(kind).blank).what, only(draft.any_node())};
}

// A loss of power often takes back the very call.
void keep_power_on(Draft& draft) {
  if (!draft.allows(FaultKind::crash)) return;
  for (Fault& fault : draft.out.faults)
    if (auto* stop = std::get_if<Crash>(&fault.action)) stop->power_off = false;
  std::erase_if(draft.out.faults,
                [](const Fault& fault) { return type_of(fault.action).search == FaultKind::power_off; });
}

// The two files that are written most, then the first three, and so on. "": the probe saw none.
std::string file_in_turn(const Draft& draft) {
  const Moments& calls = draft.search.probe.calls;
  std::vector<std::string> files;
  for (std::size_t i = calls.size(); i-- > 0;)
    if (std::ranges::count(files, calls[i].when.file) == 0) files.push_back(calls[i].when.file);
  if (files.empty()) return "";
  constexpr std::uint64_t kTurns = 35;  // up to the first eight
  std::uint64_t place = draft.turn / kinds_with(draft.search.kinds, effect::kDamage).size() % kTurns;
  for (std::uint64_t first = 2; place >= first; ++first) place -= first;
  return files[place % files.size()];
}

// So that sooner or later the clients see what this node has.
void stop_other_leaders(Draft& draft, Member node, Duration from) {
  When elected{.kind = core::Kind::log, .plus = draft.timeout / 4, .after = from, .log = draft.out.observe.leader};
  for (elected.node = 0; elected.node < draft.nodes(); ++elected.node)
    for (elected.nth = 1; elected.nth <= 2 && elected.node != node; ++elected.nth)
      draft.add_stop(elected, struck_node(), draft.timeout);
  draft.until = draft.until + draft.timeout * 4;
}

// Each node right after its own call. Half of the runs have the same call for all, since a group may hide one broken
// node.
void strike_first_calls(Draft& draft, const Troubles& troubles, std::uint64_t turn) {
  Moments calls = draft.search.probe.start_calls;
  std::size_t renames = 0;  // they come first, since each ends a step of the start
  for (Moment& call : calls)
    if (call.when.type == "rename") std::swap(call, calls[renames++]);
  const Trouble trouble = one_of(draft, troubles);
  const bool same = draft.random.one_in(2);
  When when;
  for (Member node = 0; node < draft.nodes(); ++node) {
    if (node == 0 || !same) {
      const Moment& call = calls[node == 0 ? turn % calls.size() : draft.random.below(calls.size())];
      when = call.when;
      when.nth = 1 + draft.random.below(std::max<std::uint64_t>(1, call.count / draft.nodes()));
    }
    when.node = node;
    when.after = draft.begin;
    add_trouble(draft, trouble, struck_node(), when, draft.random.log_span(Duration::ms(20), draft.timeout));
  }
  if (draft.random.one_in(2) || turn < renames) keep_power_on(draft);
}

}  // namespace

// Under load, and once more while a node recovers.
void draw_stops_at_calls(Draft& draft) {
  constexpr std::size_t kEachRun = 3, kRecoveries = 2;
  const Probe& probe = draft.search.probe;
  draft.last_as_given();
  for (std::size_t i = 0; i < std::min(kEachRun, probe.calls.size()); ++i) {
    const When when = some_occurrence(draft, in_turn(draft, probe.calls, kEachRun, i));
    draft.add_stop(when, one_or_all(draft));
  }
  for (std::size_t i = 0; i < std::min(kRecoveries, probe.recovery_calls.size()); ++i) {
    const Moment& call = in_turn(draft, probe.recovery_calls, kRecoveries, i);
    const Duration at = std::max(draft.begin, draft.until - draft.timeout * (i == 0 ? 2 : 5));
    When again = call.when;
    again.nth = 1 + draft.random.below(std::max<std::uint64_t>(1, call.count / draft.nodes()));
    again.node = draft.any_node();
    again.after = at;
    draft.add_stop(At{at}, only(again.node), Duration::ms(20));
    draft.add_stop(again, struck_node());
  }
  const std::uint64_t runs = (probe.calls.size() + kEachRun - 1) / kEachRun;  // of one pass through the calls
  if (((draft.turn % runs) + (draft.turn / runs)) % 2 == 1) keep_power_on(draft);
}

// The runs go through the calls of a first start. In every fourth, some nodes have any trouble while the group forms.
void draw_first_start(Draft& draft) {
  using enum Trouble;
  const Duration started = draft.begin;
  draft.last_for(1);
  draft.begin_at_first_start();
  const Troubles at_calls =
      allowed_of(draft, draft.is_supervised() ? Troubles{stop, stop, stop, full_disk, io_error} : Troubles{stop});
  const Troubles any = usual_troubles(draft);
  if (!at_calls.empty() && !draft.search.probe.start_calls.empty() && (draft.turn % 4 != 3 || any.empty()))
    return strike_first_calls(draft, at_calls, draft.turn - (any.empty() ? 0 : draft.turn / 4));
  for (std::int64_t left = draft.random.between(1, 2); left > 0 && !any.empty(); --left) {
    const Trouble trouble = one_of(draft, any);
    const Duration at = draft.begin + draft.random.log_span({}, started - draft.begin);
    const Duration lasts = draft.random.log_span(draft.timeout, draft.timeout * 16);
    add_trouble(draft, trouble, draft.some_nodes(std::max<std::size_t>(1, draft.nodes() - 1)), At{at}, lasts);
    draft.until = std::max(draft.until, at + lasts);
  }
}

// A disk is full or fails from some call on, or a single sync fails: the next of all, or that of the call's file. What
// that has left shows at the next start, which may come after much more work.
void draw_disk_errors(Draft& draft) {
  draft.last_as_given();
  DiskFault fault = disk_fault_of(draft, effect::kFailWrites);
  fault.who = struck_node();
  When when = some_occurrence(draft, draft.rare(draft.search.probe.calls));
  const bool stops_late = draft.random.one_in(2);
  Duration lasts = draft.random.span(Duration::ms(10), draft.timeout * 2);
  if (fault.what == DiskFault::What::io_error && !draft.random.one_in(3)) {
    fault.once = true;
    if (fault.file.empty() && draft.random.one_in(2)) fault.file = when.file;
    if (stops_late) lasts = draft.until - draft.begin;
  }
  draft.add(when, fault, lasts);
  if (!draft.may_stop()) return;
  if (stops_late) return draft.add_stop(At{draft.until}, everybody());  // the calm starts them on sound disks
  when.plus = lasts + draft.random.span({}, draft.timeout * 2);
  draft.add_stop(when, one_or_all(draft));
}

// At one node only, since more may be too much for a right group. Files that are written often are struck most.
void draw_damage(Draft& draft) {
  draft.last_for(2);
  DiskFault fault = disk_fault_of(draft, effect::kDamage);
  const Member node = fault.who.front().who == Atom::Who::member ? fault.who.front().member : draft.any_node();
  fault.who = only(node);
  fault.offset.reset();
  if (has_effect(fault, effect::kOneFile) && fault.file.empty() && !draft.random.one_in(6))
    fault.file = file_in_turn(draft);
  const bool goes_back = fault.what == DiskFault::What::rollback;
  const Duration at = std::max(draft.begin, draft.until - draft.timeout);
  const bool all_stop = draft.may_stop() && !draft.random.one_in(3);  // and the damaged node is back first
  if (draft.may_stop()) draft.add_stop(At{at}, only(node), Duration::ms(20));
  if (all_stop && draft.nodes() > 1)
    draft.add_stop(At{at}, everybody(), draft.random.span(Duration::ms(20), draft.timeout));
  draft.add(At{goes_back ? draft.random.span(draft.begin, at) : at}, fault);
  if (!all_stop) return favour(draft, node);
  if (observes_leaders(draft.out) && draft.nodes() > 2) stop_other_leaders(draft, node, at);
}

}  // namespace sim
