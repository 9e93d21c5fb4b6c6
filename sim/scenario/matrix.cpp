#include "sim/scenario/matrix.hpp"

#include <algorithm>
#include <set>

#include "sim/scenario/short_forms.hpp"

namespace sim {
namespace {

constexpr std::size_t kMostVariants = 1000, kLongestPath = 100;

std::string in_double_quotes(const std::string& text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\' || c == '\n') out += '\\';
    out += c == '\n' ? 'n' : c;
  }
  return out + '"';
}

// As YAML, on one line.
std::string flow_text(const yaml::Node& node) {
  if (node.kind == yaml::Node::Kind::null) return "null";
  const bool plain = node.plain && node.text.find_first_of(",[]{}\n") == std::string::npos;
  if (node.scalar()) return plain ? node.text : in_double_quotes(node.text);
  std::string text;
  for (std::size_t i = 0; i < node.items.size(); ++i)
    text += (i == 0 ? "" : ", ") + (node.map() ? flow_text(node.keys[i]) + ": " : "") + flow_text(node.items[i]);
  return node.map() ? "{" + text + "}" : "[" + text + "]";
}

// A key may have dots of its own, as the name of a file does.
std::string_view first_step(const yaml::Node& parent, std::string_view path) {
  std::string_view step = path.substr(0, path.find('.'));
  for (const yaml::Node& key : parent.keys)
    if (key.text.size() > step.size() && (path == key.text || path.starts_with(key.text + '.')))
      step = path.substr(0, key.text.size());
  return step;
}

// A list adds all of its items. A key without a value counts as an empty list.
bool append(yaml::Node& list, const yaml::Node& value) {
  if (list.scalar() || !list.keys.empty()) return false;
  list.kind = yaml::Node::Kind::list;
  if (value.list())
    list.items.insert(list.items.end(), value.items.begin(), value.items.end());
  else if (value.kind != yaml::Node::Kind::null)
    list.items.push_back(value);
  return true;
}

}  // namespace

Matrix::Matrix(const yaml::Node& root, Problems& problems) : problems_{problems} {
  const std::size_t index = root.index_of("matrix");
  if (index == root.keys.size()) return;
  const yaml::Node& matrix = root.items[index];
  const Fields checked(matrix, "matrix", problems);  // that it is a map, with each key once
  for (std::size_t i = 0; i < matrix.keys.size() && problems.none(); ++i) {
    const yaml::Node &path = matrix.keys[i], &values = matrix.items[i];
    if (!values.list() || values.items.empty())
      problems.add(path,
                   "matrix: " + quoted(path.text) + " needs a list of values, as in 'group.quorum: [majority, none]'");
    std::set<std::string> seen;
    for (const yaml::Node& value : values.items)
      if (!seen.insert(flow_text(value)).second) problems.add(value, "matrix: this value is here twice; keep one");
    axes_.push_back({path, values.items});
    if (size() > kMostVariants || axes_.size() > kMostVariants)
      problems.add(path, "matrix: more than 1000 variants or paths; for seeds there is --seeds");
  }
}

void Matrix::set(const std::string& assignment, Composer& composer) {
  const std::size_t equals = assignment.find('=');
  const std::string path = assignment.substr(0, equals);
  const std::optional<yaml::Node> value = composer.parse({"--set " + path, assignment.substr(equals + 1)});
  if (!value) return;
  const auto same = std::ranges::find_if(axes_, [&](const Axis& axis) { return axis.path.text == path; });
  const bool adds_again = path.ends_with(".+") && !set_paths_.insert(path).second;
  if (same == axes_.end() || adds_again)
    return axes_.push_back({node_at(*value, yaml::Node::Kind::scalar, path), {*value}, false});
  if (same->chosen_from.empty()) same->chosen_from = same->values;
  if (std::ranges::count(same->chosen_from, flow_text(*value), flow_text) == 0) same->chosen_from.clear();
  same->values = {*value};
}

Matrix Matrix::whole(Problems& problems) const {
  std::vector<Axis> axes = axes_;
  for (Axis& axis : axes)
    if (!axis.chosen_from.empty()) axis.values = axis.chosen_from;
  return {std::move(axes), problems};
}

std::size_t Matrix::size() const {
  std::size_t size = 1;
  for (const Axis& axis : axes_) size *= axis.values.size();
  return size;
}

std::string Matrix::mistake_in(const Axis& axis) const {
  const std::string& path = axis.path.text;
  if (path.size() > kLongestPath || path.starts_with("include") || path.starts_with("matrix"))
    return "cannot be set; name a value of the scenario, such as group.quorum";
  if (path.starts_with("x-")) return "has no effect, since aliases are copies; name the place where it is used";
  if (path.find('[') != std::string::npos) return "is no path; write it as in faults.0.at";
  for (const Axis* earlier = axes_.data(); earlier != &axis; ++earlier)
    if (earlier->path.text.starts_with(path + "."))
      return "would undo " + quoted(earlier->path.text) + "; set single keys";
  return "";
}

std::vector<std::string> Matrix::apply(std::size_t variant, yaml::Node& root) const {
  std::vector<std::string> assignments;
  std::size_t stride = size();
  for (const Axis& axis : axes_) {
    const auto& [path, values, listed, chosen_from] = axis;
    stride /= values.size();
    const yaml::Node& value = values[variant / stride % values.size()];
    if (const std::string mistake = mistake_in(axis); !mistake.empty())
      problems_.add(path, quoted(path.text) + " " + mistake);
    else
      assign(root, written_out_path(root, path.text), axis, value);
    assignments.push_back(path.text + "=" + flow_text(value));
  }
  return assignments;
}

// Maps on the way are made, items of lists only by `+`. `null` removes a key or an item.
void Matrix::assign(yaml::Node& parent, std::string_view rest, const Axis& axis, const yaml::Node& value) const {
  const yaml::Node& path = axis.path;
  const bool names_file = path.text == "files." + std::string{rest};
  const std::string_view step = names_file ? rest : first_step(parent, rest);
  const bool last = step.size() == rest.size();
  if (rest == "+") {
    if (!append(parent, value))
      problems_.add(path, quoted(path.text) + ": `+` adds to a list, but this is " + kind_in_words(parent));
    return;
  }
  const bool removes = last && value.kind == yaml::Node::Kind::null;
  if (removes && parent.map()) {
    if (!take_key(parent, step) && !axis.listed)
      problems_.add(path, quoted(path.text) + " is not in the file, so it cannot be removed");
    return;
  }
  const std::uint64_t index = parent.map() ? parent.index_of(step) : parse_count(step).value.value_or(UINT64_MAX);
  if (parent.map() && index == parent.keys.size()) {
    parent.keys.push_back(node_at(path, yaml::Node::Kind::scalar, step));
    parent.items.push_back(node_at(path, yaml::Node::Kind::map));
  }
  if (index >= parent.items.size())
    return problems_.add(path, quoted(path.text) + ": there is no " + quoted(step) + " in " + kind_in_words(parent) +
                                   (parent.list() ? " of " + std::to_string(parent.items.size()) +
                                                        "; items count from 0, and `+` adds one"
                                                  : ""));
  yaml::Node& item = parent.items[static_cast<std::size_t>(index)];
  if (removes)
    parent.items.erase(parent.items.begin() + static_cast<std::ptrdiff_t>(index));
  else if (last)
    item = value;
  else
    assign(item, rest.substr(step.size() + 1), axis, value);
}

}  // namespace sim
