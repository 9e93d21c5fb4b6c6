// A position on the map, as a device reports it.
#pragma once

#include <cstdint>

namespace core {

// In millionths of a degree, |latitude| <= 90'000'000 and |longitude| <= 180'000'000.
struct GeoPoint {
  std::int64_t latitude = 0, longitude = 0;

  [[nodiscard]] bool valid() const {
    return latitude >= -90'000'000 && latitude <= 90'000'000 && longitude >= -180'000'000 && longitude <= 180'000'000;
  }
  static void fields(auto& m, auto&& visit) { visit("latitude", m.latitude), visit("longitude", m.longitude); }
  friend bool operator==(const GeoPoint&, const GeoPoint&) = default;
};

// The square of the distance, as if a degree of longitude were as long as one of latitude: good enough to find the
// nearest unit in one city. Below 2^58 for valid points.
constexpr std::int64_t distance_squared(const GeoPoint& a, const GeoPoint& b) {
  const std::int64_t x = a.longitude - b.longitude;
  const std::int64_t y = a.latitude - b.latitude;
  return x * x + y * y;
}

}  // namespace core
