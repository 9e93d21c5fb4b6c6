// The checkers of the workloads. REQUIRES, for all: no answer is malformed (answers.hpp).
#pragma once

#include "sim/judge/histories/check.hpp"
#include "sim/judge/histories/contradictions.hpp"

namespace tools {

void check_echo(const History& history, const HistoryRules& options, Contradictions& found);
void check_unique_ids(const History& history, const HistoryRules& options, Contradictions& found);
void check_broadcast(const History& history, const HistoryRules& options, Contradictions& found);
void check_g_set(const History& history, const HistoryRules& options, Contradictions& found);
void check_counter_reads(const History& history, const HistoryRules& options, Contradictions& found);
void check_counter(const History& history, const HistoryRules& options, Contradictions& found);
void check_lin_kv(const History& history, const HistoryRules& options, Contradictions& found);
void check_kafka(const History& history, const HistoryRules& options, Contradictions& found);
void check_committed_offsets(const History& history, Contradictions& found);  // a part of that
void check_list_append(const History& history, const HistoryRules& options, Contradictions& found);
void check_rw_register(const History& history, const HistoryRules& options, Contradictions& found);
void check_mutex(const History& history, const HistoryRules& options, Contradictions& found);
void check_bank(const History& history, const HistoryRules& options, Contradictions& found);

}  // namespace tools
