// Makes each fault as simple as it can be, and several faults into one.
#include <algorithm>
#include <optional>

#include "core/base/check.hpp"
#include "sim/run/world/replay.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"
#include "sim/search/shrinking/shrink_passes.hpp"

namespace sim {
namespace {

// When each fault was injected first.
struct FirstInjections : core::RecordSink {
  explicit FirstInjections(std::size_t faults) : first(faults) {}

  void on(const core::Record& record) override {
    if (record.kind == core::Kind::fault && !first[record.number]) first[record.number] = record.at;
  }

  std::vector<std::optional<core::Instant>> first;
};

std::vector<std::optional<core::Instant>> injections_of(const Scenario& scenario) {
  FirstInjections injections(scenario.faults.size());
  core::RecordSink* const sinks[] = {&injections};
  try {
    replay(scenario, scenario.seed, sinks);
  } catch (const core::CheckFailed&) {
    // The injections before the failed check are known.
  }
  return injections.first;
}

bool waits(const Fault& fault) {
  return std::holds_alternative<When>(fault.trigger);
}

bool changes_no_link(const Fault& fault, const LinkModel& network) {
  const LinkPatch* const patch = patch_of(fault.action);
  if (patch == nullptr) return false;
  LinkModel changed = network;
  patch->apply_to(changed);
  return changed == network;
}

constexpr std::int64_t kMostStrikes = 100;
constexpr std::size_t kMostJoined = 40;

Target only(const Atom& atom) {
  return {atom};
}

Target without_atom(Target target, std::size_t which) {
  target.erase(target.begin() + static_cast<std::ptrdiff_t>(which));
  return target;
}

// Simpler actions to replace one of each kind, the simplest first.
struct Simpler {
  std::size_t nodes;
  using Actions = std::vector<Action>;

  Actions operator()(const Partition& action) const {
    Actions out;
    for (const Target& group : action.groups) out.emplace_back(Isolate{group});
    for (std::size_t i = 0; i < action.groups.size() && action.groups.size() > 1; ++i) {
      Partition fewer = action;
      fewer.groups.erase(fewer.groups.begin() + static_cast<std::ptrdiff_t>(i));
      out.emplace_back(fewer);
    }
    return out;
  }
  Actions operator()(const ShapedPartition&) const {
    Actions out;
    for (std::size_t i = 0; i < nodes; ++i)
      out.emplace_back(Isolate{only({Atom::Who::member, static_cast<Member>(i)})});
    return out;
  }
  Actions operator()(const Cut& action) const {
    if (!action.both) return {};
    return {Cut{action.from, action.to}, Cut{action.to, action.from}};
  }
  Actions operator()(const LinkFault& action) const {
    Actions out{Cut{action.from, action.to, action.both}};
    const auto with = [&](auto change) {
      LinkFault simpler = action;
      change(simpler);
      const LinkPatch& patch = simpler.patch;
      if (patch.latency || patch.loss_ppm || patch.duplicate_ppm || patch.reorder_ppm || patch.bits_per_second)
        out.emplace_back(simpler);
    };
    with([](LinkFault& simpler) { simpler.both = false; });
    with([](LinkFault& simpler) { std::swap(simpler.from, simpler.to), simpler.both = false; });
    with([](LinkFault& simpler) { simpler.patch.latency.reset(); });
    with([](LinkFault& simpler) { simpler.patch.loss_ppm.reset(); });
    with([](LinkFault& simpler) { simpler.patch.duplicate_ppm.reset(); });
    with([](LinkFault& simpler) { simpler.patch.reorder_ppm.reset(); });
    with([](LinkFault& simpler) { simpler.patch.bits_per_second.reset(); });
    for (const std::int64_t ms : {100, 200, 500, 1'000})
      if (action.patch.latency)
        with([&](LinkFault& simpler) { simpler.patch.latency = {Latency::Shape::fixed, Duration::ms(ms), {}}; });
    return out;
  }
  Actions operator()(const ClockFault& action) const {
    if (!action.drift_ppm || action.step == Duration{}) return {};
    return {ClockFault{action.who, action.drift_ppm, {}}, ClockFault{action.who, {}, action.step}};
  }
  Actions operator()(const RollingRestart& action) const { return {action.stop_of(action.who)}; }
  Actions operator()(const DiskFault& action) const {
    return {DiskFault{.what = action.what, .who = action.who, .file = action.file, .offset = action.offset}};
  }
  Actions operator()(const auto&) const { return {}; }
};

// The fault with one target reduced, or replaced by a name.
std::vector<Fault> with_simpler_targets(const Fault& fault, std::size_t nodes) {
  std::vector<Fault> out;
  Fault copy = fault;
  for (Target* target : targets_of(copy.action)) {
    const Target whole = *target;
    const auto with = [&](Target simpler) {
      *target = std::move(simpler);
      out.push_back(copy);
    };
    for (std::size_t i = 0; i < whole.size() && whole.size() > 1; ++i) with(only(whole[i]));
    for (std::size_t i = 0; i < whole.size() && whole.size() > 2; ++i) with(without_atom(whole, i));
    const bool chance =
        std::any_of(whole.begin(), whole.end(), [](const Atom& a) { return a.who == Atom::Who::random; });
    for (std::size_t i = 0; i < nodes && chance; ++i) with(only({Atom::Who::member, static_cast<Member>(i)}));
    *target = whole;
  }
  return out;
}

std::vector<Fault> simpler_ones(const Fault& fault, std::size_t nodes) {
  std::vector<Fault> out;
  for (const Action& action : std::visit(Simpler{nodes}, fault.action))
    out.push_back({fault.trigger, action, fault.lasts, fault.line});
  if (fault.lasts) out.push_back({fault.trigger, fault.action, std::nullopt, fault.line});
  if (const auto* when = std::get_if<When>(&fault.trigger)) {
    const auto with = [&](auto change) {
      When simpler = *when;
      change(simpler);
      out.push_back({simpler, fault.action, fault.lasts, fault.line});
    };
    with([](When& simpler) { simpler.plus = {}; });
    for (const std::uint64_t nth : {std::uint64_t{1}, when->nth / 10, when->nth / 2, when->nth - 1})
      if (nth > 0) with([=](When& simpler) { simpler.nth = nth; });
    with([](When& simpler) { simpler.node = core::kNobody; });
    with([](When& simpler) { simpler.type.clear(); });
  }
  for (const Fault& simpler : with_simpler_targets(fault, nodes)) out.push_back(simpler);
  return out;
}

// A repeated fault as several faults that are injected once.
std::optional<Scenario> unrolled(const Scenario& scenario, std::size_t which) {
  const auto* every = std::get_if<Every>(&scenario.faults[which].trigger);
  if (every == nullptr || (every->until - every->from).ns / every->every.ns > kMostStrikes) return std::nullopt;
  Scenario out = scenario;
  out.faults.erase(out.faults.begin() + static_cast<std::ptrdiff_t>(which));
  for (Duration at = every->from; at <= every->until; at = at + every->every) {
    out.faults.push_back(scenario.faults[which]);
    out.faults.back().trigger = At{at};
  }
  return out;
}

Target united(Target a, const Target& b) {
  for (const Atom& atom : b) {
    const auto same = [&](const Atom& other) { return other.who == atom.who && other.member == atom.member; };
    if (std::none_of(a.begin(), a.end(), same)) a.push_back(atom);
  }
  return a;
}

// Two actions of the same kind as one with the targets of both.
std::optional<Action> united(Action first, Action second) {
  if (&type_of(first) != &type_of(second) || !type_of(first).joins) return std::nullopt;
  const std::vector<Target*> own = targets_of(first);
  const std::vector<Target*> others = targets_of(second);
  for (std::size_t i = 0; i < own.size(); ++i) *own[i] = united(*own[i], *others[i]);
  if (auto* cut = std::get_if<Cut>(&first)) cut->both = cut->both || std::get<Cut>(second).both;
  return first;
}

// One fault in place of two: the first one until the time of the second, if the second only ends it; or both at the
// time of the first.
std::vector<Fault> joined(const Fault& first, const Fault& second) {
  const auto* from = std::get_if<At>(&first.trigger);
  const auto* to = std::get_if<At>(&second.trigger);
  if (from == nullptr || to == nullptr) return {};
  std::vector<Fault> out;
  if (!can_end(second.action) && can_end(first.action) && from->at < to->at)
    out.push_back({first.trigger, first.action, to->at - from->at, first.line});
  if (const std::optional<Action> both = united(first.action, second.action)) {
    out.push_back({first.trigger, *both, first.lasts, first.line});
    out.push_back({first.trigger, *both, second.lasts, first.line});
    if (second.lasts) out.push_back({first.trigger, *both, to->at - from->at + *second.lasts, first.line});
  }
  std::erase_if(out, [](const Fault& fault) { return fault.lasts && *fault.lasts <= Duration{}; });
  return out;
}

}  // namespace

void leave_out_idle_faults(ShrinkSearch& search) {
  search.begin("faults without effect");
  const Scenario& best = search.best();
  std::vector<std::optional<core::Instant>> injections(best.faults.size(), core::Instant{});
  if (std::ranges::count_if(best.faults, waits) > 2 && !search.over()) injections = injections_of(best);  // saves runs
  Parts idle = parts_of(best, PartKind::fault);
  std::erase_if(idle, [&](const Part& part) {
    const Fault& fault = best.faults[part.index];
    const bool strikes = injections[part.index] || has_effect(fault.action, effect::kCalm);
    return strikes && !changes_no_link(fault, best.network);
  });
  search.adopt_one_of({without(best, idle)});
}

void inject_at_times(ShrinkSearch& search) {
  if (std::none_of(search.best().faults.begin(), search.best().faults.end(), waits)) return;
  search.begin("faults at times");
  const std::vector<std::optional<core::Instant>> injections = injections_of(search.best());
  // A fault with a time comes before all other events of that instant. So also try just after them.
  for (const Duration later : {Duration{}, Duration::us(1)}) {
    const auto at_its_time = [&](Fault& fault, std::size_t i) {
      if (waits(fault) && injections[i]) fault.trigger = At{*injections[i] - core::Instant{} + later};
    };
    Scenario all = search.best();
    for (std::size_t i = 0; i < all.faults.size(); ++i) at_its_time(all.faults[i], i);
    search.adopt_one_of({all});
    for (std::size_t i = 0; i < all.faults.size(); ++i) {
      Scenario one = search.best();
      at_its_time(one.faults[i], i);
      search.adopt_one_of({one});
    }
  }
}

void simplify_faults(ShrinkSearch& search) {
  search.begin("simpler faults");
  for (std::size_t i = 0; i < search.best().faults.size(); ++i) {
    if (const auto single = unrolled(search.best(), i)) search.adopt_one_of({*single});
    for (bool taken = true; taken && i < search.best().faults.size();) {
      std::vector<Scenario> candidates;
      for (const Fault& simpler : simpler_ones(search.best().faults[i], search.best().group.size())) {
        candidates.push_back(search.best());
        candidates.back().faults[i] = simpler;
      }
      taken = search.adopt_one_of(candidates);
    }
  }
}

void join_faults(ShrinkSearch& search) {
  search.begin("faults in one");
  const std::size_t before = search.best().faults.size();
  if (search.best().test) search.adopt_one_of({with_own_ends(search.best())});
  for (bool taken = true; taken && search.best().faults.size() <= kMostJoined;) {
    std::vector<Scenario> candidates;
    const std::vector<Fault>& faults = search.best().faults;
    for (std::size_t a = 0; a < faults.size(); ++a)
      for (std::size_t b = 0; b < faults.size(); ++b)
        for (const Fault& both : a == b ? std::vector<Fault>{} : joined(faults[a], faults[b])) {
          candidates.push_back(without(search.best(), {{PartKind::fault, b}}));
          candidates.back().faults[a < b ? a : a - 1] = both;
        }
    taken = search.adopt_one_of(candidates);
  }
  if (search.saves_runs() && search.best().faults.size() < before) simplify_faults(search);  // no second round follows
}

}  // namespace sim
