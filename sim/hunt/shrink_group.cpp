// Passes that reset the group, the network and the expectations to their defaults.
#include <algorithm>
#include <numeric>

#include "sim/hunt/concrete.hpp"
#include "sim/hunt/shrink_edit.hpp"
#include "sim/hunt/shrink_passes.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/world/send_limit.hpp"

namespace sim {
namespace {

// Tries the best scenario with one change. `make` changes it in place.
template <class Change>
bool change(ShrinkSearch& search, Change make) {
  Scenario changed = search.best();
  make(changed);
  return search.adopt_one_of({changed});
}

template <class T>
void reset(ShrinkSearch& search, T Expect::*part) {
  change(search, [&](Scenario& scenario) { scenario.expect.*part = T{}; });
}

template <class T>
void reset(ShrinkSearch& search, T core::Timing::*part) {
  change(search, [&](Scenario& scenario) {
    scenario.group.timing.*part = core::Timing{}.*part;
    for (auto& [member, own] : scenario.own_settings) own.timing.*part = core::Timing{}.*part;
  });
}

template <class T>
void reset(ShrinkSearch& search, T core::Config::*part) {
  change(search, [&](Scenario& scenario) {
    scenario.group.*part = core::Config{}.*part;
    for (auto& [member, own] : scenario.own_settings) own.*part = core::Config{}.*part;
  });
}

bool plain(const Scenario& scenario) {
  const std::vector<core::MemberInfo> wanted = plain_members(scenario.group.size());
  return std::equal(wanted.begin(), wanted.end(), scenario.group.members.begin(),
                    [](const auto& a, const auto& b) { return a.name == b.name && a.id == b.id && a.rank == b.rank; });
}

// Renames the members to n1, n2 ..., from the lowest to the highest, so that the same nodes win elections.
Scenario with_plain_members(const Scenario& scenario) {
  std::vector<Member> ascending(scenario.group.size());
  std::iota(ascending.begin(), ascending.end(), Member{0});
  std::sort(ascending.begin(), ascending.end(), [&](Member a, Member b) { return scenario.group.outranks(b, a); });
  std::vector<Member> become(ascending.size());
  for (std::size_t i = 0; i < ascending.size(); ++i) become[ascending[i]] = static_cast<Member>(i);
  Scenario out = renumbered(scenario, become);
  out.group.members = plain_members(out.group.size());
  return out;
}

void simplify_timing(ShrinkSearch& search) {
  change(search, [](Scenario& scenario) { scenario.group.timing = {}; });
  reset(search, &core::Timing::heartbeat_interval);
  reset(search, &core::Timing::detector);
  reset(search, &core::Timing::phi_threshold_milli);
  reset(search, &core::Timing::phi_window);
  reset(search, &core::Timing::phi_min_stddev);
  reset(search, &core::Timing::phi_acceptable_pause);
  reset(search, &core::Timing::fixed_timeout);
  reset(search, &core::Timing::answer_timeout);
  reset(search, &core::Timing::election_timeout);
  reset(search, &core::Timing::retransmit);
  reset(search, &core::Timing::hold_timeout);
  reset(search, &core::Timing::clock_drift_max_ppm);
}

// Tries to remove each item of a list, one after the other.
template <class T>
void leave_out_each(ShrinkSearch& search, std::vector<T> Scenario::*list) {
  for (std::size_t i = (search.best().*list).size(); i-- > 0;)
    change(search, [&](Scenario& scenario) {
      (scenario.*list).erase((scenario.*list).begin() + static_cast<std::ptrdiff_t>(i));
    });
}

}  // namespace

std::vector<core::MemberInfo> plain_members(std::size_t count) {
  auto decoded = decode("version: 1\nnodes: " + std::to_string(count), "");
  return std::move(std::get<Scenario>(decoded).group.members);
}

void expect_no_more(ShrinkSearch& search) {
  if (send_limit_of(search.best())) return;  // without it, a run might not end
  search.begin("what is expected");
  const auto default_expect = [](const Scenario& scenario) {
    Expect expect;
    expect.settle = scenario.group.timing.election_timeout * 3;
    return expect;
  };
  change(search, [&](Scenario& scenario) { scenario.expect = default_expect(scenario); });
  reset(search, &Expect::violations);
  reset(search, &Expect::tolerated);
  reset(search, &Expect::final_leader);
  reset(search, &Expect::leader_within);
  reset(search, &Expect::delivered_all);
  reset(search, &Expect::completed_all);
  reset(search, &Expect::at_least);
  reset(search, &Expect::at_most);
  reset(search, &Expect::acked_within);
  reset(search, &Expect::available_within);
  reset(search, &Expect::leader_at);
  reset(search, &Expect::order);
  change(search, [](Scenario& scenario) { scenario.expect.all_invariants = true, scenario.expect.invariants = {}; });
  change(search, [&](Scenario& scenario) { scenario.expect.settle = default_expect(scenario).settle; });
}

void simplify_group(ShrinkSearch& search) {
  search.begin("settings");
  if (node_traits(search.best()).have_roles && !plain(search.best()))
    search.adopt_equal(with_plain_members(search.best()));
  change(search, [](Scenario& scenario) { scenario.seed = 1; });
  change(search, [](Scenario& scenario) { scenario.own_settings.clear(); });
  const std::map<Member, core::Config> own = search.best().own_settings;
  for (const auto& [member, settings] : own)
    change(search, [&](Scenario& scenario) { scenario.own_settings.erase(member); });
  for (std::size_t i = 0; i < search.best().group.size(); ++i)
    change(search, [&](Scenario& scenario) { scenario.group.members[i].rank = 0; });
  simplify_timing(search);
  reset(search, &core::Config::takeover);
  reset(search, &core::Config::storage);
  reset(search, &core::Config::snapshot_every);
  reset(search, &core::Config::quorum);
}

void simplify_network(ShrinkSearch& search) {
  search.begin("network");
  const LinkModel nice = plain_network();
  change(search, [&](Scenario& scenario) { scenario.network = nice, scenario.links.clear(); });
  change(search, [](Scenario& scenario) { scenario.disk_latency.reset(); });
  change(search, [](Scenario& scenario) { scenario.links.clear(); });
  leave_out_each(search, &Scenario::links);
  change(search, [&](Scenario& scenario) { scenario.network = nice; });
  change(search, [](Scenario& scenario) { scenario.network.loss_ppm = 0; });
  change(search, [](Scenario& scenario) { scenario.network.duplicate_ppm = 0; });
  change(search, [](Scenario& scenario) { scenario.network.reorder_ppm = 0; });
  change(search, [](Scenario& scenario) { scenario.network.bits_per_second = LinkModel{}.bits_per_second; });
  change(search, [&](Scenario& scenario) { scenario.network.latency = nice.latency; });
  change(search, [](Scenario& scenario) { scenario.network.latency = {}; });
}

}  // namespace sim
