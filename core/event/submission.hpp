// An event before it has a number.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.hpp"

namespace core {

struct Submission {
  std::vector<EventId> depends_on;
  std::string type;
  std::string payload;
  std::string client{};  // see Event
  std::uint64_t client_number = 0;
  std::optional<Seq> since{};  // see since_of()
};

}  // namespace core
