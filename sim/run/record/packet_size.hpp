// The size of a server's packet, by its record.
#pragma once

#include <charconv>

#include "core/trace/record.hpp"

namespace sim {

// Of its data; 0 if it has none. The body is that of sim/kernel/tcp_ip/packet_text.cpp.
inline std::uint64_t packet_size(const core::Record& record) {
  constexpr std::string_view kKey = R"(,"bytes":)";
  if (record.more == nullptr) return 0;
  const std::string& body = record.more->fact;
  std::uint64_t size = 0;
  if (const std::size_t at = body.rfind(kKey); at != std::string::npos)
    std::from_chars(body.data() + at + kKey.size(), body.data() + body.size(), size);
  return size;
}

}  // namespace sim
