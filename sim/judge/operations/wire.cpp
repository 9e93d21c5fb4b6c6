#include "sim/judge/operations/wire.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "core/base/json_scan.hpp"

namespace tools {
namespace {

constexpr std::size_t kExcerptBytes = 160;
constexpr std::size_t kLongInteger = 19;  // digits; fewer fit into 64 bits
constexpr std::string_view kMark = R"("\u0001integer )", kDigits = "0123456789";

bool fits_into_64_bits(std::string_view integer) {
  const auto is_read_into = [&](auto number) {
    return std::from_chars(integer.data(), integer.data() + integer.size(), number).ec == std::errc{};
  };
  return integer[0] == '-' ? is_read_into(std::int64_t{}) : is_read_into(std::uint64_t{});
}

bool has_text(const Json& object, const char* key) {
  const auto found = object.find(key);
  return found != object.end() && found->is_string();
}

// Names seldom have anything to escape.
void append_name(std::string& line, std::string_view name) {
  const auto is_plain = [](char one) { return one >= ' ' && one <= '~' && one != '"' && one != '\\'; };
  if (std::ranges::all_of(name, is_plain))
    line.append("\"").append(name).append("\"");
  else
    line += Json(name).dump();
}

std::string unexpected_key(const Json& message) {
  for (const auto& [key, value] : message.items())
    if (key != "src" && key != "dest" && key != "body" && key != "id") return key;
  return {};
}

// The excerpt of a long line may end before its mistake.
std::string mistake_in(std::string_view line) {
  return line.starts_with('{') ? mistake_in_json(line) : "Other output belongs on stderr.";
}

}  // namespace

std::optional<std::size_t> size_of_value(std::string_view text) {
  return core::scan_json(text, {.depth = kMaxNesting});
}

NodeLine read_line(std::string_view line) {
  if (!size_of_value(line))
    return {{},
            "malformed-message",
            "a line whose lists and objects are nested more than " + std::to_string(kMaxNesting) +
                " deep, which no test needs: " + excerpt_of(line)};
  Json json = Json::parse_or_discard(line);
  if (json.is_discarded())
    return {{}, "not-json", "a line that is not JSON: " + excerpt_of(line) + ". " + mistake_in(line)};
  if (!json.is_object() || !has_text(json, "src") || !has_text(json, "dest") || !json.contains("body") ||
      !json["body"].is_object())
    return {
        {}, "malformed-message", "a line without the strings src and dest and the object body: " + excerpt_of(line)};
  NodeLine result;
  if (const std::string key = unexpected_key(json); !key.empty()) {
    result.rule = "extra-key";
    result.detail = "a message with the unknown key " + excerpt_of(key) +
                    " beside src, dest and body; Maelstrom refuses it: " + excerpt_of(line);
  }
  result.message = {json["src"].get<std::string>(), json["dest"].get<std::string>(), std::move(json["body"])};
  return result;
}

std::string write_line(std::uint64_t id, std::string_view src, std::string_view dest, const Json& body) {
  constexpr std::size_t kUsualEnvelope = 64;  // bytes
  const std::string text = body.dump();  // as a part of the line's tree, the body would be copied
  std::string line;
  line.reserve(kUsualEnvelope + text.size());
  line.append(R"({"id":)").append(std::to_string(id)).append(R"(,"src":)");
  append_name(line, src);
  line += R"(,"dest":)";
  append_name(line, dest);
  line.append(R"(,"body":)").append(text).append("}");
  return line;
}

std::string mark_long_integers(std::string_view line) {
  std::size_t digits = 0;  // in a row
  const auto ends_long_one = [&](char one) {
    return (digits = one >= '0' && one <= '9' ? digits + 1 : 0) >= kLongInteger;
  };
  if (std::none_of(line.begin(), line.end(), ends_long_one)) return std::string{line};
  std::string marked;
  for (std::size_t at = 0, end = 0; at < line.size(); at = end) {
    const bool number = line[at] == '-' || kDigits.find(line[at]) != std::string_view::npos;
    if (line[at] == '"')
      end = core::end_of_json_string(line, at);
    else
      end = number ? line.find_first_not_of("0123456789+-.eE", at) : line.find_first_of("\"-0123456789", at);
    const std::string_view part = line.substr(at, end - at);
    const bool integer = number && part.size() >= kLongInteger && part.find_first_not_of(kDigits, 1) == part.npos;
    const bool valid = integer && part[part[0] == '-' ? 1 : 0] != '0';
    const bool rounded = valid && !fits_into_64_bits(part);
    if (rounded) marked += kMark;
    marked += part;
    if (rounded) marked += '"';
  }
  return marked;
}

std::string unmark_long_integers(std::string text) {
  for (std::size_t at = 0; (at = text.find(kMark, at)) != std::string::npos;) {
    text.erase(at, kMark.size());
    text.erase(text.find('"', at), 1);
  }
  return text;
}

std::string body_text(const Json& json) {
  return unmark_long_integers(json.dump());
}

std::string type_in(const Json& body) {
  const auto type = body.find("type");
  return type != body.end() && type->is_string() ? type->get<std::string>() : "(no type)";
}

std::string excerpt_of(std::string_view text) {
  const bool whole = text.size() <= kExcerptBytes;
  const Json quoted = std::string(text.substr(0, kExcerptBytes)) + (whole ? "" : "...");
  return quoted.dump_ascii();
}

}  // namespace tools
