// The expectations that count records and messages: `at_least`, `at_most` and `sent_at_most`.
#pragma once

#include <array>
#include <vector>

#include "sim/judge/verdict/verdict.hpp"
#include "sim/scenario/message_types.hpp"

namespace sim {

using KindCounts = std::array<std::uint64_t, core::kKinds>;

bool counts_types_of_message(const Expect& expect);  // so it needs `sent`

void add_count_answers(const Scenario& scenario, const KindCounts& records, const SentCounts& sent,
                       std::vector<Expectation>& answers);

}  // namespace sim
