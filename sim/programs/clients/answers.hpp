// What an answer, or none, says about an operation.
#pragma once

#include "sim/judge/operations/operation.hpp"

namespace tools {

// `request`, `answer`: bodies. Whether the answer has the right form is for the checker to say.
[[nodiscard]] Operation::Result result_of(const Json& request, const Json& answer);
// Of an operation whose outcome is unclear: a read had no effect, so it has failed.
[[nodiscard]] Operation::Result result_without_answer(const Json& request);

// It has succeeded, or was refused for the state of the data, as a read of a key that does not exist.
[[nodiscard]] bool tells_state(const Operation& operation);

}  // namespace tools
