// Requests of Maelstrom's workload `lin-kv`.
#pragma once

#include "sim/base/text/json.hpp"

namespace tests {

inline tools::Json read_of(const tools::Json& key) {
  return {{"type", "read"}, {"key", key}};
}
inline tools::Json write_of(const tools::Json& key, const tools::Json& value) {
  return {{"type", "write"}, {"key", key}, {"value", value}};
}
inline tools::Json cas_of(const tools::Json& key, const tools::Json& from, const tools::Json& to) {
  return {{"type", "cas"}, {"key", key}, {"from", from}, {"to", to}};
}

}  // namespace tests
