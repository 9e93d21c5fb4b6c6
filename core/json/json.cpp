#include "core/json/json.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <new>
#include <nlohmann/json.hpp>

#include "core/json/field_map.hpp"

namespace core {

// A Json consists of the bytes of the library's value, and is only ever accessed as that. So the values inside a list
// or object, which the library owns, can be handed out as Json too.
struct JsonStorage {
  using Value = nlohmann::basic_json<FieldMap>;
  static_assert(sizeof(Value) <= sizeof(Json) && alignof(Value) <= alignof(Json));

  static Value& of(const Json& json) { return *std::launder(reinterpret_cast<Value*>(json.storage_)); }
};

namespace {

using Value = JsonStorage::Value;

Value& inner(const Json& json) {
  return JsonStorage::of(json);
}

Value&& taken(Json&& json) {
  return std::move(inner(json));
}

Json& outer(Value& value) {
  return reinterpret_cast<Json&>(value);
}

Json wrapped(Value value) {
  return std::move(outer(value));
}

// Turns the library's exceptions into Json::Error.
decltype(auto) checked(const auto& call) {
  try {
    return call();
  } catch (const Value::exception& error) {
    throw Json::Error(error.what());
  }
}

void expect_type(const Json& json, bool has_it, const char* type) {
  if (!has_it) throw Json::Error(std::string("type must be ") + type + ", but is " + json.type_name());
}

const Json& null_value() {
  static const Json null;
  return null;
}

bool is_field(const Json& part) {
  return part.is_array() && part.size() == 2 && part.front().is_string();
}

}  // namespace

Json::Json(std::nullptr_t) noexcept {
  new (storage_) Value();
}

Json::Json(Truth truth) noexcept {
  new (storage_) Value(static_cast<bool>(truth));
}

Json::Json(std::int64_t number) noexcept {
  new (storage_) Value(number);
}

Json::Json(std::uint64_t number) noexcept {
  new (storage_) Value(number);
}

Json::Json(double number) noexcept {
  new (storage_) Value(number);
}

Json::Json(std::string&& text) {
  new (storage_) Value(std::move(text));
}

Json::Json(const Json& other) {
  new (storage_) Value(std::as_const(inner(other)));
}

Json::Json(Json&& other) noexcept {
  new (storage_) Value(std::move(inner(other)));
}

Json::Json(const char* text) : Json(std::string(text)) {}
Json::Json(std::string_view text) : Json(std::string(text)) {}
Json::Json(const std::string& text) : Json(std::string(text)) {}
Json::Json(std::initializer_list<Json> parts)
    : Json(std::ranges::all_of(parts, is_field) ? object(parts) : array(parts)) {}

Json& Json::operator=(Json other) noexcept {
  inner(*this) = taken(std::move(other));
  return *this;
}

Json::~Json() {
  std::destroy_at(&inner(*this));
}

Json Json::array(std::initializer_list<Json> elements) {
  Value::array_t all;
  all.reserve(elements.size());
  for (const Json& one : elements) all.push_back(std::move(inner(one)));
  return wrapped(std::move(all));
}

Json Json::object(std::initializer_list<Json> pairs) {
  Value::object_t fields;
  fields.reserve(pairs.size());
  for (const Json& pair : pairs) fields.emplace(pair.at(0).text(), std::move(inner(pair.at(1))));
  return wrapped(std::move(fields));
}

Json Json::discarded() {
  return wrapped(Value::value_t::discarded);
}

Json Json::parse(std::string_view text) {
  return wrapped(checked([&] { return Value::parse(text); }));
}

Json Json::parse_or_discard(std::string_view text) {
  return wrapped(Value::parse(text, nullptr, false));
}

bool Json::accept(std::string_view text) {
  return !parse_or_discard(text).is_discarded();
}

std::string Json::dump(int indent) const {
  return checked([&] { return inner(*this).dump(indent); });
}

std::string Json::dump_lossy(int indent) const {
  return inner(*this).dump(indent, ' ', false, Value::error_handler_t::replace);
}

std::string Json::dump_ascii() const {
  return inner(*this).dump(-1, ' ', true, Value::error_handler_t::replace);
}

bool Json::is_null() const noexcept {
  return inner(*this).is_null();
}

bool Json::is_boolean() const noexcept {
  return inner(*this).is_boolean();
}

bool Json::is_number() const noexcept {
  return inner(*this).is_number();
}

bool Json::is_number_integer() const noexcept {
  return inner(*this).is_number_integer();
}

bool Json::is_number_unsigned() const noexcept {
  return inner(*this).is_number_unsigned();
}

bool Json::is_number_float() const noexcept {
  return inner(*this).is_number_float();
}

bool Json::is_string() const noexcept {
  return inner(*this).is_string();
}

bool Json::is_array() const noexcept {
  return inner(*this).is_array();
}

bool Json::is_object() const noexcept {
  return inner(*this).is_object();
}

bool Json::is_structured() const noexcept {
  return inner(*this).is_structured();
}

bool Json::is_discarded() const noexcept {
  return inner(*this).is_discarded();
}

const char* Json::type_name() const noexcept {
  return inner(*this).type_name();
}

const std::string& Json::text() const {
  expect_type(*this, is_string(), "string");
  return inner(*this).get_ref<std::string&>();
}

std::string& Json::text() {
  expect_type(*this, is_string(), "string");
  return inner(*this).get_ref<std::string&>();
}

void Json::read(Truth& truth) const {
  truth = Truth{checked([&] { return inner(*this).get<bool>(); })};
}

void Json::read(std::int64_t& number) const {
  checked([&] { inner(*this).get_to(number); });
}

void Json::read(std::uint64_t& number) const {
  checked([&] { inner(*this).get_to(number); });
}

void Json::read(double& number) const {
  checked([&] { inner(*this).get_to(number); });
}

const Json& Json::list() const {
  expect_type(*this, is_array(), "array");
  return *this;
}

const Json& Json::fields() const {
  expect_type(*this, is_object(), "object");
  return *this;
}

Json Json::value(std::string_view key, const Json& otherwise) const {
  const auto found = fields().find(key);
  return found == end() ? otherwise : *found;
}

std::string Json::value(std::string_view key, const char* otherwise) const {
  return value(key, std::string(otherwise));
}

std::string Json::value(std::string_view key, const std::string& otherwise) const {
  const auto found = fields().find(key);
  return found == end() ? otherwise : found->text();
}

Json& Json::operator[](std::string_view key) {
  if (is_null()) *this = object();
  return outer(inner(fields()).get_ref<Value::object_t&>()[key]);
}

const Json& Json::operator[](std::string_view key) const {
  const auto found = fields().find(key);
  return found == end() ? null_value() : *found;
}

Json& Json::operator[](std::size_t index) {
  return outer(*checked([&] { return &inner(*this)[index]; }));
}

const Json& Json::operator[](std::size_t index) const {
  return index < list().size() ? element(index) : null_value();
}

Json& Json::at(std::string_view key) {
  return outer(*checked([&] { return &inner(*this).at(key); }));
}

const Json& Json::at(std::string_view key) const {
  return outer(*checked([&] { return &inner(*this).at(key); }));
}

Json& Json::at(std::size_t index) {
  return outer(*checked([&] { return &inner(*this).at(index); }));
}

const Json& Json::at(std::size_t index) const {
  return outer(*checked([&] { return &inner(*this).at(index); }));
}

const Json& Json::at_pointer(const std::string& pointer) const {
  return outer(*checked([&] { return &inner(*this).at(Value::json_pointer(pointer)); }));
}

Json& Json::front() {
  return element(0);
}

const Json& Json::front() const {
  return element(0);
}

Json& Json::back() {
  return element(size() - 1);
}

const Json& Json::back() const {
  return element(size() - 1);
}

std::size_t Json::size() const noexcept {
  return inner(*this).size();
}

bool Json::empty() const noexcept {
  return inner(*this).empty();
}

bool Json::contains(std::string_view key) const noexcept {
  return index_of(key) != size();
}

std::size_t Json::index_of(std::string_view key) const noexcept {
  const auto* const fields = inner(*this).get_ptr<Value::object_t*>();
  return fields == nullptr ? size() : fields->place_of(key);
}

Json& Json::element(std::size_t index) const {
  if (index >= size()) throw Error("there is no such element");
  Value& all = inner(*this);
  if (auto* const elements = all.get_ptr<Value::array_t*>()) return outer((*elements)[index]);
  if (auto* const fields = all.get_ptr<Value::object_t*>())
    return outer(fields->begin()[static_cast<std::ptrdiff_t>(index)].second);
  return outer(all);
}

std::vector<Json::Item> Json::items() const {
  std::vector<Item> all;
  all.reserve(size());
  for (const auto& item : inner(*this).items()) all.push_back({item.key(), outer(item.value())});
  return all;
}

void Json::push_back(Json element) {
  checked([&] { inner(*this).push_back(taken(std::move(element))); });
}

void Json::insert(iterator before, Json element) {
  auto& all = inner(list()).get_ref<Value::array_t&>();
  all.insert(all.begin() + static_cast<std::ptrdiff_t>(before.index), taken(std::move(element)));
}

void Json::update(const Json& other) {
  checked([&] { inner(*this).update(inner(other)); });
}

void Json::erase(std::string_view key) {
  checked([&] { inner(*this).erase(std::string(key)); });
}

void Json::erase(std::size_t index) {
  checked([&] { inner(*this).erase(index); });
}

void Json::clear() noexcept {
  inner(*this).clear();
}

void Json::reserve(std::size_t elements) {
  if (is_object())
    inner(*this).get_ref<Value::object_t&>().reserve(elements);
  else
    inner(list()).get_ref<Value::array_t&>().reserve(elements);
}

Json Json::with_sorted_keys() const {
  if (is_array()) {
    Json sorted = array();
    for (const Json& one : *this) sorted.push_back(one.with_sorted_keys());
    return sorted;
  }
  if (!is_object()) return *this;
  std::map<std::string_view, const Json*> by_key;
  for (auto& [key, one] : inner(*this).get_ref<Value::object_t&>()) by_key.emplace(key, &outer(one));
  Value::object_t sorted;
  sorted.reserve(size());
  for (const auto& [key, one] : by_key) sorted.emplace(key, taken(one->with_sorted_keys()));
  return wrapped(std::move(sorted));
}

Json Json::flatten() const {
  return wrapped(inner(*this).flatten());
}

bool Json::equals(const Json& other) const noexcept {
  return inner(*this) == inner(other);
}

std::partial_ordering Json::compare(const Json& other) const noexcept {
  if (equals(other)) return std::partial_ordering::equivalent;
  if (inner(*this) < inner(other)) return std::partial_ordering::less;
  return inner(other) < inner(*this) ? std::partial_ordering::greater : std::partial_ordering::unordered;
}

bool Json::operator==(const char* other) const noexcept {
  const std::string* const own = inner(*this).get_ptr<std::string*>();
  return own != nullptr && *own == other;
}

}  // namespace core
