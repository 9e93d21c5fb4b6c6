// A gateway without sockets or a group: the test decides when submitted events are applied.
#pragma once

#include <algorithm>
#include <deque>

#include "core/apps/city/events.hpp"
#include "net/city/gateway.hpp"

namespace tests {

using core::DispatchStep;
using core::Duration;
using net::Json;

struct Line final : net::ClientConnection {
  [[nodiscard]] bool trusted() const override { return false; }
  std::vector<Json> heard;
  bool up = true;
  void send(std::string line) override { heard.push_back(Json::parse(line)); }
  void close_when_sent() override { up = false; }
};
using LinePtr = std::shared_ptr<Line>;

// The group. Submitted events are decided when decide() is called.
struct Group final : net::GatewayNode {
  core::EventId turned_down;
  core::Dispatch city;
  std::deque<std::pair<core::EventId, core::Submission>> open;
  core::Member me = 0;
  std::uint64_t last = 0, settled = 0;
  bool full = false, taking_part = true;
  std::vector<core::Details> facts;

  [[nodiscard]] const core::Dispatch* dispatch() const override { return taking_part ? &city : nullptr; }
  [[nodiscard]] core::Member self() const override { return me; }
  core::EventId submit(const core::Submission& event) override {
    if (full) return {};
    open.emplace_back(core::EventId::of(me, ++last), event);
    return open.back().first;
  }
  [[nodiscard]] bool decided(core::EventId own) const override { return own.number <= settled; }
  [[nodiscard]] bool rejected(core::EventId own) const override { return own == turned_down; }
  [[nodiscard]] Duration give_back() const override { return Duration::s(10); }
  [[nodiscard]] std::vector<net::Server> servers() const override {
    return {{0, "1", "127.0.0.1", 7001}, {1, "2", "127.0.0.1", 7002}};
  }
  [[nodiscard]] core::Member leader() const override { return 1; }
};

struct GatewayFixture {
  Group group;
  std::vector<std::string> complaints;
  net::Gateway gateway{group, [this](const std::string& words) { complaints.push_back(words); }};
  core::Instant now;
  std::uint64_t leaders_events = 0;

  LinePtr connect() { return std::make_shared<Line>(); }
  bool say(const LinePtr& line, const char* client, const char* type, const char* status,
           Json payload = Json::object()) {
    const Json said{{"client_id", client}, {"client_type", type}, {"status", status}, {"payload", payload}};
    const bool ours = gateway.on_line(now, said.dump(), line);
    gateway.on_timer(now);
    return ours;
  }
  // What the leader does: it moves the crash on to `dispatched`.
  void lead(const core::Submission& event) {
    apply({core::EventId::of(1, ++leaders_events), event.depends_on, event.type, event.payload, {}});
  }
  void apply(const core::Event& event) {
    const auto fact = group.city.apply(event);
    if (!fact) return;
    const core::Details more = core::details_of(*fact);
    core::Record record{.kind = core::Kind::dispatch, .node = group.me};
    record.more = &more;
    gateway.on_record(record);
  }
  void decide(std::size_t most = SIZE_MAX) {
    for (; most > 0 && !group.open.empty(); --most) {
      const auto [id, event] = group.open.front();
      group.open.pop_front();
      apply({id, event.depends_on, event.type, event.payload, {}});
      group.settled = id.number;
    }
    gateway.on_timer(now);
  }
  void pass(Duration span) {
    const core::Instant end = now + span;
    while (now < end) {
      now = std::min(end, std::max(gateway.on_timer(now), now + Duration::ms(1)));
      decide();
    }
    gateway.on_timer(now);
  }
  std::string dispatch_oldest() {
    const std::string id = group.city.by_age().begin()->second;
    const auto step = [&](DispatchStep to, const char* ambulance, const char* hospital) {
      lead(core::event_of(core::StepTaken{id, to, ambulance, hospital}, {group.city.crash(id)->cause}));
    };
    step(DispatchStep::ambulance_allocated, "amb1", "");
    step(DispatchStep::hospital_allocated, "amb1", "hos1");
    step(DispatchStep::dispatched, "amb1", "");
    gateway.on_timer(now);
    return id;
  }
};

inline std::vector<std::string> statuses(const LinePtr& line) {
  std::vector<std::string> words;
  for (const Json& message : line->heard) words.push_back(message["status"]);
  return words;
}

using Words = std::vector<std::string>;
inline const Json kPlace{{"latitude", 48.775}, {"longitude", 9.18}};

// A car, an ambulance and a hospital at this server, and a crash to which the ambulance is on its way.
struct CallFixture : GatewayFixture {
  LinePtr car = connect(), ambulance = connect(), hospital = connect();
  std::string crash;

  CallFixture() {
    say(ambulance, "amb1", "Ambulance", "register");
    say(ambulance, "amb1", "Ambulance", "available");
    say(hospital, "hos1", "Hospital", "register");
    say(hospital, "hos1", "Hospital", "occupancy_update", {{"current_occupancy", 2}});
    say(car, "car7", "Car", "register");
    say(car, "car7", "Car", "report_crash", kPlace);
    pass(Duration::s(1));
    crash = dispatch_oldest();
    pass(Duration::s(1));
  }
};

}  // namespace tests
