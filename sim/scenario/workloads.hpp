// One description of each workload by which clients test programs: its requests, their answers, and how it is judged.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sim {

// What the programs implement. Each has a generator (sim/programs/clients) and a checker (sim/judge/histories).
enum class DataModel : std::uint8_t {
  none,
  echo,
  ids,
  broadcast,
  set,
  counter,
  registers,
  logs,
  txn_lists,
  txn_registers,
  events,
  locks,
  accounts
};

// The accounts of `bank` are numbered from 0.
constexpr std::uint32_t kBankAccounts = 5;
constexpr std::int64_t kFirstBalance = 20;

enum class FieldType : std::uint8_t { any, text, texts, amount, difference, offsets, appends, writes };
enum class AnswerType : std::uint8_t { nothing, any, integer, list, offsets, messages, appends, registers, balances };

struct RequestField {
  std::string name;
  FieldType type = FieldType::any;
};

struct RequestForm {
  std::string_view type;
  std::vector<RequestField> fields{};
  std::string_view result{};  // the one field that the answer has beside its type, if any
  AnswerType answer = AnswerType::nothing;
  bool sets_up = false;  // it comes before the test, and is in no history
};

struct TestWorkload {
  std::string_view name{};
  DataModel model = DataModel::none;
  std::vector<RequestForm> requests{};
  bool reads_at_end = false;       // these reads must show all that was acknowledged
  bool fits_commands = false;      // `program` may be a command line for each request
  bool always_available = false;   // a node that runs must answer, whatever its links are
  bool orders_may_differ = false;  // of the events that the nodes deliver

  [[nodiscard]] const RequestForm* request(std::string_view type) const;  // or null
  [[nodiscard]] bool has_transactions() const { return request("txn") != nullptr; }
  [[nodiscard]] bool reads_sets() const { return model == DataModel::broadcast || model == DataModel::set; }
};

constexpr std::string_view kFinalRead = "read";  // the type of request, where one shows all that a node has

// The errors that tell the state of the data: no such key, it exists, it has another value.
inline constexpr std::array kErrorsAboutData{20, 21, 22};

// The type under which the service of a request is owed. Reads must not stand in for transactions that write.
// `body`: as compact JSON.
inline std::string owed_type(const std::string& type, std::string_view body) {
  const auto has = [&](std::string_view step) { return body.find(step) != std::string_view::npos; };
  return type == "txn" && !has("[\"append\",") && !has("[\"w\",") ? "read-only txn" : type;
}

std::span<const std::string_view> workload_names();
// Any other name has no model and no requests.
const TestWorkload& workload_named(std::string_view name);

inline bool has_model(std::string_view workload, DataModel model) {
  return workload_named(workload).model == model;
}

}  // namespace sim
