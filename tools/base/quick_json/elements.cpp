#include "tools/base/quick_json/elements.hpp"

#include <new>

#include "core/base/json_scan.hpp"

namespace tools {

ElementParser::ElementParser() {
  constexpr std::size_t kFirstBytes = 1 << 10;
  if (parser_.allocate(kFirstBytes, core::JsonLimits::kDeepest + 1) != simdjson::SUCCESS) throw std::bad_alloc{};
}

std::optional<JsonElement> ElementParser::parse(std::string_view text) {
  JsonElement root;
  const simdjson::error_code error = parser_.parse(text.data(), text.size()).get(root);
  if (error == simdjson::MEMALLOC) throw std::bad_alloc{};
  return error == simdjson::SUCCESS ? std::optional{root} : std::nullopt;
}

Json tree_of(JsonElement element) {
  using Type = simdjson::dom::element_type;
  switch (element.type()) {
    case Type::OBJECT: {
      const simdjson::dom::object fields = element.get_object().value_unsafe();
      Json object = Json::object();
      object.reserve(fields.size());
      for (const simdjson::dom::key_value_pair field : fields) object[field.key] = tree_of(field.value);
      return object;
    }
    case Type::ARRAY: {
      const simdjson::dom::array items = element.get_array().value_unsafe();
      Json list = Json::array();
      list.reserve(items.size());
      for (const JsonElement item : items) list.push_back(tree_of(item));
      return list;
    }
    case Type::STRING:
      return element.get_string().value_unsafe();
    case Type::INT64:
    case Type::UINT64:
      if (element.is_uint64()) return element.get_uint64().value_unsafe();
      return element.get_int64().value_unsafe();
    case Type::DOUBLE:
      return element.get_double().value_unsafe();
    case Type::BOOL:
      return element.get_bool().value_unsafe();
    default:
      return {};
  }
}

}  // namespace tools
