#include "tools/runs/report/program_stats.hpp"

#include <cstdio>
#include "tools/base/inert_text.hpp"

namespace tools {
namespace {

double in_ms(core::Duration time) {
  return static_cast<double>(time.ns) / 1e6;
}

std::string one_decimal(double value) {
  char text[32];
  std::snprintf(text, sizeof text, "%.1f", value);
  return text;
}

// As Maelstrom counts them: all that involve no client.
std::uint64_t message_count(const sim::Outcome& outcome) {
  return outcome.sent.messages() + outcome.programs.service_messages;
}

double messages_per_operation(const sim::Outcome& outcome) {
  std::size_t operations = 0;
  for (const sim::OperationStats::Count& count : outcome.programs.operations.counts)
    operations += count.ok + count.failed + count.unknown;
  return operations == 0 ? 0 : static_cast<double>(message_count(outcome)) / static_cast<double>(operations);
}

Json percentiles_json(const sim::LatencyStats& latency) {
  if (latency.count == 0) return nullptr;
  return {{"median", in_ms(latency.median)},
          {"p95", in_ms(latency.p95)},
          {"p99", in_ms(latency.p99)},
          {"max", in_ms(latency.max)}};
}

std::string latency_text(const char* what, const sim::LatencyStats& latency) {
  if (latency.count == 0) return "";
  return std::string{"  "} + what + ": median " + one_decimal(in_ms(latency.median)) + " ms, 95% " +
         one_decimal(in_ms(latency.p95)) + " ms, max " + one_decimal(in_ms(latency.max)) + " ms\n";
}

}  // namespace

std::string program_stats_text(const sim::Outcome& outcome) {
  const sim::OperationStats& operations = outcome.programs.operations;
  std::string text;
  for (const sim::OperationStats::Count& count : operations.counts) {
    text += "  " + count.type + ": " + std::to_string(count.ok) + " ok";
    if (count.failed > 0) text += ", " + std::to_string(count.failed) + " failed";
    if (count.unclear > 0) text += ", " + std::to_string(count.unclear) + " with an indefinite error";
    if (count.unknown > count.unclear)
      text += ", " + std::to_string(count.unknown - count.unclear) + " without an answer";
    text += "\n";
  }
  text += latency_text("answers", operations.answers);
  text += latency_text("visible everywhere", operations.visibility);
  if (const std::uint64_t messages = message_count(outcome); messages > 0)
    text +=
        "  messages between nodes and services: " + std::to_string(messages) +
        (operations.counts.empty() ? "" : ", " + one_decimal(messages_per_operation(outcome)) + " for each operation") +
        "\n";
  return text;
}

std::string program_warnings_text(const sim::Outcome& outcome, const Style& style) {
  std::string text;
  for (const std::string& warning : outcome.programs.warnings)
    text += "  " + style.yellow("! warning: " + inert_text(warning)) + "\n";
  return text;
}

Json program_stats_json(const sim::Outcome& outcome) {
  Json operations = Json::object();
  for (const sim::OperationStats::Count& count : outcome.programs.operations.counts)
    operations[count.type] = {{"ok", count.ok}, {"failed", count.failed}, {"unknown", count.unknown}};
  return {{"operations", std::move(operations)},
          {"messages", message_count(outcome)},
          {"messages_per_operation", messages_per_operation(outcome)},
          {"answer_ms", percentiles_json(outcome.programs.operations.answers)},
          {"visible_ms", percentiles_json(outcome.programs.operations.visibility)}};
}

}  // namespace tools
