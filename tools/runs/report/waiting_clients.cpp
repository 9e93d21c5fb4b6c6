#include "tools/runs/report/waiting_clients.hpp"

#include <algorithm>
#include <iterator>

#include "sim/judge/facts/load_requests.hpp"
#include "tools/runs/figures/client_waits.hpp"

namespace tools {

void Waiting::include(const Waiting& other) {
  const auto add = [](Clients& own, const Clients& more) { own.insert(more.begin(), more.end()); };
  from = std::min(from, other.from);
  to = std::max(to, other.to);
  longest = std::max(longest, other.longest);
  add(clients, other.clients);
  add(answered, other.answered);
  add(gave_up, other.gave_up);
  add(left_waiting, other.left_waiting);
  for (const auto& [next, more] : other.moves) {
    Moves& own = moves[next];
    own.first = std::min(own.first, more.first);
    add(own.clients, more.clients);
  }
}

WaitingClients::WaitingClients(const sim::RunFacts& run)
    : run_{run}, has_load_clients_{sim::has_load_clients(run.scenario)}, long_from_{least_long_wait(run.scenario)} {}

void WaitingClients::on(const core::Record& record) {
  if (!has_load_clients_) return;
  now_ = record.at;
  if (record.kind == core::Kind::request) on_request(record);
  if (record.kind == core::Kind::submit && record.event != nullptr) on_copy(record);
  if (record.kind == core::Kind::answer) on_answer(record);
}

void WaitingClients::on_request(const core::Record& record) {
  if (record.node == core::kNobody) return;
  Client& client = clients_[sim::load_client_name(record.id.client())];
  if (run_.requests.oldest_of(record.id.client()) == record.id) {
    client.number = record.id.client();
    client.was_seen_there = client.node == core::kNobody || client.node == record.node;
    client.node = record.node;
    client.since = record.at;
  }
  client.newest = record.id.number;
}

void WaitingClients::on_copy(const core::Record& record) {
  const auto known = clients_.find(record.event->client);
  const std::uint64_t request = record.event->client_number;
  if (known == clients_.end() || record.node == core::kNobody) return;
  Client& client = known->second;
  if (!run_.requests.all().contains(core::EventId::asked_by(client.number, request))) return;
  const auto left = client.left.find(record.node);
  if (record.node == client.node)
    client.was_seen_there = true;
  else if (left != client.left.end() && request <= left->second)
    client.doubtful_copies[record.node] = record.at;
  else
    move(client, record.node, record.at);
}

void WaitingClients::on_answer(const core::Record& record) {
  const auto known = clients_.find(sim::load_client_name(record.id.client()));
  if (known == clients_.end()) return;
  Client& client = known->second;
  const bool gives_up = record.more->fact.empty();
  if (!gives_up && record.node != client.node && record.node != core::kNobody) {
    const auto copy = client.doubtful_copies.find(record.node);
    move(client, record.node, copy == client.doubtful_copies.end() ? record.at : copy->second);
  }
  if (has_waited_long(client, record.at)) {
    Waiting& waiting = add_wait(client, record.at);
    (gives_up ? waiting.gave_up : waiting.answered).insert(client.number);
  }
  client.since = record.at;
  client.doubtful_copies.clear();
}

void WaitingClients::move(Client& client, core::Member to, core::Instant at) {
  if ((client.was_seen_there && !is_starting(at)) || has_waited_long(client, at)) {
    Waiting::Moves& moves = add_wait(client, at).moves[to];
    moves.first = std::min(moves.first, at);
    moves.clients.insert(client.number);
  }
  client.left[client.node] = client.newest;
  client.node = to;
  client.since = at;
  client.was_seen_there = true;
  client.doubtful_copies.clear();
}

// What clients usually do until the first leader serves them is not worth telling.
bool WaitingClients::is_starting(core::Instant at) const {
  return run_.terms.all().empty() || at - run_.terms.all().front().from <= long_from_;
}

bool WaitingClients::has_waited_long(const Client& client, core::Instant until) const {
  constexpr std::int64_t kUsualStart = 5;  // times the least long wait
  const core::Duration length = until - client.since;
  return length > (is_starting(until) ? long_from_ * kUsualStart : long_from_);
}

Waiting& WaitingClients::add_wait(const Client& client, core::Instant until) {
  std::vector<Waiting>& waits = waits_[client.node];
  waits.push_back({.node = client.node,
                   .from = client.since,
                   .to = until,
                   .longest = until - client.since,
                   .clients = {client.number}});
  const auto overlap = [](const Waiting& a, const Waiting& b) { return b.from < a.to || b.from == a.from; };
  for (; waits.size() > 1 && overlap(waits[waits.size() - 2], waits.back()); waits.pop_back())
    waits[waits.size() - 2].include(waits.back());
  return waits.back();
}

std::vector<Waiting> WaitingClients::all() const {
  WaitingClients ended = *this;
  for (const auto& [name, client] : clients_)
    if (run_.requests.oldest_of(client.number) && has_waited_long(client, now_))
      ended.add_wait(client, now_).left_waiting.insert(client.number);
  std::vector<Waiting> all;
  for (auto& [node, waits] : ended.waits_) std::ranges::move(waits, std::back_inserter(all));
  return all;
}

}  // namespace tools
