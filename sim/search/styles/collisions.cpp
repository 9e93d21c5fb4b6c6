#include "sim/search/styles/collisions.hpp"

#include <algorithm>
#include "sim/scenario/request_commands.hpp"
#include "sim/scenario/workloads.hpp"

namespace sim {

Collisions::Collisions(Draft& draft, Duration hop)
    : draft_{draft}, hop_{hop}, with_cas_{!draft.random.one_in(4) && !lacks_cas(draft.out)} {}

void Collisions::ask(Duration at, Member node, const std::string& type, const std::string& fields) {
  PlannedEvent request{.name = {}, .from = node, .at = std::max(at, Duration{}), .after = {}};
  request.request = R"({"type":")" + type + "\"," + fields + "}";
  requests_.emplace(at, std::move(request));
}

void Collisions::add(Duration at, const std::vector<Member>& nodes) {
  if (judges_order(*draft_.out.test)) {
    for (const Member node : nodes) ask(at, node, "submit", R"("event":"e)" + new_value() + R"(","depends_on":[])");
    return;
  }
  const std::string key = "\"key\":" + std::to_string(keys_++);
  const Duration first = at - draft_.between(hop_ * 8, hop_ * 12),
                 last = draft_.until + draft_.between(draft_.timeout * 2, draft_.timeout * 5 / 2);
  if (nodes.size() > 1) ask(first, draft_.any_node(), "write", key + ",\"value\":0");
  for (const Member node : nodes) {
    if (nodes.size() > 1 && with_cas_)
      ask(at, node, "cas", key + R"(,"from":0,"to":)" + new_value());
    else if (nodes.size() == 1 || draft_.random.below(5) < 2)
      ask(at, node, "write", key + ",\"value\":" + new_value());
    else
      ask(at, node, "read", key);
  }
  ask(last, draft_.any_node(), "read", key);
}

void Collisions::end() {
  constexpr std::uint32_t kClientsOfNode = 30;
  TestLoad& test = *draft_.out.test;
  if ((!has_model(test.test, DataModel::registers) && !judges_order(test)) || draft_.has_fixed_load()) return;
  add(draft_.until + draft_.timeout * 2, draft_.shuffled_nodes());
  for (const auto& [at, request] : requests_) draft_.out.events.push_back(request);
  test.concurrency = kClientsOfNode * static_cast<std::uint32_t>(draft_.nodes());
}

}  // namespace sim
