// Passes that reset the group, the network and the expectations to their defaults.
#include <algorithm>
#include <numeric>

#include "sim/hardware/network/network.hpp"
#include "sim/run/world/send_limit.hpp"
#include "sim/scenario/format_expect.hpp"
#include "sim/scenario/format_group.hpp"
#include "sim/scenario/format_network.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/search/random/swarm.hpp"
#include "sim/search/shrinking/concrete.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"
#include "sim/search/shrinking/shrink_passes.hpp"

namespace sim {
namespace {

// Tries the best scenario with one change. `make` changes it in place.
template <class Change>
bool change(ShrinkSearch& search, Change make) {
  Scenario changed = search.best();
  make(changed);
  return search.adopt_one_of({changed});
}

// Tries each key of a table with the value that it has in `simplest`. `maps_of`: gives the maps of a scenario that have
// these keys.
template <class Map>
void reset_each_key(ShrinkSearch& search, const auto& table, const Map& simplest, const auto& maps_of) {
  for (const std::string_view name : format::names_in(table, simplest)) {
    const auto reset = [&](const char* key, auto& member, const auto& standard, const auto&, const format::About&) {
      if (name == key) member = standard;
    };
    change(search, [&](Scenario& scenario) {
      for (Map* map : maps_of(scenario)) format::each_key(table, *map, simplest, reset);
    });
  }
}

std::vector<core::Config*> all_settings(Scenario& scenario) {
  std::vector<core::Config*> all{&scenario.group};
  for (auto& [member, own] : scenario.own_settings) all.push_back(&own);
  return all;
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
  for (const core::MemberInfo& member : out.group.members) out.regions.erase(member.name);  // a file cannot have both
  for (Member member = 0; member < become.size(); ++member)
    out.group.members[become[member]].standby = scenario.group.members[member].standby;
  return out;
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
  std::vector<core::MemberInfo> members(count);
  for (std::size_t i = 0; i < count; ++i) members[i] = numbered_member(i);
  return members;
}

void expect_no_more(ShrinkSearch& search) {
  if (send_limit_of(search.best())) return;  // without it, a run might not end
  search.begin("what is expected");
  Expect standard = format::default_expect(search.best().group.timing);
  standard.command = search.best().expect.command;
  if (node_traits(search.best()).are_observed)
    standard = with_general_expectations(search.best()).expect;  // they judge a fix
  standard.overtime = search.best().expect.overtime;
  change(search, [&](Scenario& scenario) { scenario.expect = standard; });
  reset_each_key(search, format::expect_keys, standard,
                 [](Scenario& scenario) { return std::array{&scenario.expect}; });
  change(search, [](Scenario& scenario) { scenario.expect.all_invariants = true, scenario.expect.invariants = {}; });
}

void simplify_group(ShrinkSearch& search) {
  search.begin("settings");
  if (!node_traits(search.best()).make_calls && !plain(search.best()))
    search.adopt_equal(with_plain_members(search.best()));
  if (!search.saves_runs()) change(search, [](Scenario& scenario) { scenario.seed = 1; });
  change(search, [](Scenario& scenario) { scenario.own_settings.clear(); });
  const std::map<Member, core::Config> own = search.best().own_settings;
  for (const auto& [member, settings] : own)
    change(search, [&](Scenario& scenario) { scenario.own_settings.erase(member); });
  for (std::size_t i = 0; i < search.best().group.size(); ++i)
    change(search, [&](Scenario& scenario) { scenario.group.members[i].rank = 0; });
  for (std::size_t i = 0; i < search.best().group.size(); ++i)
    change(search, [&](Scenario& scenario) { scenario.group.members[i].standby = false; });
  change(search, [](Scenario& scenario) { scenario.group.timing = {}; });
  const auto settings_keys = [](auto&& settings, auto&& key) {
    format::timing_keys(settings.timing, key);
    format::group_keys(settings, key);
  };
  core::Config standard;
  if (search.best().test) standard.quorum = search.best().group.quorum;  // it says what the nodes promise
  reset_each_key(search, settings_keys, standard, all_settings);
}

void simplify_network(ShrinkSearch& search) {
  search.begin("network");
  const LinkModel nice = plain_network();
  change(search, [&](Scenario& scenario) { scenario.network = nice, scenario.links.clear(); });
  change(search, [](Scenario& scenario) { scenario.disk_latency.reset(); });
  change(search, [](Scenario& scenario) { scenario.links.clear(); });
  leave_out_each(search, &Scenario::links);
  change(search, [&](Scenario& scenario) { scenario.network = nice; });
  reset_each_key(search, format::link_keys, nice, [](Scenario& scenario) { return std::array{&scenario.network}; });
  change(search, [](Scenario& scenario) { scenario.network.latency = {}; });
}

}  // namespace sim
