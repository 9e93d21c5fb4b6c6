#include "sim/scenario/workloads.hpp"

#include <algorithm>

namespace sim {
namespace {

const std::vector<TestWorkload>& workloads() {
  using Field = FieldType;
  using enum AnswerType;
  // clang-format off
  static const std::vector<TestWorkload> all{
      {.name = "echo", .model = DataModel::echo, .requests = {{"echo", {{"echo"}}, "echo", any}},
       .fits_commands = true, .always_available = true},
      {.name = "unique-ids", .model = DataModel::ids, .requests = {{"generate", {}, "id", any}}, .fits_commands = true},
      {.name = "broadcast", .model = DataModel::broadcast,
       .requests = {{"broadcast", {{"message"}}}, {"read", {}, "messages", list},
                    {.type = "topology", .fields = {{"topology"}}, .sets_up = true}},
       .reads_at_end = true, .fits_commands = true},
      {.name = "g-set", .model = DataModel::set, .requests = {{"add", {{"element"}}}, {"read", {}, "value", list}},
       .reads_at_end = true, .fits_commands = true},
      {.name = "g-counter", .model = DataModel::counter,
       .requests = {{"add", {{"delta", Field::amount}}}, {"read", {}, "value", integer}},
       .reads_at_end = true, .fits_commands = true},
      {.name = "pn-counter", .model = DataModel::counter,
       .requests = {{"add", {{"delta", Field::difference}}}, {"read", {}, "value", integer}},
       .reads_at_end = true, .fits_commands = true},
      {.name = "lin-kv", .model = DataModel::registers,
       .requests = {{"read", {{"key"}}, "value", any}, {"write", {{"key"}, {"value"}}},
                    {"cas", {{"key"}, {"from"}, {"to"}}}},
       .fits_commands = true},
      {.name = "kafka", .model = DataModel::logs,
       .requests = {{"send", {{"key", Field::text}, {"msg"}}, "offset", integer},
                    {"poll", {{"offsets", Field::offsets}}, "msgs", messages},
                    {"commit_offsets", {{"offsets", Field::offsets}}},
                    {"list_committed_offsets", {{"keys", Field::texts}}, "offsets", offsets}},
       .reads_at_end = true},
      {.name = "txn-list-append", .model = DataModel::txn_lists,
       .requests = {{"txn", {{"txn", Field::appends}}, "txn", appends}}},
      {.name = "txn-rw-register", .model = DataModel::txn_registers,
       .requests = {{"txn", {{"txn", Field::writes}}, "txn", registers}}},
      {.name = "total-order", .model = DataModel::events,
       .requests = {{"submit", {{"event", Field::text}, {"depends_on", Field::texts}}}}},
      {.name = "causal-order", .model = DataModel::events,
       .requests = {{"submit", {{"event", Field::text}, {"depends_on", Field::texts}}}}, .orders_may_differ = true},
      {.name = "mutex", .model = DataModel::locks,
       .requests = {{"acquire", {{"key"}, {"owner"}}}, {"release", {{"key"}, {"owner"}}}}, .fits_commands = true},
      {.name = "bank", .model = DataModel::accounts,
       .requests = {{"transfer", {{"from"}, {"to"}, {"amount", Field::amount}}}, {"read", {}, "value", balances}},
       .reads_at_end = true, .fits_commands = true},
  };
  // clang-format on
  return all;
}

}  // namespace

const RequestForm* TestWorkload::request(std::string_view type) const {
  const auto found = std::ranges::find(requests, type, &RequestForm::type);
  return found == requests.end() ? nullptr : &*found;
}

std::span<const std::string_view> workload_names() {
  static const auto names = [] {
    std::vector<std::string_view> out;
    for (const TestWorkload& workload : workloads()) out.push_back(workload.name);
    return out;
  }();
  return names;
}

const TestWorkload& workload_named(std::string_view name) {
  static const TestWorkload none;
  const auto found = std::ranges::find(workloads(), name, &TestWorkload::name);
  return found == workloads().end() ? none : *found;
}

}  // namespace sim
