// The records of the clients of `submit` loads. Each request has a `request` and an `answer`; `submit`, `ack` and
// `reject` are those of its copies.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/trace/record.hpp"

namespace sim {

// By which the group knows the client with this number.
std::string load_client_name(std::uint32_t client);
bool is_copy_of_request(const core::Event& event);
core::EventId request_of(const core::Event& copy);  // REQUIRES: it is one

// What a client is told in the end.
enum class Told : std::uint8_t {
  ordered,
  rejected,
  repeated,   // a copy is decided, and the group no longer knows how
  uncertain,  // a copy may be ordered
  nothing     // it has given up
};

const core::Details& request_details();
const core::Details& details_of_ordered();
// `reason`: of the rejection. REQUIRES: it is not Told::ordered.
core::Details details_of(Told told, std::string_view reason);
Told told_by(const core::Record& answer);

}  // namespace sim
