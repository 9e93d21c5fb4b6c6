// Reads what `run --csv` has written.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace tools {

// The figures that decide the exit code. Every file has them.
constexpr std::array<std::string_view, 6> kMetrics{"failover_max_ms", "ack_p50_ms", "ack_p99_ms",
                                                   "acknowledged",    "messages",   "false_suspicions"};

using Sample = std::map<std::uint64_t, double>;  // by seed

// The runs of one scenario, or of one variant.
struct Samples {
  std::string name, file, variant;
  Sample failed{};                          // 1 or 0
  std::map<std::string, Sample> figures{};  // by name; without the runs that had nothing to measure

  [[nodiscard]] std::string label() const { return variant.empty() ? name : name + " [" + variant + "]"; }
};

// In the order of the file; at least one. Throws BadInput.
std::vector<Samples> read_samples(const std::string& path);

}  // namespace tools
