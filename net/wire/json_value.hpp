// Converts the values in messages to JSON and back.
#pragma once

#include <limits>
#include <string>
#include <string_view>

#include "core/event/hash.hpp"
#include "core/group/names.hpp"
#include "core/json/json.hpp"
#include "core/message/message.hpp"
#include "net/wire/json_fields.hpp"

namespace net {

// Parses what others have sent. Null if it is not JSON, or beyond net/wire/limits.hpp.
Json parse_received(std::string_view text, Json (*parse)(std::string_view) = &Json::parse_or_discard);
// A string; bytes that are not UTF-8 become a list of numbers.
Json json_of_bytes(const std::string& bytes);
// The text under this key; empty if there is none, or something else.
std::string text_or_empty(const Json& object, const char* key);

// As text on one line. Bytes that are not UTF-8 are replaced.
std::string dumped(const Json& json);

// Values to JSON. `raw`: strings become arrays of numbers, for bytes that are not UTF-8.
class JsonWriter {
 public:
  JsonWriter(const core::Config& config, bool raw) : config_{config}, raw_{raw} {}

  template <class T>
  requires std::integral<T> || std::is_enum_v<T>
  [[nodiscard]] Json of(T value) const {
    if constexpr (std::is_same_v<T, bool>) return value;
    return static_cast<std::uint64_t>(value);
  }
  [[nodiscard]] Json of(core::Member member) const;
  [[nodiscard]] Json of(core::Instant time) const { return time.ns; }
  [[nodiscard]] Json of(core::Point point) const { return Json::array({point.epoch, point.seq}); }
  [[nodiscard]] Json of(core::EventId id) const;
  [[nodiscard]] Json of(const std::string& bytes) const;
  [[nodiscard]] Json of(const core::MemberSet& set) const;
  [[nodiscard]] Json of(const core::CrashVector& memories) const;
  [[nodiscard]] Json of(const core::Settings& settings) const;
  [[nodiscard]] Json of(const core::EventRef& event) const { return of(*event); }
  template <class T>
  [[nodiscard]] Json of(const std::vector<T>& values) const {
    Json list = Json::array();
    list.reserve(values.size());
    for (const T& value : values) list.push_back(of(value));
    return list;
  }
  template <core::Listed T>
  [[nodiscard]] Json of(const T& value) const {
    Json object = Json::object();
    add(object, value);
    return object;
  }
  // Adds the fields of `value`, by name.
  template <core::Listed T>
  void add(Json& object, const T& value) const {
    std::size_t count = object.size();
    T::fields(value, [&](const char*, const auto&) { ++count; });
    object.reserve(count);
    T::fields(value, [&](std::string_view name, const auto& field) { object[name] = of(field); });
  }

 private:
  const core::Config& config_;
  bool raw_;
};

// JSON to values. Throws BadValue.
class JsonReader {
 public:
  explicit JsonReader(const core::Config& config) : config_{config} {}

  template <class T>
  requires std::integral<T> || std::is_enum_v<T>
  void get(const Json& json, T& value) const {
    if constexpr (std::is_same_v<T, bool>) {
      value = truth_in(json);
    } else {
      value = static_cast<T>(whole_number_in(json, most<T>()));
    }
  }
  void get(const Json& json, core::Member& member) const;
  void get(const Json& json, core::Instant& time) const;
  void get(const Json& json, core::Point& point) const;
  void get(const Json& json, core::EventId& id) const;
  void get(const Json& json, std::string& bytes) const;
  void get(const Json& json, core::MemberSet& set) const;
  void get(const Json& json, core::CrashVector& memories) const;
  void get(const Json& json, core::Settings& settings) const;
  void get(const Json& json, core::EventRef& event) const;
  template <class T>
  void get(const Json& json, std::vector<T>& values) const {
    if (!json.is_array()) throw BadValue("is not a list");
    for (const Json& one : json) get(one, values.emplace_back());
  }
  template <core::Listed T>
  void get(const Json& json, T& value) const {
    if (!json.is_object()) throw BadValue("is not an object");
    T::fields(value, [&](const char* name, auto& field) { get(json, name, field); });
  }
  // Reads the field of that name.
  template <class T>
  void get(const Json& object, std::string_view name, T& value) const {
    read_field(object, name, [&](const Json& field) { get(field, value); });
  }

 private:
  template <class T>
  static constexpr std::uint64_t most() {
    if constexpr (std::is_enum_v<T>)
      return most<std::underlying_type_t<T>>();
    else
      return std::numeric_limits<T>::max();
  }

  const core::Config& config_;
};

}  // namespace net
