// What a node tells the service `judge`: {"type": "deliver", "event": "c3:5", "seq": 7}.
#pragma once

#include <optional>
#include <string>

#include "core/base/ids.hpp"
#include "sim/history/wire.hpp"

namespace tools {

struct Delivery {
  core::Seq seq;  // from 1
  std::string event;
};

inline std::optional<Delivery> delivery_in(const Json& body) {
  const Json event = body.value("event", Json());
  const Json seq = body.value("seq", Json());
  if (body.value("type", Json()) != "deliver" || !event.is_string() || !seq.is_number_unsigned() || seq == 0)
    return std::nullopt;
  return Delivery{seq.get<core::Seq>(), event.get<std::string>()};
}

}  // namespace tools
