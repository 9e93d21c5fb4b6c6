#include "sim/scenario/servers.hpp"

namespace sim {

std::string address_text(std::uint32_t address) {
  std::string text;
  for (const int shift : {24, 16, 8, 0}) text += std::to_string(address >> shift & 255) + (shift > 0 ? "." : "");
  return text;
}

}  // namespace sim
