#include "net/status/event_stream.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "core/group/names.hpp"
#include "net/status/city_json.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

using net::Json;

namespace {

using core::Kind;
using core::Record;

Json name(const core::Config& config, core::Member member) {
  return member == core::kNobody ? Json() : Json(config.members[member].name);
}

Json dispatch_fields(const core::DispatchFact& fact) {
  return {{"crash", fact.crash},
          {"step", core::name_of(fact.step)},
          {"ambulance", or_null(fact.ambulance)},
          {"hospital", or_null(fact.hospital)},
          {"beds_free", fact.beds_free}};
}

// The fields that the record has in traces; null if records of this kind are not sent one by one.
Json fields_of(const core::Config& config, const Record& record) {
  switch (record.kind) {
    case Kind::start:
    case Kind::restart:
      return {{"incarnation", record.number}, {"applied", record.seq}};
    case Kind::role:
      return {{"role", core::name_of(record.role)}, {"epoch", record.epoch}};
    case Kind::leader:
      return {{"leader", name(config, record.peer)}, {"epoch", record.epoch}};
    case Kind::suspect:
    case Kind::trust:
      return {{"peer", name(config, record.peer)}, {"phi_milli", record.phi_milli}};
    case Kind::snapshot:
      return {{"seq", record.seq}, {"epoch", record.epoch}};
    case Kind::reject:
      return {{"event", core::name_of(config, record.id)}, {"reason", record.more->text}};
    case Kind::lie:
    case Kind::refused:
      return {{"peer", name(config, record.peer)}, {"reason", record.more->text}};
    case Kind::dispatch:
      return dispatch_fields(core::fact_in<core::DispatchFact>(*record.more));
    case Kind::crash:
      return {{"left", record.left}};
    default:
      return nullptr;
  }
}

Json head_of(const core::Config& config, const Record& record) {
  return {{"kind", core::name_of(record.kind)}, {"at", record.at.ns}, {"node", name(config, record.node)}};
}

// The fields name places. A member that has another name than its place gets it in a second field, as in the status.
void add_names(const core::Config& named, const Record& record, Json& line) {
  for (const auto& [field, member] : {std::pair{"node", record.node}, {"peer", record.peer}, {"leader", record.peer}})
    if (line.contains(field) && line[field] != name(named, member))
      line[std::string{field} + "_name"] = name(named, member);
}

}  // namespace

void EventStream::on(const core::Config& config, const core::Config& named, const Record& record, bool is_replay) {
  if (record.kind == Kind::dispatch && is_replay) return;
  if (record.kind == Kind::deliver) {
    if (is_replay != replays_) add_deliveries(config, named);
    replays_ = is_replay;
    ++deliveries_;
    delivered_ = record;
    type_ = record.event->type;
    return;
  }
  const Json fields = fields_of(config, record);
  if (fields.is_null()) return;
  const bool frequent = record.kind == Kind::dispatch || record.kind == Kind::lie;
  if (frequent && new_frequent_++ >= kMostAtOnce) {
    ++left_out_;
    return;
  }
  Json line = head_of(config, record);
  line.update(fields);
  add_names(named, record, line);
  keep(line, frequent);
}

void EventStream::keep(const Json& record, bool frequent) {
  const std::string number = std::to_string(++number_);
  kept_.push_back(
      {number_, frequent, "id: " + boot_ + '-' + number + "\nevent: record\ndata: " + record.dump_lossy() + "\n\n"});
  if (kept_.size() > kKept) drop_oldest();
}

// Frequent records must not displace the rare ones, such as elections.
void EventStream::drop_oldest() {
  const auto frequent = static_cast<std::size_t>(std::ranges::count_if(kept_, &Kept::frequent));
  kept_.erase(frequent > kKept / 2 ? std::ranges::find_if(kept_, &Kept::frequent) : kept_.begin());
}

void EventStream::add_deliveries(const core::Config& config, const core::Config& named) {
  if (deliveries_ == 0) return;
  Json line = head_of(config, delivered_);
  line.update(Json{{"seq", delivered_.seq},
                   {"epoch", delivered_.epoch},
                   {"event", core::name_of(config, delivered_.id)},
                   {"type", type_},
                   {"count", std::exchange(deliveries_, 0)}});
  if (replays_) line["replay"] = true;
  add_names(named, delivered_, line);
  keep(line, true);
}

std::string EventStream::flush(const core::Config& config, const core::Config& named, core::Instant now) {
  if (deliveries_ > 0 && now - deliveries_sent_ >= kDeliveryInterval) {
    deliveries_sent_ = now;
    add_deliveries(config, named);
  }
  if (left_out_ > 0) keep({{"kind", "left_out"}, {"at", now.ns}, {"count", left_out_}}, true);
  new_frequent_ = left_out_ = 0;
  std::string all;
  for (const Kept& one : kept_)
    if (one.number > sent_) all += one.text;
  sent_ = number_;
  return all;
}

std::string EventStream::after(std::string_view id) const {
  std::uint64_t number = 0;
  const std::string prefix = boot_ + '-';
  if (id.starts_with(prefix)) std::from_chars(id.data() + prefix.size(), id.data() + id.size(), number);
  std::string all;
  for (const Kept& one : kept_)
    if (one.number > number && one.number <= sent_) all += one.text;
  return all;
}

}  // namespace tools
