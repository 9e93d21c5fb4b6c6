// Programs that Maelstrom provides to the nodes under test. Partitions do not cut them off.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "sim/base/text/json.hpp"

namespace tools {

class Service {
 public:
  virtual ~Service() = default;
  // The body of the answer, without in_reply_to. `client`: the name of the node that asks.
  virtual Json handle(const std::string& client, const Json& request) = 0;
};

// By name: lin-kv, seq-kv, lww-kv and lin-tso.
using Services = std::map<std::string, std::unique_ptr<Service>>;
[[nodiscard]] Services make_services(std::uint64_t seed);

[[nodiscard]] Json service_error(int code, const std::string& text);
[[nodiscard]] Json unsupported_request(const Json& request);

}  // namespace tools
