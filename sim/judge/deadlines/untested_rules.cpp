#include "sim/judge/deadlines/untested_rules.hpp"

#include <algorithm>

#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/link_kinds.hpp"
#include "sim/scenario/load_rate.hpp"
#include "sim/scenario/units.hpp"

namespace sim {
namespace {

bool is_among(std::string_view rule, std::initializer_list<Invariant> invariants) {
  return std::ranges::any_of(invariants, [&](Invariant one) { return name_of(one) == rule; });
}

std::string lack_of_causes(const Scenario& scenario) {
  const auto is_chain = [](const SubmitLoad& load) { return load.chain > 1; };
  const auto changes_node = [&](const SubmitLoad& load) {
    const auto is_one = [](const Atom& atom) {
      return atom.who == Atom::Who::member || atom.who == Atom::Who::leader || atom.who == Atom::Who::highest ||
             atom.who == Atom::Who::lowest;
    };
    return is_chain(load) && scenario.group.size() > 1 && (load.from.size() != 1 || !is_one(load.from.front()));
  };
  if (std::ranges::any_of(scenario.events, [](const PlannedEvent& event) { return !event.after.empty(); })) return "";
  if (std::ranges::any_of(scenario.workload, changes_node)) return "";
  if (scenario.group.size() == 1 || (scenario.workload.empty() && !scenario.events.empty()))
    return "needs an event with `after`";
  return std::ranges::any_of(scenario.workload, is_chain) ? "needs a load with `chain: 3` and `from: all`"
                                                          : "needs a load with `chain: 3`";
}

// Why no run of the file can test the rule; "": some can.
std::string lack_in_file(std::string_view rule, const Scenario& scenario) {
  using enum Invariant;
  if (is_among(rule, {progress, stability}) && scenario.group.quorum != core::Quorum::majority)
    return "off under `quorum: none`";
  if (is_among(rule, {fifo, causal, durability, progress}) && scenario.workload.empty() && scenario.events.empty() &&
      !scenario.dispatch)
    return scenario.group.size() == 1 && is_among(rule, {causal}) ? lack_of_causes(scenario)
                                                                  : "needs a load, as `{submit: 10/s, chain: 3}`";
  return is_among(rule, {causal}) ? lack_of_causes(scenario) : "";
}

class Advice {
 public:
  explicit Advice(const EndOfRun& run)
      : run_{run}, facts_{run.progress.quorum().sources()}, scenario_{facts_.scenario} {}

  [[nodiscard]] std::string about_settling() const { return first_of({unsettled(), more_time()}); }

  [[nodiscard]] std::string about(const RuleAccount& rule) const {
    using enum Invariant;
    if (is_among(rule.name, {liveness})) return about_settling();
    if (is_among(rule.name, {bully})) return first_of({unsettled(), lower_leader(), more_time()});
    if (is_among(rule.name, {stability})) return first_of({no_well_quorum(), more_time()});
    if (is_among(rule.name, {no_starvation})) return first_of({unsettled(), more_time(two_cycles())});
    if (is_among(rule.name, {progress}) && !run_.progress.quorum().exists()) return no_well_quorum();
    if (rule.judged > 0) return "";
    if (facts_.terms.all().empty()) return first_of({no_majority(), no_leader()});
    return is_among(rule.name, {fifo, causal, durability, progress}) ? no_event(rule.name) : "";
  }

 private:
  static constexpr Duration kShortFault = Duration::s(5);

  static std::string first_of(std::initializer_list<std::string> causes) {
    const auto* found = std::ranges::find_if_not(causes, &std::string::empty);
    return found == causes.end() ? "" : *found;
  }

  static Duration rounded_up(Duration span) {
    constexpr std::int64_t kStep = Duration::s(5).ns;
    return {(span.ns / kStep + 1) * kStep};
  }

  [[nodiscard]] Duration two_cycles() const {
    const core::LightsPlan& plan = scenario_.group.apps.of<core::CityPlan>().lights;
    return (plan.green + plan.yellow + plan.all_red) * plan.approaches * 2;
  }

  [[nodiscard]] bool fault_outlasts_run() const {
    return facts_.faults.last_end() >= core::Instant{} + scenario_.duration;
  }

  // As it would be in a longer run.
  [[nodiscard]] Duration settled_from() const {
    const Duration from = std::max(run_.liveness.settled_from(), run_.stability.last_judged_from()) - core::Instant{};
    return std::max(from, facts_.faults.last_end() - core::Instant{} + scenario_.expect.settle);
  }

  // It leaves enough after `from` that the rule is more than barely tested.
  static Duration duration_to_judge(Duration from) { return rounded_up(from + from / (kBarelyOneIn - 1)); }
  static std::string duration_key(Duration duration) { return "`duration: " + show(duration) + "`"; }

  // A fault that repeats to the end would do so in a longer run, too.
  [[nodiscard]] std::string repeating_fault(Duration more) const {
    Duration calm;
    for (const Fault& fault : scenario_.faults)
      if (const auto* every = std::get_if<Every>(&fault.trigger); every && every->until >= scenario_.duration)
        calm = std::max(calm, scenario_.duration + fault.lasts.value_or(Duration{}));
    if (calm == Duration{}) return "";
    return "faults repeat to the end; needs `until: " + show(scenario_.duration) + "` and " +
           duration_key(duration_to_judge(std::max(settled_from(), calm + scenario_.expect.settle) + more));
  }

  // `more`: what the rule needs of a settled period.
  [[nodiscard]] std::string more_time(Duration more = {}) const {
    if (std::string repeating = repeating_fault(more); !repeating.empty()) return repeating;
    const Duration needed = duration_to_judge(settled_from() + more);
    if (needed <= scenario_.duration) return "";
    const Duration from = Duration::s(settled_from().ns / Duration::s(1).ns);
    return "settling lasts until " + show(from) + "; needs " + duration_key(needed);
  }

  // For a state in which faults have left the group at the end.
  [[nodiscard]] std::string after_faults(const std::string& state) const {
    const auto is_endless = [&](const Fault& fault) {
      return !fault.lasts && can_end(fault.action) &&
             (std::holds_alternative<When>(fault.trigger) || in_force(scenario_, fault, scenario_.duration));
    };
    const auto endless = std::ranges::count_if(scenario_.faults, is_endless);
    if (endless == 0) return fault_outlasts_run() ? more_time() : state;
    const Duration needed = duration_to_judge(settled_from() + kShortFault);
    return state + "; needs `for: " + show(kShortFault) + "` in " +
           (endless == 1 ? "the fault that never ends" : "the faults that never end") +
           (needed > scenario_.duration ? ", and " + duration_key(needed) : "");
  }

  [[nodiscard]] std::string no_majority() const {
    if (const auto halted = facts_.electorate.halted())
      return "the group halted at " + in_seconds(*halted) +
             (scenario_.group.storage == core::Storage::memory ? "; needs `storage: durable`"
                                                               : "; needs a majority whose disks keep their state");
    return facts_.connectivity.any_majority() ? "" : after_faults("no majority is connected");
  }

  [[nodiscard]] std::string troubled_link() const {
    return facts_.conditions.any_troubled() ? "off while an item of `messages` with `nth: all` acts" : "";
  }

  // What, other than too little time, keeps the end of the run from being settled.
  [[nodiscard]] std::string unsettled() const {
    if (std::string cause = no_majority(); !cause.empty()) return cause;
    if (!facts_.connectivity.all_direct())
      return after_faults("some nodes are connected only one way or through others");
    if (!run_.liveness.has_bad_link()) return "";
    if (overloads_tcp(scenario_)) return "the load is more than TCP carries on these links; needs a lower rate";
    if (std::string cause = troubled_link(); !cause.empty()) return cause;
    return after_faults(facts_.held_up.any() ? "delayed messages are still in transit" : "a majority has bad links");
  }

  // Settled periods in which another node than the highest could lead.
  [[nodiscard]] std::string lower_leader() const {
    const JudgedTime& times = run_.liveness.times(Invariant::bully);
    const auto is_exempt = [&](Exemption why) { return times.exempt[static_cast<std::size_t>(why)] > times.judged(); };
    if (is_exempt(Exemption::slow_node)) return "any node may lead while a link or disk is slow or lossy";
    return is_exempt(Exemption::catching_up) ? "a lower node may lead until the highest has caught up" : "";
  }

  [[nodiscard]] std::string no_well_quorum() const {
    const QuorumWatch& quorum = run_.progress.quorum();
    if (quorum.exists()) return troubled_link();
    if (std::string cause = no_majority(); !cause.empty()) return cause;
    const std::uint64_t needed = needed_bandwidth(scenario_, peak_bits_per_second(scenario_.workload));
    if (scenario_.network.bits_per_second < needed || quorum.members_under_any_load().count() > 0) {
      const std::uint64_t step = needed > 1'000'000 ? 1'000'000 : 1'000;
      return "links must carry four times the load; needs `bandwidth: " + show_bandwidth((needed / step + 1) * step) +
             "`";
    }
    if (scenario_.network.loss_ppm > kWellLink.loss_ppm)
      return "the links lose too much; needs `loss: " + show_share(kWellLink.loss_ppm) + "` or less";
    return after_faults("no majority has right clocks, and links and disks that are fast enough for the timers");
  }

  [[nodiscard]] std::string no_leader() const {
    const Duration needed = duration_to_judge(settled_from());
    return needed > scenario_.duration ? "no node has led yet; needs " + duration_key(needed) : "no node ever led";
  }

  [[nodiscard]] std::string no_event(std::string_view rule) const {
    if (run_.submitted == 0) return "no node accepted an event; needs one at a node that runs";
    if (is_among(rule, {Invariant::causal})) return "no event was delivered that depends on another";
    if (!is_among(rule, {Invariant::progress})) return first_of({no_majority(), "no event was acknowledged"});
    const std::string cause = "each event was decided under an exemption, or not at all; ";
    const auto lasts = [&](const SubmitLoad& load) { return load.stop - load.start >= kShortFault; };
    return cause +
           (std::ranges::any_of(scenario_.workload, lasts) ? "see --details" : "needs a load, as `{submit: 10/s}`");
  }

  const EndOfRun& run_;
  const GroupFacts& facts_;
  const Scenario& scenario_;
};

}  // namespace

std::string why_unsettled(const EndOfRun& run) {
  return Advice{run}.about_settling();
}

void explain_untested(const EndOfRun& run, std::vector<RuleAccount>& rules) {
  for (RuleAccount& rule : rules) {
    const RuleAccount::Status status = rule.status();
    if (rule.is_expectation() || status == RuleAccount::Status::held || status == RuleAccount::Status::failed) continue;
    if (rule.judged == 0) rule.why = lack_in_file(rule.name, run.progress.quorum().sources().scenario);
    rule.applies = rule.why.empty();
    if (rule.applies) rule.why = Advice{run}.about(rule);
  }
}

}  // namespace sim
