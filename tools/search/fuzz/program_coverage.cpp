#include "tools/search/fuzz/program_coverage.hpp"

#include <algorithm>

#include "core/base/digest.hpp"
#include "core/base/rng.hpp"
#include "sim/scenario/monitor_rules.hpp"

namespace tools {

std::uint64_t shape_of_line(std::string_view line) {
  constexpr std::string_view kGaps = " \t\",:=()[]{}";
  constexpr int kWords = 12;
  core::Hasher shape;
  std::size_t at = line.find_first_not_of(kGaps);
  for (int words = 0; words < kWords && at != std::string_view::npos;) {
    const std::size_t end = line.find_first_of(kGaps, at);
    const std::string_view word = line.substr(at, end - at);
    if (word.find_first_of("0123456789") == std::string_view::npos) shape.text(word), ++words;
    at = line.find_first_not_of(kGaps, end);
  }
  return shape.digest().low;
}

ProgramCoverage::Type& ProgramCoverage::type_named(std::string_view name) {
  auto found = types_.find(name);
  if (found == types_.end()) found = types_.emplace(name, Type{.shape = shape_of_line(name)}).first;
  return found->second;
}

// A fact has its shape in its type, and runs have many facts.
std::uint64_t ProgramCoverage::shape_of_logged(std::string_view line) {
  return line.starts_with(sim::kReports) ? type_named(line.substr(0, line.find('{'))).shape : shape_of_line(line);
}

void ProgramCoverage::on(const core::Record& record) {
  using enum core::Kind;
  if (record.kind == fault || record.kind == heal) {
    for (Node& node : nodes_) node.cut = false;
    for (const core::Link link : record.more->closed) nodes_[link.from].cut = true;
  }
  if (record.kind == restart) nodes_[record.node] = {.restarted = true, .cut = nodes_[record.node].cut};
  const bool is_message = record.kind == send || record.kind == recv;
  if (!is_message && record.kind != log && record.kind != role) return;

  const std::string_view name = is_message ? type_of_message(record) : "";
  Type& type = type_named(name);
  const std::uint64_t nth = ++type.records[static_cast<std::size_t>(record.kind)];
  const std::uint64_t shape = record.kind == log ? shape_of_logged(record.more->text) : type.shape;
  const std::uint64_t what =
      shape + static_cast<unsigned>(record.kind) + 64 * std::uint64_t{static_cast<unsigned>(record.role)};
  Node& node = nodes_[record.node];
  if (what == node.last) return;
  const unsigned trouble = (node.restarted ? 1U : 0U) + (node.cut ? 2U : 0U);
  const std::uint64_t hash = core::mix64(core::mix64(core::mix64(node.before_last) + node.last) + what) + trouble;
  node.before_last = std::exchange(node.last, what);
  const auto feature = static_cast<std::uint32_t>(core::mix64(hash) % Features::kBits);
  if (features_.insert(feature)) first_hits_.push_back({feature, {record.kind, nth, record.at, std::string{name}}});
}

}  // namespace tools
