#include "sim/scenario/compose.hpp"
#include "sim/scenario/text_check.hpp"

#include <algorithm>

namespace sim {
namespace {

constexpr std::size_t kMostIncludes = 32;

// Fills in what `own` leaves open. A latency is one value, though it may be written as a map.
void inherit(yaml::Node& own, yaml::Node base) {
  if (!own.map() || !base.map()) return;
  std::map<std::string, std::size_t> places;
  for (std::size_t i = 0; i < own.keys.size(); ++i) places.emplace(own.keys[i].text, i);
  std::vector<std::string> removed;
  for (std::size_t i = 0; i < base.keys.size(); ++i) {
    const auto place = places.find(base.keys[i].text);
    if (place == places.end()) {
      own.keys.push_back(std::move(base.keys[i]));
      own.items.push_back(std::move(base.items[i]));
    } else if (own.items[place->second].kind == yaml::Node::Kind::null) {
      removed.push_back(place->first);
    } else if (place->first != "latency") {
      inherit(own.items[place->second], std::move(base.items[i]));
    }
  }
  for (const std::string& key : removed) take_key(own, key);
}

// A pipe is in no folder: then paths count from the working directory.
std::string path_beside(const std::string& file, const std::string& name) {
  if (name.starts_with('/') || file == "/dev/stdin" || file.starts_with("/dev/fd/")) return name;
  return file.substr(0, file.find_last_of('/') + 1) + name;
}

}  // namespace

std::optional<yaml::Node> take_key(yaml::Node& map, std::string_view key) {
  const std::size_t index = map.index_of(key);
  if (index == map.keys.size()) return std::nullopt;
  yaml::Node value = std::move(map.items[index]);
  map.keys.erase(map.keys.begin() + static_cast<std::ptrdiff_t>(index));
  map.items.erase(map.items.begin() + static_cast<std::ptrdiff_t>(index));
  return value;
}

std::optional<yaml::Node> Composer::compose(std::string_view text, const std::string& file) {
  std::optional<yaml::Node> root = parse(text, nullptr);
  if (root) add_includes(*root, file);
  return root;
}

std::optional<yaml::Node> Composer::parse(yaml::Source source) {
  source.text = yaml::text_to_parse(std::move(source.text));
  const yaml::Source& kept = sources_.emplace_back(std::move(source));
  return parse(kept.text, &kept);
}

std::optional<yaml::Node> Composer::parse(std::string_view text, const yaml::Source* source) {
  auto parsed = yaml::parse(text, source);
  if (auto* tree = std::get_if<yaml::Node>(&parsed)) return std::move(*tree);
  const auto& refused = std::get<yaml::Refusal>(parsed);
  problems_.add(refused.line, refused.column, refused.message, source);
  return std::nullopt;
}

void Composer::add_includes(yaml::Node& root, const std::string& file) {
  const std::optional<yaml::Node> names = take_key(root, "include");
  if (!names || names->kind == yaml::Node::Kind::null) return;
  if (const auto more = take_key(root, "include"))
    problems_.add(*more, "key 'include' is here twice; write a list, as in [a.yaml, b.yaml]");
  open_.push_back(file);
  yaml::Node base;
  for (const yaml::Node& name : names->list() ? names->items : std::vector{*names}) {
    std::optional<yaml::Node> next = read(name);
    if (!next) break;
    if (!next->map()) problems_.add(*next, "an included file has keys with values, not " + kind_in_words(*next));
    add_includes(*next, next->source->name);
    inherit(*next, std::move(base));
    base = std::move(*next);
  }
  open_.pop_back();
  for (const char* key : {"name", "description"}) take_key(base, key);  // they are about the other file
  inherit(root, std::move(base));
}

std::optional<yaml::Node> Composer::read(const yaml::Node& name) {
  const auto refuse = [&](const std::string& why) { return problems_.add(name, "include: " + why), std::nullopt; };
  if (name.text.empty()) return refuse("expected the name of a file, not " + kind_in_words(name));
  if (files_ == nullptr) return refuse("there are no files here; write its keys into this text");
  const std::string path = path_beside(open_.back(), name.text);
  if (std::ranges::count(open_, path) > 0) return refuse(quoted(name.text) + " would include itself");
  if (included_.size() == kMostIncludes) return refuse("more than 32 files; does one include itself?");
  included_.push_back(path);
  Parsed<std::string> text = files_->read(path);
  return text.value ? parse({path, std::move(*text.value)}) : refuse(text.problem);
}

}  // namespace sim
