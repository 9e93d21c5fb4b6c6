#include "sim/judge/deadlines/unserved_clients.hpp"

#include <algorithm>
#include <utility>

#include "sim/judge/facts/load_requests.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// A client's first request is recorded at its first node.
void UnservedClients::on_request(const core::Record& record) {
  const std::uint32_t number = record.id.client();
  Client& client = clients_.try_emplace(number, Client{record.node, record.at}).first->second;
  const bool has_waited = record.kind == core::Kind::answer || client.open++ > 0;
  if (has_waited) judge(number, client, record.at);
  client.judged_until = record.at;
  if (record.kind != core::Kind::answer) return;
  client.open -= std::min<std::uint64_t>(client.open, 1);
  client.unserved = {};
}

void UnservedClients::on_copy(const core::Record& submit, EventIndex copy) {
  const auto found = clients_.find(request_of(*submit.event).client());
  if (found == clients_.end()) return;
  judge(found->first, found->second, submit.at);
  owners_.erase(std::exchange(found->second.copies[submit.node], copy));
  owners_.emplace(copy, found->first);
}

void UnservedClients::on_decided(Member node, EventIndex event, core::Instant at) {
  const auto owner = owners_.extract(event);
  if (owner.empty()) return;
  Client& client = clients_.at(owner.mapped());
  judge(owner.mapped(), client, at);
  client.copies.erase(node);
}

void UnservedClients::on_copies_gone(Member node, core::Instant at) {
  const GroupFacts& sources = quorum_.sources();
  for (auto& [number, client] : clients_) {
    const auto copy = client.copies.find(node);
    if (copy != client.copies.end() && (!sources.nodes.runs(node) || sources.history.decided(node, copy->second)))
      on_decided(node, copy->second, at);
  }
}

void UnservedClients::judge(core::Instant until) {
  for (auto& [number, client] : clients_) judge(number, client, until);
}

void UnservedClients::judge(std::uint32_t number, Client& client, core::Instant until) {
  const Duration time = until - std::exchange(client.judged_until, until);
  if (client.open == 0 || time == Duration{}) return;
  const auto is_reached = [&](const auto& copy) { return quorum_.reaches(copy.first); };
  const auto member = std::ranges::any_of(client.copies, is_reached) ? std::nullopt : serving_member(client.home);
  client.unserved = member ? client.unserved + time : Duration{};
  if (!member || client.unserved <= deadline()) return;
  findings_.violated(Invariant::progress, until, [&] {
    const Names names{quorum_.sources().scenario.group};
    return "the client c" + std::to_string(number) + " has had no answer since " + in_seconds(until - client.unserved) +
           ", though it could reach " + names.of(*member) + ", which served; to find such a member takes at most " +
           in_seconds(deadline());
  });
  client.unserved = {};
}

// Beside a fault that strikes clients, any closed link counts as a closed way.
std::optional<Member> UnservedClients::serving_member(Member home) const {
  const GroupFacts& sources = quorum_.sources();
  const bool is_struck = std::ranges::any_of(sources.faults.in_force(), [&](const FaultSpan* span) {
    return span->fault == nullptr || strikes_clients(span->fault->action, sources.scenario);
  });
  const auto is_open = [&](core::Link link) {
    return sources.connectivity.open(link) && !sources.conditions.loses_all(link);
  };
  for (Member member = 0; member < sources.scenario.group.size(); ++member) {
    if (!quorum_.has(member) || exempt_.of(member)) continue;
    if (!is_struck || member == home || (is_open({home, member}) && is_open({member, home}))) return member;
  }
  return std::nullopt;
}

// Its own node notices that it is stalled or has no leader; the client passes over members that lag for 5 s; and it may
// try each member once.
Duration UnservedClients::deadline() const {
  constexpr Duration kSearch = Duration::s(5), kForEachMember = Duration::ms(1'500);
  const core::Timing& timing = quorum_.timing();
  return quorum_.limits().of_election() + std::max(timing.election_timeout, timing.hold_timeout) + kSearch +
         kForEachMember * static_cast<std::int64_t>(quorum_.sources().scenario.group.size());
}

}  // namespace sim
