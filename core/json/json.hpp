// A JSON value whose fields keep their order, for sim/, net/ and tools/; the protocol does not use it.
// It has the names and behaviour of nlohmann::ordered_json, but finds a key in constant time. Only json.cpp compiles
// that library: its templates would take about half of the compile time of each source that uses them.
#pragma once

#include <compare>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <iosfwd>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/json/json_iterator.hpp"

namespace core {

class Json;

template <class T>
concept JsonNumber = std::is_arithmetic_v<T> || std::is_enum_v<T>;

// A container of the standard library, other than a text.
template <class T>
concept JsonContainer = !std::same_as<T, Json> && !std::convertible_to<T, std::string_view> && requires(const T& all) {
  typename T::value_type;
  all.size();
  all.begin();
};

class Json {
 public:
  using value_type = Json;
  using iterator = JsonIterator<Json>;
  using const_iterator = JsonIterator<const Json>;

  // A text is not JSON or not UTF-8, a value has another type than a function needs, or a field is missing.
  struct Error : std::runtime_error {
    using std::runtime_error::runtime_error;
  };

  Json(std::nullptr_t = nullptr) noexcept;
  Json(std::int64_t number) noexcept;
  Json(std::uint64_t number) noexcept;
  Json(double number) noexcept;
  Json(JsonNumber auto number) noexcept : Json(widened(number)) {}
  Json(const char* text);
  Json(std::string_view text);
  Json(const std::string& text);
  Json(std::string&& text);
  // An object if all parts are pairs that begin with a string, otherwise a list. The parts are moved from.
  Json(std::initializer_list<Json> parts);
  // An object from a map, otherwise a list.
  template <JsonContainer T>
  Json(const T& all) : Json() {
    if constexpr (requires { typename T::mapped_type; }) {
      *this = object();
      for (const auto& [key, one] : all) (*this)[key] = one;
    } else {
      *this = array();
      for (const auto& one : all) push_back(one);
    }
  }
  static Json array(std::initializer_list<Json> elements = {});
  static Json object(std::initializer_list<Json> pairs = {});
  static Json discarded();  // stands for a text that is not JSON

  Json(const Json& other);
  Json(Json&& other) noexcept;
  Json& operator=(Json other) noexcept;
  ~Json();

  static Json parse(std::string_view text);
  static Json parse_or_discard(std::string_view text);
  static bool accept(std::string_view text);  // whether it is JSON

  // One line, or with `indent` >= 0 one line for each value. dump() refuses bytes that are not UTF-8; the others
  // replace them with U+FFFD.
  [[nodiscard]] std::string dump(int indent = -1) const;
  [[nodiscard]] std::string dump_lossy(int indent = -1) const;
  [[nodiscard]] std::string dump_ascii() const;

  [[nodiscard]] bool is_null() const noexcept;
  [[nodiscard]] bool is_boolean() const noexcept;
  [[nodiscard]] bool is_number() const noexcept;
  [[nodiscard]] bool is_number_integer() const noexcept;
  [[nodiscard]] bool is_number_unsigned() const noexcept;
  [[nodiscard]] bool is_number_float() const noexcept;
  [[nodiscard]] bool is_string() const noexcept;
  [[nodiscard]] bool is_array() const noexcept;
  [[nodiscard]] bool is_object() const noexcept;
  [[nodiscard]] bool is_structured() const noexcept;
  [[nodiscard]] bool is_discarded() const noexcept;
  [[nodiscard]] const char* type_name() const noexcept;

  [[nodiscard]] const std::string& text() const;
  [[nodiscard]] std::string& text();
  // As a truth value, a number, a string, or a container of these.
  template <class T>
  [[nodiscard]] T get() const {
    if constexpr (JsonNumber<T>) {
      decltype(widened(T{})) wide{};
      read(wide);
      return static_cast<T>(wide);
    } else if constexpr (requires { typename T::mapped_type; }) {
      T all;
      for (const auto& [key, one] : fields().items()) all.emplace(key, one.template get<typename T::mapped_type>());
      return all;
    } else if constexpr (JsonContainer<T>) {
      T all;
      for (const Json& one : list()) all.insert(all.end(), one.get<typename T::value_type>());
      return all;
    } else {
      return text();
    }
  }
  template <class T>
  void get_to(T& value) const {
    value = get<T>();
  }
  template <class T>
  requires(JsonNumber<T> && !std::same_as<T, char>) || std::same_as<T, std::string> operator T() const {
    return get<T>();
  }

  // The field of an object, or `otherwise` if there is none.
  [[nodiscard]] Json value(std::string_view key, const Json& otherwise) const;
  [[nodiscard]] std::string value(std::string_view key, const char* otherwise) const;
  [[nodiscard]] std::string value(std::string_view key, const std::string& otherwise) const;
  template <JsonNumber T>
  [[nodiscard]] T value(std::string_view key, T otherwise) const {
    return value(key, Json(otherwise)).get<T>();
  }

  // What is missing is null; it is added unless this value is constant.
  Json& operator[](std::string_view key);
  const Json& operator[](std::string_view key) const;
  Json& operator[](std::size_t index);
  const Json& operator[](std::size_t index) const;
  // With these, json["key"] cannot mean "key"[number], nor json[0] a null pointer.
  Json& operator[](const std::same_as<char> auto* key) { return (*this)[std::string_view{key}]; }
  const Json& operator[](const std::same_as<char> auto* key) const { return (*this)[std::string_view{key}]; }
  // What is missing is an Error.
  [[nodiscard]] Json& at(std::string_view key);
  [[nodiscard]] const Json& at(std::string_view key) const;
  [[nodiscard]] Json& at(std::size_t index);
  [[nodiscard]] const Json& at(std::size_t index) const;
  [[nodiscard]] const Json& at_pointer(const std::string& pointer) const;  // RFC 6901
  [[nodiscard]] Json& front();
  [[nodiscard]] const Json& front() const;
  [[nodiscard]] Json& back();
  [[nodiscard]] const Json& back() const;

  // Null has no elements, and any other value that is not structured has itself.
  [[nodiscard]] std::size_t size() const noexcept;
  [[nodiscard]] bool empty() const noexcept;
  [[nodiscard]] iterator begin() { return {this, 0}; }
  [[nodiscard]] iterator end() { return {this, size()}; }
  [[nodiscard]] const_iterator begin() const { return {this, 0}; }
  [[nodiscard]] const_iterator end() const { return {this, size()}; }
  [[nodiscard]] iterator find(std::string_view key) { return {this, index_of(key)}; }
  [[nodiscard]] const_iterator find(std::string_view key) const { return {this, index_of(key)}; }
  [[nodiscard]] bool contains(std::string_view key) const noexcept;

  // The fields of an object. The keys of a list are "0", "1" and so on.
  struct Item {
    std::string key;
    const Json& value;
  };
  [[nodiscard]] std::vector<Item> items() const;

  void push_back(Json element);
  void insert(iterator before, Json element);
  void update(const Json& other);
  void erase(std::string_view key);
  void erase(std::size_t index);
  void clear() noexcept;               // keeps the type
  void reserve(std::size_t elements);  // REQUIRES: is_structured()

  [[nodiscard]] Json with_sorted_keys() const;  // at all levels
  [[nodiscard]] Json flatten() const;           // an object from JSON pointers to the values that are not structured

  // Objects are equal only if their fields have the same order.
  friend bool operator==(const Json& a, const Json& b) noexcept { return a.equals(b); }
  friend bool operator==(const Json& a, JsonNumber auto b) noexcept { return a.equals(b); }
  friend std::partial_ordering operator<=>(const Json& a, const Json& b) noexcept { return a.compare(b); }
  friend std::partial_ordering operator<=>(const Json& a, JsonNumber auto b) noexcept { return a.compare(b); }
  bool operator==(const char* other) const noexcept;
  bool operator==(std::nullptr_t) const noexcept { return is_null(); }
  friend std::ostream& operator<<(std::ostream& out, const Json& json) { return out << json.dump(); }

 private:
  friend iterator;
  friend const_iterator;
  friend struct JsonStorage;

  enum class Truth : bool { no, yes };  // a constructor from bool would also take pointers
  explicit Json(Truth truth) noexcept;

  template <JsonNumber T>
  static constexpr auto widened(T number) {
    if constexpr (std::is_enum_v<T>)
      return widened(static_cast<std::underlying_type_t<T>>(number));
    else if constexpr (std::same_as<T, bool>)
      return Truth{number};
    else if constexpr (std::floating_point<T>)
      return static_cast<double>(number);
    else
      return static_cast<std::conditional_t<std::is_signed_v<T>, std::int64_t, std::uint64_t>>(number);
  }
  void read(Truth& truth) const;
  void read(std::int64_t& number) const;
  void read(std::uint64_t& number) const;
  void read(double& number) const;
  [[nodiscard]] const Json& list() const;    // this value, if it is one
  [[nodiscard]] const Json& fields() const;  // the same, if it is an object

  [[nodiscard]] bool equals(const Json& other) const noexcept;
  [[nodiscard]] std::partial_ordering compare(const Json& other) const noexcept;
  [[nodiscard]] std::size_t index_of(std::string_view key) const noexcept;  // size(): there is none
  [[nodiscard]] Json& element(std::size_t index) const;

  // The library's value. Mutable, so that the parts of an initializer list can be moved.
  alignas(std::uint64_t) mutable std::byte storage_[16];
};

}  // namespace core

namespace net {
using core::Json;
}
namespace tools {
using core::Json;
}
