#include "sim/kernel/tcp_ip/packet_text.hpp"

#include <array>

#include "core/base/digest.hpp"
#include "core/base/text_input.hpp"
#include "sim/kernel/tcp_ip/subnet.hpp"

namespace sim::sockets {
namespace {

constexpr std::size_t kShownBytes = 240;

// The inside of a JSON string. Each run of bytes that are no text becomes one dot.
std::string readable(std::string_view bytes) {
  constexpr std::string_view kEscaped = "\"\\\n\r\t", kLetters = "\"\\nrt", kDot = "·";
  std::string text;
  while (!bytes.empty()) {
    const std::size_t length = core::utf8_length(bytes), escaped = kEscaped.find(bytes[0]);
    const bool control = length == 1 ? bytes[0] < ' ' || bytes[0] > '~' : bytes.substr(0, 2) < "\xC2\xA0";
    if (escaped != std::string_view::npos)
      (text += '\\') += kLetters[escaped];
    else if (length > 0 && !control)
      text += bytes.substr(0, length);
    else if (!text.ends_with(kDot))
      text += kDot;
    bytes.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return text;
}

}  // namespace

std::optional<core::Details> details_of(const Packet& packet) {
  constexpr std::array<std::string_view, 10> kNames{"CONNECT", "ACCEPT", "TCP", "CLOSE", "RESET",
                                                    "",        "",       "UDP", "",      ""};
  const std::string_view name = kNames[static_cast<std::size_t>(packet.type)];
  if (name.empty()) return std::nullopt;
  std::string body = "{";
  if (!packet.bytes.empty())
    body += R"("text":")" + readable(std::string_view{packet.bytes}.substr(0, kShownBytes)) +
            (packet.bytes.size() > kShownBytes ? "…\"," : "\",");
  body += R"("sockets":")" + text_of(packet.from) + " → " + text_of(packet.to) + '"';
  if (packet.repeated) body += R"(,"repeated":true)";
  if (!packet.bytes.empty()) {
    core::Hasher all;  // so that each byte counts for the digest of the run
    all.text(packet.bytes);
    body +=
        R"(,"bytes":)" + std::to_string(packet.bytes.size()) + R"(,"hash":")" + all.digest().hex().substr(0, 8) + '"';
  }
  return core::Details{.detail = std::string{name}, .fact = body + "}"};
}

}  // namespace sim::sockets
