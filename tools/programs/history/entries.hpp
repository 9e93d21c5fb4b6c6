// Histories as Jepsen writes them and elle-cli reads them: an entry for each request ("invoke") and for each result
// ("ok", "fail", "info"), with a `process`, a function `f` and a `value`. Here values and Maelstrom's bodies become
// each other.
#pragma once

#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "core/group/config.hpp"
#include "sim/judge/operations/operation.hpp"

namespace tools {

// In the order of time.
std::vector<Json> entries_of(const History& history, const core::Config& group);

// An entry makes no sense; what() is a sentence that says what is expected.
struct BadEntry : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// What counts of an entry in a file. What it lacks is null.
struct FileEntry {
  std::string type, f;  // by without_colon()
  std::optional<Json> process, key;
  Json value, time, error;
  bool is_final = false;
  std::size_t line = 0;    // where it begins, from 1
  std::size_t number = 0;  // from 0, as Jepsen's `index`
};

// A word without the colon that it has in Clojure.
std::string_view without_colon(std::string_view word);

// Its functions take the value out of the entry, and throw BadEntry.
struct EntryForm {
  std::string workload;
  bool keyed = false;  // lin-kv: each value is [key, value]; else the entry may have a `key`

  [[nodiscard]] Json request(FileEntry& entry) const;
  // Null if the entry tells nothing but its type.
  [[nodiscard]] Json answer(const Json& request, FileEntry& entry) const;
};

}  // namespace tools
