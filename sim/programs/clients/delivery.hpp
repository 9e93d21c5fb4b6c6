// What a node tells the service `judge`: {"type": "deliver", "event": "c3:5", "seq": 7}.
#pragma once

#include <string>

#include "core/base/ids.hpp"
#include "sim/judge/operations/wire.hpp"

namespace tools {

struct Delivery {
  core::Seq seq;  // from 1
  std::string event;
};

// What makes the body no delivery, to go after "n1 "; empty: nothing.
inline std::string delivery_problem(const Json& body) {
  const Json seq = body.value("seq", Json());
  const bool has_event = body.value("event", Json()).is_string();
  if (body.value("type", Json()) == "deliver" && has_event && seq.is_number_unsigned() && seq != 0) return "";
  return "sent the judge " + excerpt_of(body_text(body)) +
         R"(; a delivery is like {"type": "deliver", "event": "c3:5", "seq": 7}, and the first seq is 1)";
}

// REQUIRES: it has no problem.
inline Delivery delivery_in(const Json& body) {
  return {body["seq"].get<core::Seq>(), body["event"].get<std::string>()};
}

}  // namespace tools
