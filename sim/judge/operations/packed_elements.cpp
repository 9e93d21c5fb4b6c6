#include "sim/judge/operations/packed_elements.hpp"

#include <algorithm>

namespace tools {

const Json* added_element(const Json& request) {
  if (request["type"] == "broadcast") return &request["message"];
  return request["type"] == "add" && request.contains("element") ? &request["element"] : nullptr;
}

std::vector<const Json*> added_elements(const History& history) {
  std::vector<const Json*> elements;
  for (const Operation& each : history)
    if (const Json* element = added_element(each.request)) elements.push_back(element);
  return elements;
}

void ElementPacker::catch_up(const History& history) {
  for (; operations_seen_ < history.size(); ++operations_seen_) {
    const Json* element = added_element(history[operations_seen_].request);
    if (element == nullptr) continue;
    if (element->is_number_unsigned()) {
      const std::pair add{element->get<std::uint64_t>(), add_count_};
      adds_.insert(std::ranges::lower_bound(adds_, add), add);
    }
    ++add_count_;
  }
}

void ElementPacker::pack(const History& history, Operation& read) {
  constexpr std::size_t kLong = 64;  // elements
  if (read.last || read.result != Operation::Result::ok || read.request["type"] != "read") return;
  const auto list = read.answer.find(read.answer.contains("messages") ? "messages" : "value");
  if (list == read.answer.end() || !list->is_array() || list->size() < kLong) return;
  catch_up(history);
  std::vector<char> present(add_count_);
  for (const Json& element : *list) {
    if (!element.is_number_unsigned()) return;
    const auto number = element.get<std::uint64_t>();
    const auto add = std::ranges::lower_bound(adds_, number, {}, [](const auto& each) { return each.first; });
    if (add == adds_.end() || add->first != number) return;
    present[add->second] = 1;
  }
  for (std::uint32_t add = 0; add < add_count_; ++add) {
    if (present[add] == 0) continue;
    if (read.packed.empty() || read.packed.back().second != add) read.packed.emplace_back(add, add);
    ++read.packed.back().second;
  }
  *list = Json::array();
}

}  // namespace tools
