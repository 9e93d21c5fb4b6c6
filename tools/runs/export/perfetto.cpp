#include "tools/runs/export/perfetto.hpp"

#include <algorithm>
#include <utility>

#include "core/apps/city/facts.hpp"
#include "core/apps/city/names.hpp"
#include "tools/runs/trace/fault_text.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Member;
using core::Record;

constexpr std::uint32_t kHandlers = 1, kRoles = 2, kFirstLight = 10;  // threads of a node
constexpr Track kFaults{0, 0}, kLost{0, 1};
constexpr core::Duration kInstant{1};  // the length of a slice for an instant: arrows need a slice at both ends

std::uint32_t process_of(Member member) {
  return member + 1U;
}

Track handlers_of(Member member) {
  return {process_of(member), kHandlers};
}

std::string decimal(std::uint32_t milli) {
  return std::to_string(milli / 1000) + "." + std::to_string(1000 + milli % 1000).substr(1);
}

}  // namespace

PerfettoExport::PerfettoExport(const sim::Scenario& scenario, const Selection& selection, Output out)
    : scenario_(scenario), run_(scenario), record_text_(scenario), events_(std::move(out)) {
  events_.process(0, "network & faults");
  events_.thread(kFaults, "faults");
  events_.thread(kLost, "lost messages");
  for (const Member member : selection.members()) {
    events_.process(process_of(member), record_text_.name(member));
    events_.thread(handlers_of(member), "records");
    events_.thread({process_of(member), kRoles}, "role");
  }
}

void PerfettoExport::on(const Record& record) {
  if (record.at != now_) flush();
  now_ = record.at;
  run_.on(record);
  switch (record.kind) {
    case Kind::fault:
    case Kind::heal:
      return on_fault(record);
    case Kind::fate:
    case Kind::violation:
      return events_.everywhere(record.at, record_text_.predicate(record));
    case Kind::light:
      return on_light(record);
    case Kind::blocked:
    case Kind::drop:
      return events_.instant(kLost, record.at, record_text_.sentence(record));
    default:
      break;
  }
  actions_[record.node].push_back(record_text_.predicate(record));
  on_message(record);
  on_counter(record);
  on_state(record);
}

void PerfettoExport::on_message(const Record& record) {
  if (record.kind == Kind::send) sent_[record.number] = {record.node, record.at};
  if (record.kind != Kind::recv) return;
  const auto send = sent_.find(record.number);
  if (send == sent_.end()) return;  // sent before the exported part
  arrivals_.push_back({std::string(core::type_of_message(record)), send->second, record.node});
}

void PerfettoExport::on_counter(const Record& record) {
  const std::uint32_t process = process_of(record.node);
  switch (record.kind) {
    case Kind::suspect:
    case Kind::trust:
      return events_.counter(process, record.at, "phi of " + record_text_.name(record.peer), decimal(record.phi_milli));
    case Kind::deliver:
      return events_.counter(process, record.at, "delivered", std::to_string(record.seq));
    case Kind::submit:
    case Kind::hold:
    case Kind::release:
    case Kind::ack:
    case Kind::reject:
    case Kind::request:
    case Kind::answer:
    case Kind::log:
      return events_.instant(handlers_of(record.node), record.at, record_text_.predicate(record));
    default:
      return;
  }
}

void PerfettoExport::on_state(const Record& record) {
  const Track role{process_of(record.node), kRoles};
  switch (record.kind) {
    case Kind::role:
      return set_state(role, std::string(core::name_of(record.role)) + ", epoch " + std::to_string(record.epoch), now_);
    case Kind::crash:
      set_state(role, "", now_);
      return set_outage(record.node, record.left ? "has left" : "down", now_);
    case Kind::pause:
      return set_outage(record.node, "paused", now_);
    case Kind::start:
    case Kind::restart:
    case Kind::resume:
      return set_outage(record.node, "", now_);
    default:
      return;
  }
}

// The state before becomes a slice, unless it took no time.
void PerfettoExport::set_state(Track track, const std::string& name, core::Instant at) {
  State& state = states_[{track.process, track.thread}];
  if (!state.name.empty() && at > state.since) events_.slice(track, state.since, at - state.since, state.name);
  state = {name, at};
}

void PerfettoExport::set_outage(Member node, const std::string& name, core::Instant at) {
  State& outage = outages_[node];
  if (!outage.name.empty()) events_.span(process_of(node), outage.since, at, outage.name);
  outage = {name, at};
}

void PerfettoExport::on_light(const Record& record) {
  const core::LightsPlan& plan = scenario_.group.apps.of<core::CityPlan>().lights;
  const auto light = core::fact_in<core::LightFact>(*record.more);
  const Track track{process_of(record.node),
                    kFirstLight + light.lamp.intersection * plan.approaches + light.lamp.approach};
  if (!states_.contains({track.process, track.thread}))
    events_.thread(track, "light " + std::to_string(light.lamp.intersection + 1) + " " +
                              core::name_of_approach(plan, light.lamp.approach));
  set_state(track, std::string(core::name_of(light.colour)), record.at);
}

// A fault that has lasted is written when it has ended.
void PerfettoExport::on_fault(const Record& record) {
  std::erase_if(faults_, [&](const OpenFault& fault) {
    if (fault.span->is_in_force() || fault.span->ended_by == sim::FaultSpan::End::at_once) return false;
    events_.span(0, fault.span->from, fault.span->to, fault.text);
    return true;
  });
  if (record.kind == Kind::fault) faults_.push_back({&run_.faults.all().back(), record_text_.predicate(record)});
}

// Slices first: Perfetto drops an arrow that has no slice at both ends.
void PerfettoExport::flush() {
  for (const auto& [node, texts] : actions_) events_.slice(handlers_of(node), now_, kInstant, texts.front(), texts);
  for (const Arrival& arrival : arrivals_)
    events_.arrow(arrival.type, handlers_of(arrival.sent.from), arrival.sent.at, handlers_of(arrival.to), now_);
  actions_.clear();
  arrivals_.clear();
}

void PerfettoExport::end(core::Instant at) {
  flush();
  for (const auto& [track, state] : states_) set_state({track.first, track.second}, "", at);
  for (const auto& [node, outage] : outages_) set_outage(node, "", at);
  for (const OpenFault& fault : faults_) {
    const sim::FaultSpan& span = *fault.span;
    if (span.ended_by == sim::FaultSpan::End::node || span.type->has(sim::effect::kLasting))
      events_.span(0, span.from, std::min(span.to, at), fault.text);
    else
      events_.instant(kFaults, span.from, fault.text);
  }
  events_.end();
}

}  // namespace tools
