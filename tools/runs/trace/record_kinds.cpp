#include "tools/runs/trace/record_kinds.hpp"

#include "sim/base/text/json.hpp"
#include "tools/runs/trace/records_json.hpp"

namespace tools {
namespace {

std::vector<RecordKind> read_kinds() {
  const Json table = Json::parse(records_json());
  std::vector<RecordKind> kinds;
  for (const auto& [name, kind] : table["kinds"].items()) {
    kinds.push_back({name, kind["meaning"], {}});
    for (const auto& [condition, text] : kind["text"].items()) kinds.back().texts.emplace_back(condition, text);
  }
  return kinds;
}

}  // namespace

const std::vector<RecordKind>& record_kinds() {
  static const std::vector<RecordKind> kinds = read_kinds();
  return kinds;
}

}  // namespace tools
