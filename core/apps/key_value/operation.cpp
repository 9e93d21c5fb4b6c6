#include "core/apps/key_value/operation.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "core/app/payload.hpp"

namespace core {
namespace {

using Verb = KeyValueOperation::Kind;

constexpr std::array<std::string_view, 4> kVerbTypes{"kv.put", "kv.get", "kv.cas", "kv.delete"};

std::vector<std::string> words_of(std::string_view text) {
  std::vector<std::string> words;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(' '), text.size());
    if (end > 0) words.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return words;
}

}  // namespace

std::optional<Verb> key_value_kind(std::string_view type) {
  for (std::size_t i = 0; i < kVerbTypes.size(); ++i)
    if (type == kVerbTypes[i]) return static_cast<Verb>(i);
  return std::nullopt;
}

std::optional<KeyValueOperation> key_value_operation(std::string_view type, std::string_view payload) {
  const auto kind = key_value_kind(type);
  if (!kind) return std::nullopt;
  const auto list = payload.starts_with('\0') ? value_in<std::vector<std::string>>(payload.substr(1)) : std::nullopt;
  const std::vector<std::string> parts = list ? *list : words_of(payload);
  if ((*kind == Verb::get || *kind == Verb::erase) && parts.size() == 1) return {{*kind, parts[0]}};
  if (*kind == Verb::put && parts.size() == 2) return {{*kind, parts[0], parts[1]}};
  if (*kind == Verb::cas && parts.size() == 2 && list) return {{*kind, parts[0], parts[1], std::nullopt, true}};
  if (*kind == Verb::cas && parts.size() == 3)
    return {{*kind, parts[0], parts[2], parts[1], !list && parts[1] == kNoValue}};
  return std::nullopt;
}

Submission key_value_event(const KeyValueOperation& operation) {
  std::vector<std::string> parts{operation.key};
  if (operation.expected) parts.push_back(*operation.expected);
  if (operation.has_value()) parts.push_back(operation.value);
  Submission event{{}, std::string{kVerbTypes[static_cast<std::size_t>(operation.kind)]}, parts[0]};
  for (std::size_t i = 1; i < parts.size(); ++i) (event.payload += ' ') += parts[i];
  if (key_value_operation(event.type, event.payload) != operation) event.payload = '\0' + bytes_of(parts);
  return event;
}

std::optional<Submission> key_value_event(std::string_view operation) {
  const std::size_t end = operation.find(' ');
  if (end == std::string_view::npos) return std::nullopt;
  Submission event{{}, "kv." + std::string(operation.substr(0, end)), std::string(operation.substr(end + 1))};
  if (!key_value_operation(event.type, event.payload)) return std::nullopt;
  return event;
}

}  // namespace core
