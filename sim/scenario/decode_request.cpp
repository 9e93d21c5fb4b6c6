// workload, `request`: a single request of a client to a program.
#include "sim/scenario/format_test.hpp"
#include "sim/scenario/key_reader.hpp"

namespace sim {
namespace {

// A request goes into the digest as text, so these escapes must stay.
std::string json_string(const std::string& text) {
  constexpr std::string_view kHex = "0123456789abcdef";
  std::string out = "\"";
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x20)
      out += std::string{"\\u00"} + kHex[byte >> 4] + kHex[byte & 15];
    else
      out += c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
  }
  return out + "\"";
}

// -12, 0.5, 2e9; JSON has no number that begins with + or with a 0 before another digit.
bool is_json_number(std::string_view text) {
  const auto digits = [&] {
    std::size_t count = 0;
    while (count < text.size() && is_digit(text[count])) ++count;
    text.remove_prefix(count);
    return count;
  };
  const auto skip = [&](std::string_view any) {
    const bool there = !text.empty() && any.find(text.front()) != std::string_view::npos;
    if (there) text.remove_prefix(1);
    return there;
  };
  skip("-");
  const bool zero = text.starts_with('0');
  const std::size_t whole = digits();
  if (whole == 0 || (zero && whole > 1) || (skip(".") && digits() == 0)) return false;
  if (skip("eE")) {
    skip("+-");
    if (digits() == 0) return false;
  }
  return text.empty();
}

std::string json_of(const yaml::Node& node) {
  if (node.kind == yaml::Node::Kind::null) return "null";
  if (node.scalar()) {
    if (const auto truth = parse_bool(node.text).value; truth && node.plain) return *truth ? "true" : "false";
    return node.plain && (node.text == "null" || is_json_number(node.text)) ? node.text : json_string(node.text);
  }
  std::string out;
  for (std::size_t i = 0; i < node.items.size(); ++i) {
    if (i > 0) out += ",";
    if (node.map()) out += json_string(node.keys[i].text) + ":";
    out += json_of(node.items[i]);
  }
  return node.map() ? "{" + out + "}" : "[" + out + "]";
}

}  // namespace

std::string decode_body(const yaml::Node& node, std::string_view key, Problems& problems) {
  const yaml::Node& type = node.map() ? value_in(node, "type") : node;
  if (&type == &node || !type.scalar())
    problems.add(node, std::string{key} + ": expected the body of a message with its type, as in {type: read}, not " +
                           (node.map() ? "a body without one" : kind_in_words(node)));
  return json_of(node);
}

void KeyReader::read(std::string_view key, PlannedEvent& out, format::AskedNode) const {
  const yaml::Node* node = fields_.find(key);
  if (node == nullptr) return;
  for (const auto& word : format::kAskedRoles)
    if (node->text == word.text && !context_.members.contains(node->text)) out.role = word.value;
  if (!out.role) out.from = decode_member(*node, key, format::texts_of(format::kAskedRoles), context_).value_or(0);
}

void decode_request(Fields& fields, Context& context) {
  PlannedEvent event;
  event.from = 0;  // if `to` is a role, or missing
  format::request_keys(event, KeyReader{fields, context});
  fields.finish();
  context.scenario.events.push_back(std::move(event));
}

}  // namespace sim
