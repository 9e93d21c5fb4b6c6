#include "tools/runs/report/detector.hpp"

#include <algorithm>

#include "sim/judge/verdict/names.hpp"

namespace tools {
namespace {

// `hundredths` of something: "2.06".
std::string two_places(std::uint64_t hundredths) {
  const std::string fraction = std::to_string(100 + hundredths % 100);
  return std::to_string(hundredths / 100) + "." + fraction.substr(1);
}

// Of two in the middle the lower. REQUIRES: not empty.
core::Duration median(std::vector<core::Duration> values) {
  const auto middle = values.begin() + static_cast<std::ptrdiff_t>((values.size() - 1) / 2);
  std::nth_element(values.begin(), middle, values.end());
  return *middle;
}

}  // namespace

std::string detector_text(const sim::DetectorReport& report) {
  std::string out = sim::counted(report.false_suspicions, "false suspicion");
  if (report.false_suspicions > 0) out += ", " + std::to_string(report.flaps) + " taken back";
  if (!report.p50) return out;
  return out + "; a silent node was suspected after " + sim::in_seconds(*report.p50) + " (median), " +
         sim::in_seconds(*report.max) + " at most";
}

void DetectorTable::add(const sim::DetectorReport& report) {
  ++runs_;
  false_suspicions_ += report.false_suspicions;
  flaps_ += report.flaps;
  if (!report.p50) return;
  p50_.push_back(*report.p50);
  p99_.push_back(*report.p99);
  max_.push_back(*report.max);
}

std::string DetectorTable::text() const {
  std::string out = p50_.empty() ? "" : "silent nodes suspected after " + sim::in_seconds(median(p50_)) + " (median)";
  if (false_suspicions_ > 0)
    out += (out.empty() ? "" : ", ") + per_run(false_suspicions_) + " false suspicions per run";
  return out;
}

std::string DetectorTable::cells() const {
  std::string out;
  for (const std::string& delay : delays()) out += delay + " | ";
  return out + per_run(false_suspicions_) + " | " + per_run(flaps_);
}

// Rounded to a hundredth of a second.
std::vector<std::string> DetectorTable::delays() const {
  std::vector<std::string> out;
  if (p50_.empty()) return out;
  for (const auto* delays : {&p50_, &p99_, &max_})
    out.push_back(two_places(static_cast<std::uint64_t>(median(*delays).ns + 5'000'000) / 10'000'000) + " s");
  return out;
}

// On average, rounded to a hundredth.
std::string DetectorTable::per_run(std::uint64_t count) const {
  return two_places((count * 200 + runs_) / (runs_ * 2));
}

}  // namespace tools
