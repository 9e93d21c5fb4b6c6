#include "sim/search/styles/draft.hpp"

#include <algorithm>
#include <numeric>

#include "sim/hardware/network/network.hpp"
#include "sim/run/world/resolved_fault.hpp"
#include "sim/scenario/mean_latency.hpp"
#include "sim/scenario/servers.hpp"

namespace sim {

std::optional<Crash> gentlest_stop(const FaultKinds& kinds) {
  using enum FaultKind;
  for (const FaultKind kind : {crash, terminate, power_off})
    if (kinds.contains(kind)) return Crash{everybody(), kind == power_off, kind == terminate};
  return std::nullopt;
}

bool Draft::has_fixed_load() const {
  const Scenario& given = search.given;
  return !has_clients(given) || !given.events.empty() || std::ranges::any_of(given.faults, is_use, &Fault::action);
}

bool may_disturb_first_start(const ProgramSearch& search) {
  const auto may_form_group = [&](const Fault& fault) {
    const auto* at = std::get_if<At>(&fault.trigger);
    if (!is_use(fault.action) || is_typed_event(fault.action) || std::holds_alternative<Every>(fault.trigger))
      return false;
    if (at == nullptr) return true;
    const bool repeats_at_restart = at->at == Duration{} && std::holds_alternative<InputLine>(fault.action);
    return !repeats_at_restart && (!has_clients(search.given) || at->at <= search.probe.serves_by + Duration::s(1));
  };
  return std::ranges::none_of(search.given.faults, may_form_group);
}

bool Draft::is_supervised() const {
  return out.servers && out.servers->restart_after;
}

// A setup must take as long as in the probe.
void Draft::begin_at_first_start() {
  begin = search.probe.set_up_by;
  if (begin == Duration{}) return;
  out.network = plain_network();
  out.links.clear();
  out.disk_latency = search.given.disk_latency;
  out.test->no_program_seed = search.given.test->program_seed == 0;
}

void Draft::last_for(std::int64_t timeouts) {
  if (has_fixed_load()) return last_as_given();
  until = begin + random.span(timeout * timeouts, timeout * timeouts * 3 / 2);
}

void Draft::last_as_given() {
  const Duration most = search.given.file.empty() ? timeout * 5 : Duration::s(30);
  const Duration stop = search.given.file.empty() ? Duration::forever() : search.given.test->stop;
  until = std::max(begin + Duration::s(1), has_fixed_load() ? stop : std::min(stop, begin + most));
}

void Draft::add_stop(Trigger trigger, Target who, std::optional<Duration> lasts) {
  constexpr Duration kBlink = Duration::ms(20), kShutdown = Duration::s(3);
  Crash stop = gentlest_stop(search.kinds).value_or(Crash{});
  if (allows(FaultKind::power_off) && !random.one_in(4))
    stop = {{}, true, false};
  else if (allows(FaultKind::terminate) && random.one_in(3))
    stop = {{}, false, true};
  stop.who = std::move(who);
  if (!lasts) lasts = random.one_in(5) ? random.span(timeout, timeout * 2) : kBlink;
  add(std::move(trigger), stop, stop.orderly ? std::max(*lasts, kShutdown) : *lasts);
}

Duration Draft::between(Duration least, Duration most) {
  return Duration::us(random.between(least.ns / 1'000, std::max(least, most).ns / 1'000));
}

std::vector<Member> Draft::shuffled_nodes() {
  std::vector<Member> members(nodes());
  std::iota(members.begin(), members.end(), Member{0});
  for (std::size_t i = nodes(); i > 1; --i) std::swap(members[i - 1], members[random.below(i)]);
  return members;
}

Target Draft::some_nodes(std::size_t most) {
  std::vector<Member> members = shuffled_nodes();
  members.resize(1 + random.below(most));
  std::ranges::sort(members);
  return named(members);
}

Target Draft::minority() {
  if (observes_leaders(out) && random.one_in(2)) return current_leader();
  return some_nodes(std::max<std::size_t>(1, (nodes() - 1) / 2));
}

const Moment& Draft::rare(const Moments& moments) {
  constexpr std::uint64_t kRarest = 1'000'000;
  const auto weight = [](const Moment& moment) { return 1 + (kRarest / (2 + moment.count)); };
  std::uint64_t total = 0;
  for (const Moment& moment : moments) total += weight(moment);
  auto drawn = moments.begin();
  for (std::uint64_t ticket = random.below(total); ticket >= weight(*drawn); ++drawn) ticket -= weight(*drawn);
  return *drawn;
}

Duration Draft::short_delay() {
  if (out.disk_latency && random.one_in(2)) return between({}, mean_of(*out.disk_latency) * 2);
  return random.one_in(2) ? Duration{} : between({}, mean_of(out.network.latency) * 8);
}

}  // namespace sim
