// The operations of the key-value store, and their events. A payload is words with spaces between them. For any other
// keys and values it is a zero byte and then the list of them (core/base/codec.hpp).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/event/submission.hpp"

namespace core {

constexpr std::string_view kNoValue = "none";  // the word for the value of a key that was never set

struct KeyValueOperation {
  enum class Kind : std::uint8_t { put, get, cas, erase } kind{};
  std::string key{}, value{};
  std::optional<std::string> expected{};  // cas succeeds if the key has this value,
  bool if_missing = false;                // or if this is set and the key has none

  [[nodiscard]] bool has_value() const { return kind == Kind::put || kind == Kind::cas; }
  friend bool operator==(const KeyValueOperation&, const KeyValueOperation&) = default;
};

// Nothing: it is no type of the store.
std::optional<KeyValueOperation::Kind> key_value_kind(std::string_view type);
// Nothing: it is no valid event of the store.
std::optional<KeyValueOperation> key_value_operation(std::string_view type, std::string_view payload);
// In words, where these can express it. REQUIRES: a cas has `expected` or `if_missing`, not both.
Submission key_value_event(const KeyValueOperation& operation);
// The event for an operation in words: "put x 1", "get x", "cas x 1 2". Nothing if it is not one.
std::optional<Submission> key_value_event(std::string_view operation);

}  // namespace core
