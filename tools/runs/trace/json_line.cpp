#include "tools/runs/trace/json_line.hpp"

namespace tools {

JsonLine& JsonLine::texts(std::string_view name, const std::vector<std::string>& values) {
  key(name);
  out_ += '[';
  for (const std::string& value : values) {
    if (&value != values.data()) out_ += ',';
    append_json(out_, value);
  }
  out_ += ']';
  return *this;
}

}  // namespace tools
