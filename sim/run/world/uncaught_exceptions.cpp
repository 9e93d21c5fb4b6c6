#include "sim/run/world/uncaught_exceptions.hpp"

#include <algorithm>

#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/monitor_rules.hpp"

namespace sim {
namespace {

bool is_fact_for_monitor(std::string_view line) {
  return line.starts_with(kReports) && line.ends_with('}');
}

}  // namespace

void UncaughtExceptions::on(const core::Record& record) {
  constexpr std::size_t kMost = 5;
  if (record.kind == core::Kind::crash) readers_.erase(record.node);
  if (record.kind != core::Kind::log || is_fact_for_monitor(record.more->text)) return;
  const auto found = readers_[record.node].on_line(record.more->text);
  if (!found) return note_place(record);
  const auto known =
      std::ranges::find(printed_, found->signature(), [](const Printed& one) { return one.first.signature(); });
  if (known != printed_.end())
    ++known->count;
  else if (printed_.size() < kMost)
    printed_.push_back({*found, record.node, record.at});
}

void UncaughtExceptions::note_place(const core::Record& line) {
  if (printed_.empty()) return;
  Printed& last = printed_.back();
  const bool lacks_place = last.first.place.empty() && last.later_place.empty();
  if (lacks_place && last.node == line.node && line.at < last.at + core::Duration::ms(100))
    last.later_place = tools::own_java_place(line.more->text);
}

void UncaughtExceptions::add_warnings(const core::Config& group, Outcome& outcome) const {
  std::string told;
  for (const std::string& warning : outcome.programs.warnings) told += warning;
  for (const Violation& violation : outcome.judgement.violations) told += violation.detail;
  for (const auto& [first, node, at, count, later_place] : printed_) {
    if (told.find(first.message) != std::string::npos) continue;
    const std::string topic = first.is_logged ? "logged exception; " : "uncaught exception; ";
    outcome.programs.warnings.push_back(topic + Names{group}.of(node) + " printed at " + in_seconds(at) + ": " +
                                        first.text() + (later_place.empty() ? "" : " (" + later_place + ")") +
                                        (count > 1 ? "; " + std::to_string(count) + " times in all" : "") +
                                        "; `observe: {never: '{exception}'}` forbids that");
  }
}

}  // namespace sim
