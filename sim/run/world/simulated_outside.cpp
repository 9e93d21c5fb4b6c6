#include "sim/run/world/simulated_outside.hpp"

#include <algorithm>
#include <utility>

namespace sim {

void SimulatedOutside::on_start(core::Member node) {
  outside_.on_start(timeline_.now(), node, output_);
  carry_out();
}

void SimulatedOutside::apply(core::Member node, const core::DeviceCommand& command) {
  outside_.on_line(timeline_.now(), node, command.bytes, output_);
  carry_out();
}

void SimulatedOutside::on_timer(const Due& due) {
  if (due.at != timer_) return;  // an earlier one has replaced it
  timer_ = core::Instant::never();
  outside_.on_timers(timeline_.now(), output_);
  carry_out();
}

std::string SimulatedOutside::take_report(const Due& due) {
  free_slots_.push_back(due.arg);
  return std::exchange(under_way_[due.arg], {});
}

void SimulatedOutside::ask(const Questions& questions) {
  outside_.ask(timeline_.now(), questions, output_);
  carry_out();
}

void SimulatedOutside::begin_overtime(const Aftermath& aftermath) {
  outside_.begin_overtime(timeline_.now(), aftermath);
  report(outside_.take_problems());
}

bool SimulatedOutside::has_questions() {
  const bool has_any = outside_.has_questions(timeline_.now());
  report(outside_.take_problems());
  return has_any;
}

void SimulatedOutside::report(const std::vector<Outside::Problem>& problems) {
  for (const Outside::Problem& problem : problems) {
    const core::Details details{
        .text = problem.rule, .detail = problem.detail, .happened = problem.at, .requests = problem.requests};
    core::Record record;
    record.kind = core::Kind::violation;
    record.node = problem.node;
    record.more = &details;
    records_.on(record);
  }
}

void SimulatedOutside::carry_out() {
  for (Outside::Fact& fact : output_.facts) {
    fact.record.more = &fact.more;
    fact.record.event = fact.event.get();
    records_.on(fact.record);
  }
  for (Outside::Line& line : output_.lines) send(line);
  output_.facts.clear();
  output_.lines.clear();
  const core::Instant next = std::max(outside_.next_timer(), timeline_.now());
  if (next == core::Instant::never() || next >= timer_) return;
  timer_ = next;
  timeline_.push({next, Due::Kind::device_timer, 0});
}

void SimulatedOutside::send(Outside::Line& line) {
  if (free_slots_.empty()) {
    free_slots_.push_back(static_cast<std::uint32_t>(under_way_.size()));
    under_way_.emplace_back();
  }
  const std::uint32_t slot = free_slots_.back();
  free_slots_.pop_back();
  under_way_[slot] = std::move(line.text);
  timeline_.push({timeline_.now() + line.delay, Due::Kind::device_report, line.to, 0, slot});
}

}  // namespace sim
