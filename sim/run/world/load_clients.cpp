#include "sim/run/world/load_clients.hpp"

#include <algorithm>
#include <utility>

#include "sim/scenario/faults.hpp"

namespace sim {

LoadClients::LoadClients(const Scenario& scenario, Timeline& timeline, Machines& machines, core::RecordSink& records)
    : scenario_{scenario},
      timeline_{timeline},
      machines_{machines},
      records_{records},
      newest_(scenario.workload.size()) {
  if (has_load_clients(scenario)) ways_.emplace(scenario, 0);
}

// Other faults are applied to no links, so that each has the same handle as at the machines.
void LoadClients::change_links(LinkChange change) {
  if (!ways_) return;
  if (!change.links.empty() && !strikes_clients(scenario_.faults[change.number].action, scenario_))
    change = {.kind = LinkChange::Kind::close, .links = {}, .members = {}};
  if (change.kind == LinkChange::Kind::patch &&
      patch_of(scenario_.faults[change.number].action)->loss_ppm == kTotalLoss)
    change.kind = LinkChange::Kind::close;
  ways_->apply(change, scenario_.faults);
  for (Client& client : clients_) {
    if (!client.machine || !client.machine->is_connected()) continue;
    find_way(client);
    if (client.is_cut_off) continue;
    for (ClientLine& line : std::exchange(client.unsent, {})) send(client, std::move(line));
    for (MemberLine& line : std::exchange(client.unreceived, {})) send_back(client, std::move(line));
  }
}

// A connection needs both directions. Its lines must not overtake each other, so it keeps its first latency.
void LoadClients::find_way(Client& client) {
  const bool is_away = client.node != client.home;
  client.is_cut_off = is_away && !(ways_->open(client.home, client.node) && ways_->open(client.node, client.home));
  if (client.machine->is_connected()) return;
  client.latency = is_away ? ways_->usual_latency(client.home, client.node) : Duration{};
}

std::uint32_t LoadClients::add(std::uint32_t load, Member home) {
  const auto place = static_cast<std::uint32_t>(clients_.size());
  clients_.push_back({.place = place, .load = load, .home = home});
  return place;
}

void LoadClients::begin(Client& client) {
  client.machine.emplace(timeline_.now(), core::Client::Options{.timeout = scenario_.workload[client.load].patience});
  client.number = ++begun_;
  client.name = load_client_name(client.number);
  client.requests = client.tries = 0;
  client.node = client.home;
}

Member LoadClients::ready_at(std::uint32_t place) const {
  const Client& client = clients_[place];
  const bool is_ready = client.machine && client.machine->is_ready() && client.backlog.empty();
  return is_ready && machines_.state(client.node) == ProcessState::up ? client.node : core::kNobody;
}

void LoadClients::ask(std::uint32_t place, core::Submission event) {
  Client& client = clients_[place];
  if (!client.machine) begin(client);
  event.client = client.name;
  event.client_number = ++client.requests;
  newest_[client.load] = {place, client.requests, {}};
  const bool is_at_node = client.machine->is_connected() && client.machine->is_at_node();
  records_.on({.kind = core::Kind::request,
               .node = is_at_node ? client.node : client.home,
               .id = core::EventId::asked_by(client.number, client.requests),
               .more = &request_details()});
  if (client.backlog.empty() && client.machine->has_room())
    client.machine->add(std::move(event));
  else
    client.backlog.push_back(std::move(event));
  advance(client);
}

void LoadClients::on_due(const Due& due) {
  const auto what = static_cast<What>(due.peer());
  if (what == What::to_client) return receive(to_clients_.release(due.arg));
  if (what == What::to_member) {
    Sent sent = to_members_.release(due.arg);
    return arrive(sent.to, sent.incarnation, std::move(sent.line));
  }
  Client& client = clients_[due.arg];
  if (client.wake != due.at) return;
  client.wake = core::Instant::never();
  if (client.machine) advance(client);
}

void LoadClients::advance(Client& client) {
  using Kind = core::Client::Step::Kind;
  const core::Instant now = timeline_.now();
  core::Client& machine = *client.machine;
  for (; !client.backlog.empty() && machine.has_room(); client.backlog.pop_front())
    machine.add(std::move(client.backlog.front()));
  if (machine.is_idle() && now >= core::Instant{} + scenario_.workload[client.load].stop) return;
  while (true) {
    const core::Client::Step step = machine.next(now, scenario_.group.size());
    if (step.kind == Kind::wait) return wake_at(client, step.until);
    if (step.kind == Kind::give_up) return give_up(client);
    if (step.kind == Kind::send)
      send_request(client);
    else if (step.kind == Kind::ask_status)
      send(client, {});
    else if (step.kind == Kind::connect)
      connect(client);
    else
      disconnect(client);
  }
}

void LoadClients::wake_at(Client& client, core::Instant when) {
  if (when >= client.wake) return;
  client.wake = when;
  timeline_.push({when, Due::Kind::load_client, 0, static_cast<Member>(What::wake), client.place});
}

// It tries its home first, and then the others in their order. The kernel of a paused node accepts the connection, and
// a machine that has no power or is out of reach does not refuse it.
void LoadClients::connect(Client& client) {
  const auto turn = static_cast<Member>(client.tries++ % scenario_.group.size());
  client.node = turn == 0 ? client.home : turn <= client.home ? static_cast<Member>(turn - 1) : turn;
  find_way(client);
  const bool is_down = machines_.state(client.node) == ProcessState::down;
  if (is_down && !machines_.is_without_power(client.node) && !client.is_cut_off) return;
  client.incarnation = machines_.incarnation(client.node);
  client.machine->on_connected();
  send(client, {});
}

void LoadClients::disconnect(Client& client) {
  ++client.connections;
  client.unsent.clear();
  client.unreceived.clear();
  client.machine->on_closed();
}

void LoadClients::give_up(Client& client) {
  const core::Details nothing = details_of(Told::nothing, "");
  for (const core::Client::Request& request : client.machine->queued())
    record_answer(client, request.number(), nothing);
  for (const core::Submission& event : client.backlog) record_answer(client, event.client_number, nothing);
  client.backlog.clear();
  client.machine.reset();
}

void LoadClients::send(Client& client, ClientLine&& line) {
  line.connection = client.connection();
  if (client.is_cut_off) return client.unsent.push_back(std::move(line));
  if (client.latency == Duration{}) return arrive(client.node, client.incarnation, std::move(line));
  const std::uint32_t slot = to_members_.put({client.node, client.incarnation, std::move(line)});
  timeline_.push(
      {timeline_.now() + client.latency, Due::Kind::load_client, 0, static_cast<Member>(What::to_member), slot});
}

// A connection ends with its process, also if the client has not learnt of that yet.
void LoadClients::arrive(Member to, std::uint64_t incarnation, ClientLine&& line) {
  if (incarnation == machines_.incarnation(to)) machines_.send(to, std::move(line));
}

// A second copy has no cause, which may be lost with the node of the first.
void LoadClients::send_request(Client& client) {
  const core::Client::Request& request = client.machine->pending().back();
  ClientLine line{.event = request.event};
  line.wants_id = !request.was_submitted && scenario_.workload[client.load].chain > 1;
  if (request.was_submitted) line.event->depends_on.clear();
  send(client, std::move(line));
}

void LoadClients::take_lines() {
  taken_.swap(machines_.told());
  for (MemberLine& line : taken_) {
    if (line.kind == MemberLine::Kind::reset) {
      on_reset(line.member);
    } else if (const Client& client = clients_[line.connection.client]; client.latency == Duration{}) {
      receive(line);
    } else {
      send_back(client, std::move(line));
    }
  }
  taken_.clear();
}

void LoadClients::send_back(const Client& client, MemberLine&& line) {
  timeline_.push({timeline_.now() + client.latency, Due::Kind::load_client, 0, static_cast<Member>(What::to_client),
                  to_clients_.put(std::move(line))});
}

// The client learns of it behind the answers that are on their way.
void LoadClients::on_reset(Member member) {
  for (const Client& client : clients_) {
    if (!client.machine || !client.machine->is_connected() || client.node != member) continue;
    send_back(client, {.kind = MemberLine::Kind::reset, .member = member, .connection = client.connection()});
  }
}

void LoadClients::receive(const MemberLine& line) {
  Client& client = clients_[line.connection.client];
  if (!client.machine || line.connection != client.connection()) return;
  if (client.is_cut_off) return client.unreceived.push_back(line);
  switch (line.kind) {
    case MemberLine::Kind::status:
      // During the first election, clients stay where the scenario has put them.
      client.machine->on_status(timeline_.now(), machines_.delivered() == 0 ? core::NodeReport{} : line.report,
                                scenario_.group.size());
      break;
    case MemberLine::Kind::accepted:
      if (Newest& newest = newest_[client.load]; newest.client == client.place && newest.request == line.number)
        newest.event = line.event;
      break;
    case MemberLine::Kind::reply:
      on_reply(client, line);
      break;
    case MemberLine::Kind::reset:
      disconnect(client);
      break;
  }
  advance(client);
}

void LoadClients::on_reply(Client& client, const MemberLine& line) {
  if (!client.machine->on_reply(timeline_.now(), line.number, line.reply, line.seq)) return;
  if (line.reason.empty()) return record_answer(client, line.number, details_of_ordered());
  const Told told = line.reply == core::Reply::uncertain  ? Told::uncertain
                    : line.reply == core::Reply::repeated ? Told::repeated
                                                          : Told::rejected;
  record_answer(client, line.number, details_of(told, line.reason));
}

void LoadClients::record_answer(const Client& client, std::uint64_t request, const core::Details& told) {
  records_.on({.kind = core::Kind::answer,
               .node = client.node,
               .id = core::EventId::asked_by(client.number, request),
               .more = &told});
}

}  // namespace sim
