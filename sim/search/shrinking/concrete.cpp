#include "sim/search/shrinking/concrete.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>

#include "sim/hardware/network/link_models.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/run/world/decision_log.hpp"
#include "sim/run/world/replay.hpp"
#include "sim/scenario/faults.hpp"

namespace sim {
namespace {

using core::Instant;

Duration since_start(Instant at) {
  return at - Instant{};
}

std::vector<PlannedEvent> named_events(std::vector<PlannedEvent> events) {
  for (std::size_t i = 0; i < events.size(); ++i) events[i].name = "e" + std::to_string(i + 1);
  return events;
}

// The expected events, among those that were submitted. One that never was stays in the workload as it is.
std::vector<std::uint32_t> as_submitted(const std::vector<std::uint32_t>& expected, const Scenario& scenario,
                                        DecisionLog& decisions) {
  std::vector<PlannedEvent>& events = decisions.events;
  std::vector<std::uint32_t> order;
  for (const std::uint32_t event : expected) {
    const auto found = decisions.planned.find(event);
    order.push_back(found != decisions.planned.end() ? found->second : static_cast<std::uint32_t>(events.size()));
    if (found != decisions.planned.end()) continue;
    events.push_back(scenario.events[event]);
    events.back().after.clear();
  }
  return order;
}

// The items that name an event follow it to its new name. If it was never submitted, they have struck nothing.
void rename_events_in(std::vector<MessageFate>& items, const Scenario& before, const DecisionLog& decisions,
                      const std::vector<PlannedEvent>& events) {
  std::map<std::string, std::string> names{{"", ""}};
  for (const auto& [event, place] : decisions.planned) names[before.events[event].name] = events[place].name;
  std::erase_if(items, [&](const MessageFate& item) { return !names.contains(item.event); });
  for (MessageFate& item : items) item.event = names[item.event];
}

// Not for clients: what they submit follows from what they are told, which single events cannot say.
void name_each_event(Scenario& out, const Scenario& scenario, DecisionLog& decisions) {
  out.workload.clear();
  out.expect.order = as_submitted(scenario.expect.order, scenario, decisions);
  out.expect.delivered = as_submitted(scenario.expect.delivered, scenario, decisions);
  out.events = named_events(std::move(decisions.events));
  rename_events_in(out.messages, scenario, decisions, out.events);
}

// Turns the injections of a run into faults that are each injected once.
class FaultsAsInjected {
 public:
  // `keep_links`: keep link faults too.
  FaultsAsInjected(const Scenario& scenario, const DecisionLog& decisions, bool keep_links)
      : scenario_{scenario}, decisions_{decisions} {
    for (const DecisionLog::Injection& injection : decisions.injections) {
      const bool keep = keep_links || !has_effect(scenario.faults[injection.fault].action, effect::kDegradeLinks);
      parts_.push_back(keep ? injection.named.size() : 0);
    }
  }

  [[nodiscard]] std::vector<Fault> faults() const {
    std::vector<Fault> faults;
    for (std::size_t i = 0; i < parts_.size(); ++i) {
      const DecisionLog::Injection& injection = decisions_.injections[i];
      for (std::size_t part = 0; part < parts_[i]; ++part)
        faults.push_back({.trigger = trigger_of(i),
                          .action = injection.named[part],
                          .lasts = scenario_.faults[injection.fault].lasts});
    }
    return faults;
  }

 private:
  // A `when` fault may be injected in the middle of a step, which no time can express, so it stays one. But the numbers
  // of `fault` and `heal` records have changed. If the record that it waits for is gone, the fault gets a time.
  [[nodiscard]] Trigger trigger_of(std::size_t which) const {
    const DecisionLog::Injection& injection = decisions_.injections[which];
    const auto* when = std::get_if<When>(&scenario_.faults[injection.fault].trigger);
    if (when == nullptr || is_later_turn(which)) return At{since_start(injection.at)};
    When counted = *when;
    if (when->kind == core::Kind::fault || when->kind == core::Kind::heal) counted.nth = recount(*when);
    if (counted.nth == 0) return At{since_start(injection.at)};
    return counted;
  }

  // A rolling restart is injected once for each node.
  [[nodiscard]] bool is_later_turn(std::size_t which) const {
    const auto begin = decisions_.injections.begin(), end = begin + static_cast<std::ptrdiff_t>(which);
    return std::any_of(begin, end, [&](const auto& earlier) { return earlier.fault == end->fault; });
  }

  // The new number of the `fault` or `heal` record that the fault waits for (the last one if it became several); 0: it
  // is gone.
  [[nodiscard]] std::uint64_t recount(const When& when) const {
    const auto parts_at = [&](std::size_t i) {
      return when.kind == core::Kind::fault ? parts_[i] : parts_[decisions_.heals[i]];
    };
    if (parts_at(when.nth - 1) == 0) return 0;
    std::uint64_t records = 0;
    for (std::size_t i = 0; i < when.nth; ++i) records += parts_at(i);
    return records;
  }

  const Scenario& scenario_;
  const DecisionLog& decisions_;
  std::vector<std::size_t> parts_;  // by injection: the number of faults that it becomes
};

// Prescribes the fate of each message with which the plain network would do something else.
class FateWriter {
 public:
  // `end`: of the run. Messages that would arrive later are dropped.
  explicit FateWriter(Instant end) : end_{end} { models_.number_of(plain_network()); }

  void add(const DecisionLog::Transmission& transmission) {
    const MessageFate fate = next(transmission);
    if (transmission.fate.kind == Fate::Kind::closed) return;
    const Instant usual = usual_arrival(transmission);
    const bool late = std::min(transmission.fate.at, transmission.fate.copy) > end_;
    if (late && usual > end_) return;
    if (late || transmission.fate.kind == Fate::Kind::lost) return prescribe(fate, MessageFate::What::drop, Instant{});
    if (transmission.fate.at != usual)
      prescribe(fate, MessageFate::What::arrive, transmission.fate.at);
    else
      links_[transmission.link].last_arrival = usual;
    if (transmission.fate.copy <= end_) prescribe(fate, MessageFate::What::copy, transmission.fate.copy);
  }

  std::vector<MessageFate> take() { return std::move(fates_); }

 private:
  struct Link {
    Instant busy_until, last_arrival;
    std::array<std::uint64_t, core::kMessageTypes + 1>
        sent{};  // by type; the last one: notices that the sender has died
  };

  // Identifies the message by link, type and number.
  MessageFate next(const DecisionLog::Transmission& transmission) {
    const std::size_t place = transmission.type ? static_cast<std::size_t>(*transmission.type) : core::kMessageTypes;
    return {
        .link = transmission.link, .type = transmission.type, .nth = ++links_[transmission.link].sent[place], .at = {}};
  }

  // When the plain network would deliver it; see Network::send().
  Instant usual_arrival(const DecisionLog::Transmission& transmission) {
    Link& link = links_[transmission.link];
    Instant out = transmission.sent;
    if (transmission.type)
      out = link.busy_until = std::max(out, link.busy_until) + models_[0].transmission(transmission.bytes);
    return std::max(link.last_arrival, out + models_[0].latency->at(0));
  }

  void prescribe(MessageFate fate, MessageFate::What what, Instant at) {
    fate.what = what;
    fate.at = since_start(at);
    fates_.push_back(fate);
  }

  Instant end_;
  LinkModels models_;
  std::map<core::Link, Link> links_;
  std::vector<MessageFate> fates_;
};

void plan_messages(Scenario& scenario, const std::vector<DecisionLog::Transmission>& transmissions) {
  FateWriter fates{Instant{} + scenario.duration};
  for (const DecisionLog::Transmission& transmission : transmissions) fates.add(transmission);
  scenario.messages = fates.take();
  scenario.network = plain_network();
  scenario.links.clear();
}

}  // namespace

Scenario concrete(const Scenario& scenario, std::uint64_t seed, Concrete how) {
  DecisionLog decisions;
  replay(scenario, seed, {}, &decisions);
  Scenario out = scenario;
  out.file.clear();
  out.seed = seed;
  out.faults = FaultsAsInjected(scenario, decisions, how == Concrete::faults).faults();
  if (!has_load_clients(scenario)) name_each_event(out, scenario, decisions);
  out.membership = std::move(decisions.membership);
  if (how == Concrete::messages) plan_messages(out, decisions.transmissions);
  return out;
}

}  // namespace sim
