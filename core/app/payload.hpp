// An application's own types as bytes, and back: payloads of events, saved states, facts for the trace. A type needs
// only its fields() list (core/base/codec.hpp).
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/codec.hpp"
#include "core/event/submission.hpp"
#include "core/trace/record.hpp"

namespace core {

template <class T>
std::string bytes_of(const T& value) {
  Writer out;
  out.put(value);
  return out.take();
}

// Nothing if the bytes are not those of a T: clients can submit anything, so every payload is checked.
template <class T>
std::optional<T> value_in(std::string_view bytes) {
  T value{};
  Reader in(bytes);
  in.get(value);
  return in.done() ? std::optional{std::move(value)} : std::nullopt;
}

// REQUIRES: T::kType, the type of the event.
template <class T>
Submission event_of(const T& value, std::vector<EventId> depends_on = {}) {
  return {std::move(depends_on), std::string{T::kType}, bytes_of(value)};
}

// The details of a record that carries an application's fact, and the fact in them (T{} if it is another one).
template <class T>
Details details_of(const T& fact) {
  return Details{.fact = bytes_of(fact)};
}
template <class T>
T fact_in(const Details& details) {
  return value_in<T>(details.fact).value_or(T{});
}

}  // namespace core
