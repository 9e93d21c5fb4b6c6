#include "sim/scenario/start_date.hpp"

#include <array>
#include <ctime>

namespace sim {

std::optional<Duration> parse_date(std::string_view text) {
  constexpr const char* kForm = "%Y-%m-%dT%H:%M:%S";
  constexpr std::string_view kMidnight = "1970-01-01T00:00:00";
  constexpr std::size_t kDay = kMidnight.find('T');
  if (text.ends_with('Z')) text.remove_suffix(1);
  if (text.size() < kDay || text.size() > kMidnight.size() || (text.size() - kDay) % 3 != 0) return std::nullopt;
  std::string whole = std::string{text}.append(kMidnight.substr(text.size()));
  if (whole[kDay] == ' ') whole[kDay] = 'T';
  std::tm parts{};
  if (strptime(whole.c_str(), kForm, &parts) == nullptr) return std::nullopt;
  const std::time_t seconds = timegm(&parts);  // makes 2 March of 30 February
  std::array<char, 32> normal{};
  std::strftime(normal.data(), normal.size(), kForm, &parts);
  if (normal.data() != whole || seconds < 0 || parts.tm_year > 300) return std::nullopt;
  return Duration::s(seconds);
}

}  // namespace sim
