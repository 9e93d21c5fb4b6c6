#include "sim/scenario/json/key_writer.hpp"

#include "sim/scenario/format_nodes.hpp"
#include "sim/scenario/format_test.hpp"

namespace tools {

bool KeyWriter::is_written(const sim::format::About& about, bool is_default) const {
  using enum sim::format::Written;
  if (about.written == never) return false;
  return !is_default || about.needed || about.written == always || (with_defaults && about.written == as_usual);
}

void KeyWriter::put(Json& map, const char* key, Json value) {
  if (!value.is_null()) map[key] = std::move(value);
}

Json KeyWriter::json(const sim::PlannedEvent& value, sim::format::AskedNode) const {
  return value.role ? word_of(*value.role, sim::format::kAskedRoles) : json(value.from, sim::format::OneNode{});
}

Json KeyWriter::json(const sim::Expect::FinalLeader& value, sim::format::Leader) const {
  const bool named = value.who == sim::Expect::FinalLeader::Who::member;
  return named ? json(value.member, sim::format::OneNode{}) : word_of(value.who, sim::format::kLeaderWords);
}

Json KeyWriter::json(const std::vector<sim::Expect::LeaderAt>& value, sim::format::LeaderTimes) const {
  Json map;
  for (const auto& [at, leader] : value) map[sim::show(at)] = json(leader, sim::format::Leader{});
  return map;
}

Json KeyWriter::json(const std::vector<sim::RateChange>& value, sim::format::RateTimes) const {
  Json map;
  for (const auto& [at, interval] : value)
    if (at <= scenario.duration) map[sim::show(at)] = sim::show_rate(interval);
  return map;
}

Json KeyWriter::json(const sim::Expect::Counts& value, sim::format::Counts) const {
  Json map;
  for (const sim::Expect::Count& one : value) map[one.name()] = one.count;
  return map;
}

Json KeyWriter::json(const sim::Expect::MessageCounts& value, sim::format::MessageCounts) const {
  Json map;
  for (const auto& [type, count] : value) map[type] = count;
  return map;
}

Json KeyWriter::json(const std::vector<std::uint32_t>& value, sim::format::Events) const {
  Json list;
  for (const std::uint32_t event : value) list.push_back(scenario.events.at(event).name);
  return list;
}

}  // namespace tools
