#include "sim/run/world/simulated_desks.hpp"

#include <algorithm>
#include <iterator>

namespace sim {

SimulatedDesks::SimulatedDesks(const Scenario& scenario, const Timeline& timeline,
                               const std::vector<SimulatedHost>& hosts, StepRunner& steps)
    : scenario_{scenario}, timeline_{timeline}, hosts_{hosts}, steps_{steps}, places_(hosts.size()) {}

// A machine that has lost its power can break its connections only when that is back.
void SimulatedDesks::on_start(Member member) {
  Place& place = places_[member];
  if (std::exchange(place.is_without_power, false)) reset_connections(member);
  const auto own = scenario_.own_settings.find(member);
  const core::Config& config = own == scenario_.own_settings.end() ? scenario_.group : own->second;
  place.desk.emplace(*hosts_[member].node->built_in(), member, config.timing, static_cast<Desk::Port&>(*this));
}

void SimulatedDesks::on_stop(Member member, bool power_off) {
  Place& place = places_[member];
  place.desk.reset();
  place.unread.clear();
  place.is_without_power = power_off;
  if (!power_off) reset_connections(member);
}

void SimulatedDesks::reset_connections(Member member) {
  std::erase_if(lines_, [&](const auto& line) { return line.first == member; });
  told_.push_back({.kind = MemberLine::Kind::reset, .member = member});
}

void SimulatedDesks::on_resume(Member member) {
  Lines unread = std::exchange(places_[member].unread, {});
  lines_.insert(lines_.begin(), std::make_move_iterator(unread.begin()), std::make_move_iterator(unread.end()));
}

void SimulatedDesks::on(const core::Record& record) {
  using core::Kind;
  const bool matters = record.kind == Kind::deliver || record.kind == Kind::ack || record.kind == Kind::reject ||
                       record.kind == Kind::snapshot || record.kind == Kind::leader;
  if (!matters || !places_[record.node].desk) return;
  places_[record.node].desk->on_record(record.at, record);
  if (record.kind == Kind::snapshot) with_snapshot_.push_back(record.node);
}

bool SimulatedDesks::serve_next() {
  for (const Member member : with_snapshot_)
    if (places_[member].desk) places_[member].desk->acknowledge_covered();
  with_snapshot_.clear();
  if (lines_.empty()) return false;
  auto& [member, line] = lines_.front();
  const ProcessState state = hosts_[member].status.state;
  if (state == ProcessState::up)
    places_[member].desk->on_line(timeline_.now(), std::move(line));
  else if (state == ProcessState::paused)
    places_[member].unread.emplace_back(member, std::move(line));
  lines_.pop_front();
  return true;
}

}  // namespace sim
