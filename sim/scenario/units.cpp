#include "sim/scenario/units.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string_view>

#include "sim/base/text/words.hpp"
#include "sim/scenario/exponents.hpp"
#include "sim/scenario/suggest.hpp"

namespace sim {
namespace {

__extension__ using Wide = unsigned __int128;

struct Unit {
  std::string_view name;
  std::uint64_t factor;  // in the finest unit
};

constexpr std::array<Unit, 6> kTimeUnits{{{"ns", 1},
                                          {"us", 1'000},
                                          {"ms", 1'000'000},
                                          {"s", 1'000'000'000},
                                          {"m", 60'000'000'000},
                                          {"h", 3'600'000'000'000}}};
constexpr std::array<Unit, 2> kShareUnits{{{"ppm", 1}, {"%", 10'000}}};
constexpr std::array<Unit, 4> kBitUnits{{{"bit", 1}, {"kbit", 1'000}, {"Mbit", 1'000'000}, {"Gbit", 1'000'000'000}}};
constexpr std::array<Unit, 5> kByteUnits{
    {{"B", 1}, {"kB", 1'000}, {"KiB", 1'024}, {"MB", 1'000'000}, {"MiB", 1'048'576}}};
constexpr core::Duration kLongestDuration{360'000'000'000'000'000};  // 100,000 h

// Other spellings of these units that have only one meaning. To tc, "mbps" is bytes.
using Spelling = std::pair<std::string_view, std::string_view>;
constexpr Spelling kSpellings[]{
    {"nsec", "ns"},   {"µs", "us"},     {"μs", "us"},     {"usec", "us"},   {"msec", "ms"},   {"millis", "ms"},
    {"sec", "s"},     {"secs", "s"},    {"second", "s"},  {"seconds", "s"}, {"min", "m"},     {"mins", "m"},
    {"minute", "m"},  {"minutes", "m"}, {"hr", "h"},      {"hour", "h"},    {"hours", "h"},   {"milliseconds", "ms"},
    {"bps", "bit"},   {"kbps", "kbit"}, {"Kbps", "kbit"}, {"Mbps", "Mbit"}, {"Gbps", "Gbit"}, {"Kbit", "kbit"},
    {"mbit", "Mbit"}, {"gbit", "Gbit"}, {"KB", "kB"},     {"bytes", "B"}};

// A kind of value with a unit: its name, an example, and the two units that a bare number most likely means.
struct Family {
  std::string_view what, example, usual, other;
  std::span<const Unit> units;
};

constexpr Family kTime{"a duration", "60s", "s", "ms", kTimeUnits};
constexpr Family kShare{"a share", "1%", "%", "", kShareUnits};
constexpr Family kDrift{"a drift", "200ppm", "ppm", "", kShareUnits};
constexpr Family kBits{"a bandwidth", "10Mbit", "Mbit", "bit", kBitUnits};
constexpr Family kBytes{"a size in bytes", "100 or 10kB", "B", "", kByteUnits};

// A number that a text begins with: digits / scale. At most 18 digits, so that nothing overflows.
struct Decimal {
  std::uint64_t digits = 0;
  std::uint64_t scale = 1;
  std::string_view rest;  // what follows the number
  bool ok = false;
};

Decimal read_decimal(std::string_view text) {
  Decimal number;
  if (const std::size_t length = length_with_exponent(text); length > 0) {
    number = read_decimal(without_exponent(text.substr(0, length)));
    number.rest = text.substr(length);
    return number;
  }
  std::size_t at = 0;
  bool point = false;
  for (; at < text.size() && at < 19 && (is_digit(text[at]) || (text[at] == '.' && !point)); ++at) {
    if (text[at] == '.') {
      point = true;
    } else {
      number.digits = number.digits * 10 + static_cast<std::uint64_t>(text[at] - '0');
      number.scale *= point ? 10 : 1;
    }
  }
  number.rest = text.substr(at);
  number.ok = at > 0 && at < 19 && is_digit(text[0]) && is_digit(text[at - 1]);
  return number;
}

Words names(const Family& family) {
  Words list;
  for (const Unit& unit : family.units) list.emplace_back(unit.name);
  return list;
}

const Unit* unit_named(std::string_view name, const Family& family) {
  if (family.what == kBits.what && name.ends_with("bit/s")) name.remove_suffix(2);
  for (const auto& [spelling, meant] : kSpellings)
    if (name == spelling) name = meant;
  const auto found = std::ranges::find(family.units, name, &Unit::name);
  return found == family.units.end() ? nullptr : &*found;
}

// Other programs write a share as a number up to 1.
std::string with_likely_unit(std::string_view text, const Decimal& number, const Family& family) {
  const std::string digits{text.substr(0, text.size() - number.rest.size())},
      usual = digits + std::string{family.usual};
  if (!family.other.empty()) return usual + " or " + digits + std::string{family.other};
  if (number.digits >= number.scale) return number.digits == number.scale ? usual + " or 100%" : usual;
  return show_share(static_cast<std::uint32_t>(static_cast<Wide>(number.digits) * 1'000'000 / number.scale));
}

// A unit that is only similar would change the value, so it is not proposed.
std::string unit_problem(std::string_view text, const Decimal& number, std::string_view unit, const Family& family) {
  std::string list;
  for (const Unit& known : family.units) list += " " + std::string{known.name};
  if (unit.empty())
    return quoted(text) + " has no unit; write " + with_likely_unit(text, number, family) + " (units:" + list + ")";
  std::string advice = "; units:" + list;
  for (const std::string& name : names(family))
    if (lower(name) == lower(unit)) advice = "; did you mean '" + name + "'?";
  return "unknown unit " + quoted(unit) + " in " + quoted(text) + advice;
}

// The text as a whole number of the finest unit. A duration may have several parts, as in 1m30s.
Parsed<std::uint64_t> scaled(std::string_view text, const Family& family) {
  using Result = Parsed<std::uint64_t>;
  if (text.starts_with('-') && is_digit(text.substr(1, 1).empty() ? ' ' : text[1])) {
    return Result::wrong(quoted(text) + " is negative; " + std::string{family.what} + " is not");
  }
  Wide sum = 0;
  const Unit* before = nullptr;
  for (std::string_view rest = text.substr(text.starts_with('+') ? 1 : 0); before == nullptr || !rest.empty();) {
    const Decimal number = read_decimal(rest);
    rest = number.rest.substr(std::min(number.rest.find_first_not_of(' '), number.rest.size()));
    const std::string_view name =
        rest.substr(0, family.what == kTime.what ? rest.find_first_of(" 0123456789") : rest.npos);
    const Unit* const unit = unit_named(name, family);
    if (!number.ok || (before != nullptr && (name.empty() || (unit != nullptr && unit >= before))))
      return Result::wrong(quoted(text) + " is not " + std::string{family.what} + "; write it as in " +
                           std::string{family.example});
    if (unit == nullptr) return Result::wrong(unit_problem(text, number, name.empty() ? rest : name, family));
    const Wide part = static_cast<Wide>(number.digits) * unit->factor;
    if (part % number.scale != 0) {
      return Result::wrong(quoted(text) + " is finer than 1" + std::string{family.units.front().name});
    }
    sum += part / number.scale;
    rest.remove_prefix(std::min(rest.find_first_not_of(' ', name.size()), rest.size()));
    before = unit;
  }
  if (sum > INT64_MAX) return Result::wrong(quoted(text) + " is too large");
  return static_cast<std::uint64_t>(sum);
}

}  // namespace

Parsed<core::Duration> parse_duration(std::string_view text) {
  const auto ns = scaled(text, kTime);
  if (!ns.value) return Parsed<core::Duration>::wrong(ns.problem);
  const core::Duration duration{static_cast<std::int64_t>(*ns.value)};
  if (duration > kLongestDuration) return Parsed<core::Duration>::wrong(quoted(text) + " is too long; at most 100000h");
  return duration;
}

Parsed<core::Duration> parse_interval(std::string_view text) {
  using Result = Parsed<core::Duration>;
  const Decimal number = read_decimal(text);
  if (!number.ok || !number.rest.starts_with('/')) {
    return Result::wrong(quoted(text) + " is not a rate; write it as in 20/s or 1200/m");
  }
  const std::string_view per = number.rest.substr(1);
  const bool counted = !per.empty() && is_digit(per[0]);
  const auto unit = scaled((counted ? "" : "1") + std::string{per}, kTime);
  if (!unit.value || per.empty() || *unit.value == 0) {
    return Result::wrong("unknown unit " + quoted(per) + " in " + quoted(text) +
                         "; a rate is per s, m or h, as in 20/s, or per such a time, as in 1/130ms");
  }
  if (number.digits == 0) return Result::wrong("the rate is 0; leave the workload out instead");
  const Wide interval = static_cast<Wide>(*unit.value) * number.scale / number.digits;
  if (interval < 1'000) return Result::wrong(quoted(text) + " is more than 1000000/s");
  if (interval > static_cast<Wide>(kLongestDuration.ns))
    return Result::wrong(quoted(text) + " is less than once in 100000h");
  return core::Duration{static_cast<std::int64_t>(interval)};
}

Parsed<std::uint32_t> parse_share(std::string_view text) {
  const auto ppm = scaled(text, kShare);
  if (!ppm.value) return Parsed<std::uint32_t>::wrong(ppm.problem);
  if (*ppm.value > 1'000'000) return Parsed<std::uint32_t>::wrong(quoted(text) + " is more than 100%");
  return static_cast<std::uint32_t>(*ppm.value);
}

Parsed<core::Duration> parse_step(std::string_view text) {
  const bool back = text.starts_with('-');
  const auto size = parse_duration(text.substr(back ? 1 : 0));
  if (!size.value) return size;
  return back ? core::Duration{} - *size.value : *size.value;
}

Parsed<std::int32_t> parse_drift(std::string_view text) {
  constexpr std::uint64_t most = 200'000;
  const bool slow = text.starts_with('-');
  const auto ppm = scaled(text.substr(slow ? 1 : 0), kDrift);
  if (!ppm.value) return Parsed<std::int32_t>::wrong(ppm.problem);
  if (*ppm.value > most) return Parsed<std::int32_t>::wrong(quoted(text) + " is more than 200000ppm either way");
  const auto size = static_cast<std::int32_t>(*ppm.value);
  return slow ? -size : size;
}

Parsed<std::uint64_t> parse_bandwidth(std::string_view text) {
  const auto bits = scaled(text, kBits);
  if (bits.value && *bits.value == 0) return Parsed<std::uint64_t>::wrong("the bandwidth is 0; cut the link instead");
  return bits;
}

Parsed<std::uint64_t> parse_bytes(std::string_view text) {
  const Parsed<std::uint64_t> whole = parse_whole(text);
  const Decimal number = read_decimal(text);
  return whole.value || !number.ok || number.rest.empty() ? whole : scaled(text, kBytes);
}

Parsed<std::uint32_t> parse_milli(std::string_view text) {
  using Result = Parsed<std::uint32_t>;
  const Decimal number = read_decimal(text);
  if (!number.ok || !number.rest.empty()) return Result::wrong(quoted(text) + " is not a number such as 8 or 8.5");
  const Wide milli = static_cast<Wide>(number.digits) * 1000;
  if (milli % number.scale != 0) return Result::wrong(quoted(text) + " is finer than 0.001");
  if (milli == 0 || milli / number.scale > 100'000)
    return Result::wrong(quoted(text) + " is not above 0 and at most 100");
  return static_cast<std::uint32_t>(milli / number.scale);
}

std::string show(core::Duration duration) {
  const auto divides = [&](const Unit& unit) { return duration.ns % static_cast<std::int64_t>(unit.factor) == 0; };
  const Unit* best = &kTimeUnits[0];
  for (const Unit& unit : kTimeUnits) {
    const bool plain = unit.name != "m" && (unit.name != "h" || duration.ns != 0);  // rather 60s than 1m, 0s than 0h
    if (plain && divides(unit)) best = &unit;
  }
  return std::to_string(duration.ns / static_cast<std::int64_t>(best->factor)) + std::string{best->name};
}

std::string show_rate(core::Duration interval) {
  constexpr std::int64_t second = 1'000'000'000;
  const std::int64_t ns = std::max<std::int64_t>(interval.ns, 1);
  const std::int64_t rate = (second + ns / 2) / ns;
  return rate > 0 && second / rate == ns ? std::to_string(rate) + "/s" : "1/" + show(interval);
}

std::string show_share(std::uint32_t ppm) {
  return ppm % 10'000 == 0 ? std::to_string(ppm / 10'000) + "%" : show_ppm(ppm);
}

std::string show_bandwidth(std::uint64_t bits_per_second) {
  for (const Unit unit : {kBitUnits[3], kBitUnits[2], kBitUnits[1]})
    if (bits_per_second % unit.factor == 0)
      return std::to_string(bits_per_second / unit.factor) + std::string{unit.name};
  return std::to_string(bits_per_second) + "bit";
}

}  // namespace sim
