#include "tools/search/fuzz/search_plan.hpp"

#include <iostream>

#include "core/base/bad_input.hpp"
#include "sim/base/text/group_text.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/suggest.hpp"
#include "sim/scenario/units.hpp"
#include "sim/scenario/word_list.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/terminal.hpp"
#include "tools/search/fuzz/saved_failures.hpp"

namespace tools {
namespace {

sim::FaultKinds allowed_kinds(const sim::Scenario& given, const FuzzOptions& options) {
  using sim::FaultKind;
  sim::FaultKinds kinds = kinds_allowed_by(given);
  if (!options.faults.empty()) {
    kinds.clear();
    for (const auto& name : sim::listed_words(options.faults)) {
      const std::optional<FaultKind> kind = sim::fault_kind_named(name);
      if (!kind)
        throw BadInput("--faults: unknown kind " + sim::quoted(name) +
                       sim::hint(name, {sim::kFaultKindNames.begin(), sim::kFaultKindNames.end()}));
      if (kind == FaultKind::terminate && !given.servers)
        throw BadInput("--faults: terminate is for servers; use crash");
      kinds.insert(*kind);
    }
    kinds = with_link_troubles(kinds, given);
  }
  if (options.crashes) kinds.insert(FaultKind::crash);
  if (options.power_loss) kinds.insert({FaultKind::crash, FaultKind::power_off, FaultKind::torn_write});
  return kinds;
}

std::string only_as_written(const std::string& what) {
  return "tested only as written: " + what + ", since variations have other faults";
}

// Else the search would pass without a fault.
void need_kind_with_effect(const std::vector<sim::ProgramSearch>& searches) {
  const auto has_one = [](const sim::ProgramSearch& search) {
    return std::ranges::any_of(search.kinds, [&](sim::FaultKind kind) { return can_strike(kind, search); });
  };
  if (std::ranges::any_of(searches, has_one)) return;
  const sim::ProgramSearch& search = searches.front();
  std::string why = "torn writes and damaged files show only at a restart; add crash or power_off";
  if (search.kinds.contains(sim::FaultKind::remove))
    why = "the search repeats only the removals of the file, and it has none";
  else if (!kinds_with(search.kinds, sim::effect::kCloseLinks | sim::effect::kDegradeLinks).empty())
    why = "a single node has no links; list other kinds, or use more nodes";
  else if (!node_traits(search.given).make_calls)
    why =
        "a shared object has no files, and only the saves of save_later() take time; list other kinds, or build it as "
        "a program";
  else if (!kinds_with(search.kinds, sim::effect::kDelaySyncs | sim::effect::kFailWrites).empty())
    why = "in the calibration run, the nodes wrote or synced no file; list other kinds";
  throw BadInput("--faults: the search can draw none of these kinds: " + why);
}

// A probe tells of the messages and answers of a group, which another test or a single node does not have.
bool share_probe(const sim::Scenario& one, const sim::Scenario& other) {
  return one.test->test == other.test->test && (one.group.size() == 1) == (other.group.size() == 1) &&
         !one.servers == !other.servers;
}

// False: Ctrl-C has ended it.
bool calibrate(sim::ProgramSearch& search, const FuzzOptions& options, std::set<std::string>& warnings) try {
  search.probe = probe_programs(search.given, search.kinds);
  if (!search.probe.warning.empty()) warnings.insert(search.probe.warning);
  return true;
} catch (const CutShort&) {
  const sim::Scenario probe = sim::probe_run(search.given, search.kinds);
  warnings.insert(sim::untested("the calibration run did not finish; it is saved as " +
                                save_unfinished({options.out, options.program}, probe, probe.seed))
                      .text);
  return false;
}

void calibrate_all(std::vector<sim::ProgramSearch>& searches, const FuzzOptions& options,
                   std::set<std::string>& warnings) {
  std::vector<const sim::ProgramSearch*> calibrated;
  for (sim::ProgramSearch& search : searches) {
    const auto alike = std::ranges::find_if(
        calibrated, [&](const sim::ProgramSearch* other) { return share_probe(search.given, other->given); });
    if (alike != calibrated.end()) {
      search.probe = (*alike)->probe;
      search.probe.finding.reset();
    } else {
      if (!calibrate(search, options, warnings)) return;
      calibrated.push_back(&search);
    }
    search.given.test->ready_by = search.probe.ready_by;
    search.given.test->set_up_by = search.probe.set_up_by;
  }
  if (!options.faults.empty()) need_kind_with_effect(searches);
  for (const sim::ProgramSearch* search : calibrated) {
    const std::string variant = searches.size() > 1 ? ", as measured with " + sim::variant_of(search->given) : "";
    print_text(std::cerr, "faults are scaled to nodes that act after a timeout of " + sim::show(search->probe.timeout) +
                              inert_text(variant) + "\nstyles of faults: " + styles_of(*search) + '\n');
  }
}

}  // namespace

Variants plan_searches(const std::vector<sim::Scenario>& variants, const FuzzOptions& options,
                       std::set<std::string>& warnings) {
  const bool draws_faults = node_traits(variants.front()).serve_requests && !options.shuffle;
  std::vector<sim::ProgramSearch> searches;
  sim::FaultKinds drawn;  // for any variant
  for (const sim::Scenario& given : variants) {
    sim::ProgramSearch search{.given = given,
                              .kinds = allowed_kinds(given, options),
                              .any_size = given.file.empty() && options.nodes == 0,
                              .is_variant = variants.size() > 1};
    if (expect_no_output(search.given)) warnings.insert(only_as_written("`prints` of `run`"));
    if (const std::vector<std::string> dropped = sim::expectations_not_varied(given);
        !dropped.empty() && !options.shuffle)
      warnings.insert(only_as_written(list_text(dropped) + " of `expect`"));
    if (draws_faults)
      for (const std::string& advice : advice_on_kinds(given, search.kinds)) warnings.insert(advice);
    drawn.insert(search.kinds.begin(), search.kinds.end());
    searches.push_back(std::move(search));
  }
  if (draws_faults) {
    if (const std::string note = kinds_left_out(variants.front(), drawn); !note.empty()) warnings.insert(note);
    calibrate_all(searches, options, warnings);
  }
  return Variants{std::move(searches)};
}

}  // namespace tools
