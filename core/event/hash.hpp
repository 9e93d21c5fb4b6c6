// Feeds values into a Hasher by their fields: anything with a static fields(self, visit) list, integers, enums
// and the containers of the core. Pointers never count, only what they point to.
//
// A class derived from Hasher can hash some types in its own way, by overloads of hash() for itself, and leave out
// fields by name, with a static function skips(name). See sim/run/stepped/state_hasher.hpp.
#pragma once

#include <concepts>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/digest.hpp"
#include "core/base/ids.hpp"
#include "core/base/member_set.hpp"
#include "core/base/time.hpp"
#include "core/event/event.hpp"

namespace core {

template <class T>
concept Listed = requires(const T& value) {
  T::fields(value, [](const char*, const auto&) {});
};

template <class T>
requires std::integral<T> || std::is_enum_v<T>
void hash(Hasher& out, T value) {
  out.word(static_cast<std::uint64_t>(value));
}

template <std::derived_from<Hasher> Out, Listed T>
void hash(Out& out, const T& value);
template <std::derived_from<Hasher> Out, class A, class B>
void hash(Out& out, const std::pair<A, B>& value);

inline void hash(Hasher& out, Duration value) {
  out.word(static_cast<std::uint64_t>(value.ns));
}
inline void hash(Hasher& out, Instant value) {
  out.word(static_cast<std::uint64_t>(value.ns));
}
inline void hash(Hasher& out, const Rng& value) {
  out.word(value.state());
}
inline void hash(Hasher& out, const std::string& value) {
  out.text(value);
}
inline void hash(Hasher& out, Point value) {
  out.word(value.epoch), out.word(value.seq);
}
inline void hash(Hasher& out, EventId value) {
  out.word(value.origin), out.word(value.number);
}
inline void hash(Hasher& out, const MemberSet& value) {
  value.words([&](std::uint64_t word) { out.word(word); });
}
inline void hash(Hasher& out, const EventRef& value) {
  out.word(value != nullptr ? 1 : 0);
  if (value == nullptr) return;
  hash(out, value->id), hash(out, value->type), hash(out, value->payload), hash(out, value->rejects);
  for (const EventId id : value->depends_on) hash(out, id);
  if (!value->client.empty()) hash(out, value->client), hash(out, value->client_number);
}
template <std::derived_from<Hasher> Out>
void hash(Out& out, const Entry& value) {
  hash(out, value.point()), hash(out, value.event);
}

template <std::derived_from<Hasher> Out, class Range>
requires requires(const Range& range) {
  range.begin(), range.size();
} &&(!std::same_as<Range, std::string>)void hash(Out& out, const Range& range) {
  out.word(range.size());
  for (const auto& value : range) hash(out, value);
}

template <std::derived_from<Hasher> Out, class A, class B>
void hash(Out& out, const std::pair<A, B>& value) {
  hash(out, value.first), hash(out, value.second);
}

template <std::derived_from<Hasher> Out, class T>
void hash(Out& out, const std::optional<T>& value) {
  out.word(value.has_value() ? 1 : 0);
  if (value) hash(out, *value);
}

// What Out makes of the name of a field. The names are compared when the program is compiled.
template <class Out>
struct FieldChoice {
  consteval FieldChoice([[maybe_unused]] const char* name) {
    if constexpr (requires { Out::skips(name); }) skipped = Out::skips(name);
  }
  bool skipped = false;
};

template <std::derived_from<Hasher> Out, Listed T>
void hash(Out& out, const T& value) {
  T::fields(value, [&](FieldChoice<Out> choice, const auto& field) {
    if (!choice.skipped) hash(out, field);
  });
}

}  // namespace core
