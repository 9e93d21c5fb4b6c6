// The phi of the accrual failure detector: how unlikely a silence is.
// Hayashibara, Defago, Yared, Katayama: "The phi accrual failure detector", SRDS 2004: phi = -log10 P(a heartbeat
// comes even later). The normal tail is the logistic approximation that Akka uses, so that thresholds mean the same
// here as there; Cassandra's phi (exponential model) is on another scale.
#pragma once

#include <cstdint>

#include "core/base/time.hpp"
#include "core/detect/arrivals.hpp"
#include "core/group/config.hpp"

namespace core {

// Also decides when a peer is suspected, by way of deviations_at(). At most 300, so that it stays finite.
double phi(double silence, double mean, double stddev);

// What phi() measures the silence of a peer by.
struct ExpectedSilence {
  Duration mean, deviation;
};
ExpectedSilence expected_silence(const GapStatistics& arrivals, const Timing& timing);

// How many standard deviations past the mean the silence crosses `threshold_milli` / 1000, in millionths: the
// inverse of phi() at mean 0 and deviation 1, computed once per group. REQUIRES: 0 < threshold_milli <= 100'000.
std::int64_t deviations_at(std::uint32_t threshold_milli);

}  // namespace core
