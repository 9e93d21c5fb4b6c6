#include "sim/judge/facts/load_requests.hpp"

#include <charconv>

#include "core/json/json.hpp"
#include "sim/judge/facts/outages.hpp"

namespace sim {
namespace {

constexpr std::string_view kNameOfClients = "load-client-";
// Maelstrom's error codes, as the clients of programs get them.
constexpr int kUnknown = 13, kAborted = 14, kExists = 21;

}  // namespace

std::string load_client_name(std::uint32_t client) {
  return std::string{kNameOfClients} + std::to_string(client);
}

bool is_copy_of_request(const core::Event& event) {
  return event.client.starts_with(kNameOfClients);
}

core::EventId request_of(const core::Event& copy) {
  std::uint32_t client = 0;
  std::from_chars(copy.client.data() + kNameOfClients.size(), copy.client.data() + copy.client.size(), client);
  return core::EventId::asked_by(client, copy.client_number);
}

const core::Details& request_details() {
  static const core::Details details{.detail = "submit", .fact = R"({"type":"submit"})"};
  return details;
}

const core::Details& details_of_ordered() {
  static const core::Details details{.detail = "submit_ok", .fact = R"({"type":"submit_ok"})"};
  return details;
}

core::Details details_of(Told told, std::string_view reason) {
  if (told == Told::nothing) return {};
  const int code = told == Told::rejected ? kAborted : told == Told::repeated ? kExists : kUnknown;
  const core::Json body{{"type", "error"}, {"code", code}, {"text", reason}};
  return {.detail = "error", .fact = body.dump()};
}

Told told_by(const core::Record& answer) {
  if (answer.more->fact.empty()) return Told::nothing;
  const std::optional<int> code = error_code(answer);
  if (!code) return Told::ordered;
  return code == kAborted ? Told::rejected : code == kExists ? Told::repeated : Told::uncertain;
}

}  // namespace sim
