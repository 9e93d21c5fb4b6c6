#include "sim/run/world/simulated_clients.hpp"

#include <algorithm>
#include <utility>

#include "core/base/rng.hpp"

namespace sim {
namespace {

using core::Instant;

constexpr Duration kPollInterval = Duration::ms(100);
constexpr std::int64_t kSquare = 100'000;  // side of the area if there are no streets, in millionths of a degree

enum Kinds : std::uint64_t { kCrash, kAmbulance, kHospital };

}  // namespace

SimulatedClients::SimulatedClients(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, Cluster& cluster)
    : scenario_{scenario}, load_{*scenario.dispatch}, seed_{seed}, timeline_{timeline}, cluster_{cluster} {
  const auto number = [](std::uint32_t i) { return std::to_string(i + 1); };
  const auto add = [&](const std::string& name, std::variant<Car, Ambulance, Hospital> device) {
    const auto server = static_cast<Member>(clients_.size() % scenario_.group.size());
    clients_.push_back({.name = name, .device = std::move(device), .session = {.server = server}, .waiting_since = {}});
  };
  for (std::uint32_t i = 0; i < load_.cars; ++i) add("car" + number(i), Car{"car" + number(i)});
  for (std::uint32_t i = 0; i < load_.ambulances; ++i)
    add("ambulance" + number(i), Ambulance{"ambulance" + number(i), random_place(kAmbulance, i)});
  for (std::uint32_t i = 0; i < load_.hospitals; ++i)
    add("hospital" + number(i), Hospital{"hospital" + number(i), random_place(kHospital, i), load_.beds});
}

void SimulatedClients::schedule() {
  const std::size_t cars = load_.cars;
  for (std::size_t i = cars; i < clients_.size(); ++i) schedule_poll(i, {});
  if (cars > 0 && load_.start < load_.stop)
    timeline_.push({Instant{} + load_.start, Due::Kind::client, 0, 0, static_cast<std::uint32_t>(clients_.size())});
}

void SimulatedClients::on_due(const Due& due) {
  if (due.arg == clients_.size()) return on_crash();
  Client& client = clients_[due.arg];
  client.scheduled = false;
  poll(client);
  const Car* const car = std::get_if<Car>(&client.device);
  if (car == nullptr || !car->idle()) schedule_poll(due.arg, timeline_.now() + kPollInterval);
}

void SimulatedClients::on_crash() {
  const std::uint64_t number = crashes_++;
  const std::size_t who = number % load_.cars;
  std::get<Car>(clients_[who].device).crash(random_place(kCrash, number));
  if (!clients_[who].scheduled) {
    clients_[who].waiting_since = timeline_.now();
    schedule_poll(who, timeline_.now());
  }
  const Instant next = timeline_.now() + load_.crash_every;
  if (next < Instant{} + load_.stop)
    timeline_.push({next, Due::Kind::client, 0, 0, static_cast<std::uint32_t>(clients_.size())});
}

void SimulatedClients::schedule_poll(std::size_t client, Instant when) {
  clients_[client].scheduled = true;
  timeline_.push({when, Due::Kind::client, 0, 0, static_cast<std::uint32_t>(client)});
}

// A client submits one event at a time, and once at each server.
void SimulatedClients::poll(Client& client) {
  const Instant now = timeline_.now();
  if (const DispatchLoad::Away* const gone = away(client)) return while_off(client, *gone);
  if (std::exchange(client.off, false)) begin_session(client);
  if (cluster_.state(client.session.server) == ProcessState::down || now >= client.waiting_since + load_.patience)
    move_to_next_server(client);
  const core::CityState* const state = cluster_.city(client.session.server);
  if (state == nullptr) return;
  const auto event = next_submission(client, state->dispatch);
  if (event) return submit(client, *event);
  client.waiting_since = now;
  client.submitted.clear();
}

std::optional<core::Submission> SimulatedClients::next_submission(Client& client, const core::Dispatch& state) {
  if (auto* const car = std::get_if<Car>(&client.device)) return car->next_event(state);
  const auto unit = [&](auto& device) {
    if (device.is_given_up(state, client.session)) begin_session(client);
    return device.next_event(timeline_.now(), state, client.session, load_);
  };
  if (auto* const ambulance = std::get_if<Ambulance>(&client.device)) return unit(*ambulance);
  return unit(std::get<Hospital>(client.device));
}

void SimulatedClients::submit(Client& client, const core::Submission& event) {
  if (client.submitted == event.type + event.payload) return;
  client.submitted = event.type + event.payload;
  client.waiting_since = timeline_.now();
  cluster_.submit(client.session.server, dispatch_load(scenario_), event);
}

void SimulatedClients::begin_session(Client& client) {
  ++client.session.number;
  client.submitted.clear();
  client.waiting_since = timeline_.now();
}

// The next server that is up; if there is no other one, the client tries the same server again.
void SimulatedClients::move_to_next_server(Client& client) {
  const std::size_t size = scenario_.group.size();
  for (std::size_t i = 1; i <= size; ++i) {
    const auto next = static_cast<Member>((client.session.server + i) % size);
    if (cluster_.state(next) != ProcessState::up) continue;
    client.session.server = next;
    return begin_session(client);
  }
}

// The server of a client that is off waits for `give_back`, as a gateway does, and then submits that the unit is gone,
// so that others get its work. If the server is down too, the leader does that.
void SimulatedClients::while_off(Client& client, const DispatchLoad::Away& away) {
  const bool again = timeline_.now() >= client.waiting_since + load_.patience;
  if (!std::exchange(client.off, true) || again) client.submitted.clear();
  const core::CityState* const state = cluster_.city(client.session.server);
  const bool over =
      timeline_.now() >= Instant{} + away.at + scenario_.group.apps.of<core::CityPlan>().dispatch.give_back;
  if (std::holds_alternative<Car>(client.device) || state == nullptr || !over) return;
  const auto give_up = [&](const Device& device) {
    const core::Unit* const self = device.find_in(state->dispatch);
    if (self != nullptr && self->here() && self->session == client.session.number)
      submit(client, device.gone_event(client.session));
  };
  if (const auto* const ambulance = std::get_if<Ambulance>(&client.device)) return give_up(*ambulance);
  give_up(std::get<Hospital>(client.device));
}

const DispatchLoad::Away* SimulatedClients::away(const Client& client) const {
  const Duration now = timeline_.now() - Instant{};
  const auto found = std::find_if(load_.away.begin(), load_.away.end(), [&](const DispatchLoad::Away& item) {
    return item.who == client.name && item.at <= now && now < item.at + item.lasts;
  });
  return found == load_.away.end() ? nullptr : &*found;
}

// Within the streets, if the scenario has any.
core::GeoPoint SimulatedClients::random_place(std::uint64_t kind, std::uint64_t number) const {
  const core::LightsPlan& streets = scenario_.group.apps.of<core::CityPlan>().lights;
  core::Rng rng = core::Rng::stream(seed_, core::Purpose::client, {kind, number});
  const std::int64_t side = streets.intersections > 1 ? streets.block * (streets.row() - 1) : kSquare;
  const auto along = [&] { return static_cast<std::int64_t>(rng.below(static_cast<std::uint64_t>(side) + 1)); };
  return {.latitude = streets.corner.latitude + along(), .longitude = streets.corner.longitude + along()};
}

}  // namespace sim
