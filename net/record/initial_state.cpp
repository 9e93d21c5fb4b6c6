#include "net/record/initial_state.hpp"

#include <utility>
#include <vector>

#include <algorithm>
#include "core/apps/city/default_patience.hpp"
#include "core/apps/key_value/key_value_plan.hpp"
#include "core/base/codec.hpp"
#include "core/message/validate.hpp"
#include "net/store/old_event.hpp"
#include "net/store/old_snapshot.hpp"

namespace net {
namespace {

constexpr char kWithStoreOnDemand = 'K';  // the last byte, if the node has that application

void visit_all(auto&& visit, auto&... fields) {
  (visit(fields), ...);
}

// Each list of fields is used by the writer and by the reader.
void timing(auto& t, auto&& visit) {
  visit_all(visit, t.heartbeat_interval.ns, t.detector, t.phi_threshold_milli, t.phi_window, t.phi_min_stddev.ns,
            t.phi_acceptable_pause.ns, t.fixed_timeout.ns, t.answer_timeout.ns, t.election_timeout.ns, t.retransmit.ns,
            t.hold_timeout.ns, t.clock_drift_max_ppm);
}

void member(auto& m, auto&& visit) {
  visit_all(visit, m.name, m.id.high, m.id.low, m.rank, m.founder);
}

void config_fields(auto& config, auto&& visit, RecordingVersion version = RecordingVersion::current) {
  visit_all(visit, config.quorum, config.takeover, config.storage, config.snapshot_every);
  timing(config.timing, visit);
  auto& city = config.apps.template of<core::CityPlan>();
  visit(city);
  if (version != RecordingVersion::b5195b8f) visit(config.apps.template of<core::KeyValuePlan>().on);
  if (version >= RecordingVersion::r54085717) visit(city.dispatch.grace.ns);
  if (version > RecordingVersion::d8e60bbd) visit(config.remembered_clients);
}

void node_fields(auto& initial_state, auto&& visit) {
  visit_all(visit, initial_state.group, initial_state.self, initial_state.incarnation, initial_state.first_number,
            initial_state.form, initial_state.origin);
}

void scalars(auto& durable, auto&& visit) {
  visit_all(visit, durable.promised, durable.vote, durable.log, durable.last_number, durable.takeover_backoff.ns,
            durable.crashes, durable.recovering);
}

void put(core::Writer& out, const core::PersistentState& durable) {
  scalars(durable, [&](const auto& field) { out.put(field); });
  out.put(durable.pending);
  out.put(durable.snapshot == nullptr ? std::string{} : durable.snapshot->bytes.substr());
}

// False: the snapshot cannot be decoded.
bool get(core::Reader& in, core::PersistentState& durable, std::size_t members, bool old) {
  const auto one = [&](const char*, auto& field) { old ? get_old(in, field) : in.get(field); };
  scalars(durable, [&]<class Field>(Field& field) {
    if constexpr (std::is_same_v<Field, core::Log>)
      core::Log::fields(field, one);
    else
      in.get(field);
  });
  std::vector<core::EventRef> pending;
  std::string bytes;
  one("pending", pending), in.get(bytes);
  durable.pending.assign(pending.begin(), pending.end());
  if (bytes.empty()) return true;
  if (old) bytes = convert_old_snapshot(bytes, members).value_or("");
  std::optional<core::Snapshot> snapshot = core::decode_snapshot(bytes, members);
  if (snapshot) durable.snapshot = core::keep(std::move(*snapshot));
  return snapshot.has_value();
}

bool all_within(core::Duration least, std::initializer_list<core::Duration> times) {
  return std::min(times) >= least && std::max(times) <= core::Duration::s(86'400);
}

// What no file of settings allows would divide by zero, overflow, or take all memory.
bool in_range(const core::Timing& t, const core::CityPlan& city) {
  const core::LightsPlan& lights = city.lights;
  return all_within(core::Duration::us(1),
                    {t.heartbeat_interval, t.answer_timeout, t.election_timeout, t.retransmit, t.hold_timeout}) &&
         all_within({}, {t.phi_min_stddev, t.phi_acceptable_pause, t.fixed_timeout, lights.green, lights.yellow,
                         lights.all_red, lights.min_green, city.dispatch.give_back, city.dispatch.grace}) &&
         t.phi_window >= 2 && t.phi_window <= 10'000 && t.clock_drift_max_ppm < 1'000'000 &&
         lights.intersections <= 100 && lights.approaches <= 16 && lights.block <= 180'000'000;
}

// The parts of a state fit each other, as a node relies on.
bool fits(const core::PersistentState& state, std::size_t members) {
  const core::Log& log = state.log;
  if (log.base().seq > state.applied() || state.applied() > log.size() || log.size() >= core::kCounterLimit)
    return false;
  const std::span<const core::Entry> all = log.up_to(log.size());
  const core::Entries entries{UINT64_MAX, log.base(), {all.begin(), all.end()}};
  const core::Submit pending{0, {state.pending.begin(), state.pending.end()}};
  return core::validate({0, entries}, members) && core::validate({0, pending}, members) &&
         (state.vote < members || state.vote == core::kNobody) && all_within({}, {state.takeover_backoff / 2});
}

bool valid(const InitialState& initial_state) {
  const core::Config& config = initial_state.config;
  return initial_state.self < config.size() &&
         (initial_state.form == Form::binary || initial_state.form == Form::json) &&
         config.quorum <= core::Quorum::none && config.takeover <= core::Takeover::never &&
         config.storage <= core::Storage::memory && config.timing.detector <= core::DetectorKind::fixed &&
         config.apps.of<core::CityPlan>().valid(config.size()) &&
         in_range(config.timing, config.apps.of<core::CityPlan>()) && fits(initial_state.durable, config.size());
}

}  // namespace

std::string encode(const InitialState& initial_state) {
  core::Writer out;
  const auto one = [&](const auto& field) { out.put(field); };
  node_fields(initial_state, one);
  out.put(initial_state.rng.state());
  out.put(initial_state.placement);
  config_fields(initial_state.config, one);
  out.put(initial_state.config.digest);
  out.put(initial_state.config.members.size());
  for (const core::MemberInfo& info : initial_state.config.members) member(info, one);
  put(out, initial_state.durable);
  out.put(initial_state.durable.delivered);
  if (initial_state.config.apps.of<core::KeyValuePlan>().on_demand) out.put(kWithStoreOnDemand);
  return out.take();
}

std::optional<InitialState> decode_initial_state(std::string_view bytes, RecordingVersion version) {
  core::Reader in(bytes);
  InitialState initial_state;
  std::uint64_t state = 0, members = 0;
  const auto one = [&](auto& field) { in.get(field); };
  node_fields(initial_state, one);
  in.get(state);
  if (version > RecordingVersion::d8e60bbd) in.get(initial_state.placement);
  if (initial_state.placement > core::PlacementPolicy::standby) return std::nullopt;
  config_fields(initial_state.config, one, version);
  in.get(initial_state.config.digest);
  in.get(members);
  if (members > bytes.size() || members > core::kNobody) return std::nullopt;
  initial_state.config.members.resize(members);
  for (core::MemberInfo& info : initial_state.config.members) member(info, one);
  initial_state.rng = core::Rng{state};
  if (!get(in, initial_state.durable, members, version == RecordingVersion::b5195b8f)) return std::nullopt;
  if (version > RecordingVersion::r09a3878d) in.get(initial_state.durable.delivered);
  const bool on_demand = in.left() == std::string_view{&kWithStoreOnDemand, 1};
  initial_state.config.apps.of<core::KeyValuePlan>().on_demand = on_demand;
  if (!(on_demand || in.done()) || !valid(initial_state)) return std::nullopt;
  if (initial_state.config.remembered_clients == 0) return std::nullopt;
  if (version >= RecordingVersion::r5d8b98a2) core::set_synonym(initial_state.config);
  return initial_state;
}

}  // namespace net
