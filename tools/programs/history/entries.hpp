// Histories as Jepsen writes them and elle-cli reads them: an entry for each request ("invoke") and for each result
// ("ok", "fail", "info"), with a `process`, a function `f` and a `value`. Here values and Maelstrom's bodies become
// each other.
#pragma once

#include <stdexcept>
#include <string>
#include <vector>

#include "core/group/config.hpp"
#include "sim/history/operation.hpp"

namespace tools {

// In the order of time.
std::vector<Json> entries_of(const History& history, const core::Config& group);

// An entry makes no sense; what() is a sentence that says what is expected.
struct BadEntry : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// The text in a field, without the colon that it has in Clojure; "" if there is none.
std::string keyword_in(const Json& entry, const char* field);

// Its functions throw BadEntry.
struct EntryForm {
  std::string workload;
  bool keyed = false;  // lin-kv: each value is [key, value]; else the entry may have a `key`

  [[nodiscard]] Json request(const Json& entry) const;
  // Null if the entry tells nothing but its type.
  [[nodiscard]] Json answer(const Json& request, const Json& entry) const;
};

}  // namespace tools
