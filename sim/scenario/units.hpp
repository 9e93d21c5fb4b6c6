// Parses durations, rates, shares, numbers, truth values and ids from text, without floating point, and writes them.
#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace sim {

constexpr bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

// A value, or the mistake in the text and what to write instead.
template <class T>
struct Parsed {
  std::optional<T> value;
  std::string problem;

  Parsed(T right) : value{std::move(right)} {}
  static Parsed wrong(std::string why) {
    Parsed parsed;
    parsed.problem = std::move(why);
    return parsed;
  }

 private:
  Parsed() = default;
};

Parsed<core::Duration> parse_duration(std::string_view text);  // 1.5s or 1m30s: 0 to 100000h, exact to the ns
Parsed<core::Duration> parse_interval(std::string_view text);  // 20/s or 1/50ms -> 50ms; at most a million a second
Parsed<std::uint32_t> parse_share(std::string_view text);      // 0.5% or 5000ppm -> parts per million, up to 100%
Parsed<core::Duration> parse_step(std::string_view text);      // a duration that may be negative: -50ms
Parsed<std::int32_t> parse_drift(std::string_view text);       // -200ppm: up to 200000 parts per million either way
Parsed<std::uint64_t> parse_bandwidth(std::string_view text);  // 10Mbit -> bits per second, > 0
Parsed<std::uint64_t> parse_bytes(std::string_view text);      // a whole number, or 10kB
Parsed<std::uint32_t> parse_milli(std::string_view text);      // 8.5 -> 8500; > 0, at most 100
Parsed<std::uint64_t> parse_count(std::string_view text);      // 0 to 2^64 - 1, decimal
Parsed<std::uint64_t> parse_whole(std::string_view text);      // the same, also as +5, 5.0, 0x1F or 0o17
Parsed<std::int64_t> parse_integer(std::string_view text);     // may be negative
Parsed<bool> parse_bool(std::string_view text);                // true | false
Parsed<core::Id128> parse_id(std::string_view text);           // a whole number of up to 128 bits, or a UUID

// The other way: each text parses to the same value.
std::string show(core::Duration duration);       // in the largest unit but m that needs no fraction: 1500ms, 60s
std::string show_rate(core::Duration interval);  // 20/s, or 1/130ms
std::string show_share(std::uint32_t ppm);       // 1%, or 50ppm
std::string show_bandwidth(std::uint64_t bits_per_second);  // 10Mbit
std::string show_ppm(std::integral auto ppm) {              // -200ppm
  return std::to_string(ppm) + "ppm";
}

}  // namespace sim
