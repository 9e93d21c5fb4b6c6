#include "net/wire/json_value.hpp"
#include <algorithm>
#include "core/base/json_scan.hpp"
#include "net/wire/limits.hpp"

namespace net {

Json parse_received(std::string_view text, Json (*parse)(std::string_view)) {
  const auto size = core::scan_json(text, {kMaxJsonDepth, kMaxJsonKeys, kMaxJsonParts, kMaxJsonValues});
  if (!size) return {};
  if (text.starts_with('{') && text[*size - 1] != '}') return {};  // cut off; the parser would read megabytes in vain
  Json json = parse(text);
  if (json.is_discarded()) return {};
  return json;
}

Json json_of_bytes(const std::string& bytes) {
  try {
    static_cast<void>(Json(bytes).dump());
    return bytes;
  } catch (const Json::Error&) {
    return std::vector<unsigned char>(bytes.begin(), bytes.end());
  }
}

std::string dumped(const Json& json) {
  return json.dump_lossy();
}

std::string text_or_empty(const Json& object, const char* key) {
  const auto found = object.find(key);  // end() if it is no object
  return found != object.end() && found->is_string() ? found->get<std::string>() : "";
}

Json JsonWriter::of(core::Member member) const {
  return member == core::kNobody ? Json() : Json(core::name_of(config_, member));
}

Json JsonWriter::of(core::EventId id) const {
  return id == core::EventId{} ? Json() : Json(core::name_of(config_, id));
}

Json JsonWriter::of(const std::string& bytes) const {
  if (!raw_) return bytes;
  Json list = Json::array();
  for (const char byte : bytes) list.push_back(static_cast<unsigned char>(byte));
  return list;
}

Json JsonWriter::of(const core::MemberSet& set) const {
  Json list = Json::array();
  for (std::size_t i = 0; i < config_.size(); ++i)
    if (set.has(static_cast<core::Member>(i))) list.push_back(config_.members[i].name);
  return list;
}

Json JsonWriter::of(const core::CrashVector& memories) const {
  Json object = Json::object();
  for (const auto& [member, incarnation] : memories) object[core::name_of(config_, member)] = incarnation;
  return object;
}

Json JsonWriter::of(const core::Settings& settings) const {
  Json object = Json::object();
  for (const auto& [key, value] : settings) object[key] = value;
  return object;
}

void JsonReader::get(const Json& json, core::Member& member) const {
  member = core::kNobody;
  if (json.is_null()) return;
  const auto named = json.is_string() ? core::member_named(config_, json.text()) : std::nullopt;
  if (!named) throw BadValue("does not name a member");
  member = *named;
}

void JsonReader::get(const Json& json, core::Instant& time) const {
  time.ns = static_cast<std::int64_t>(whole_number_in(json, INT64_MAX));
}

void JsonReader::get(const Json& json, core::Point& point) const {
  if (!json.is_array() || json.size() != 2) throw BadValue("is not [epoch, seq]");
  point = {whole_number_in(json[0], UINT64_MAX), whole_number_in(json[1], UINT64_MAX)};
}

void JsonReader::get(const Json& json, core::EventId& id) const {
  id = {};
  if (json.is_null()) return;
  const auto named = json.is_string() ? core::event_named(config_, json.text()) : std::nullopt;
  if (!named) throw BadValue("does not name an event");
  id = *named;
}

void JsonReader::get(const Json& json, std::string& bytes) const {
  bytes.clear();
  if (json.is_string()) {
    bytes = json.text();
    return;
  }
  if (!json.is_array()) throw BadValue("is neither a string nor a list of bytes");
  for (const Json& byte : json) bytes += static_cast<char>(whole_number_in(byte, 255));
}

void JsonReader::get(const Json& json, core::MemberSet& set) const {
  if (!json.is_array()) throw BadValue("is not a list of members");
  set = core::MemberSet{config_.size()};
  for (const Json& one : json) {
    core::Member member = core::kNobody;
    get(one, member);
    if (member == core::kNobody) throw BadValue("does not name a member");
    set.insert(member);
  }
}

void JsonReader::get(const Json& json, core::CrashVector& memories) const {
  if (!json.is_object()) throw BadValue("is not an object");
  for (const auto& [name, incarnation] : json.items()) {
    const auto member = core::member_named(config_, name);
    if (!member) throw BadValue("does not name a member: " + name);
    memories[*member] = whole_number_in(incarnation, UINT64_MAX);
  }
}

void JsonReader::get(const Json& json, core::Settings& settings) const {
  if (!json.is_object()) throw BadValue("is not an object");
  for (const auto& [key, value] : json.items()) {
    if (!value.is_string()) throw BadValue("`" + key + "` is not a string");
    settings.emplace_back(key, value.get<std::string>());
  }
}

void JsonReader::get(const Json& json, core::EventRef& event) const {
  auto made = std::make_shared<core::Event>();
  get(json, *made);
  event = std::move(made);
}

}  // namespace net
