#include "sim/programs/clients/answers.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>

#include "sim/scenario/workloads.hpp"

namespace tools {

Operation::Result result_of(const Json& request, const Json& answer) {
  constexpr std::int64_t kDefinite[] = {1, 10, 11, 12, 14, 20, 21, 22, 30};  // the operation had no effect
  if (answer.value("type", Json()) != "error") return Operation::Result::ok;
  const Json code = answer.value("code", Json());
  const bool definite = std::find(std::begin(kDefinite), std::end(kDefinite), code) != std::end(kDefinite);
  return definite ? Operation::Result::failed : result_without_answer(request);
}

Operation::Result result_without_answer(const Json& request) {
  const Json& type = request["type"];
  const bool reads = type == "read" || type == "poll" || type == "list_committed_offsets";
  return reads ? Operation::Result::failed : Operation::Result::unknown;
}

bool tells_state(const Operation& operation) {
  if (operation.result != Operation::Result::failed) return operation.result == Operation::Result::ok;
  const Json code = operation.answer.is_object() ? operation.answer.value("code", Json()) : Json();
  return std::ranges::any_of(sim::kErrorsAboutData, [&](int about_data) { return code == about_data; });
}

}  // namespace tools
