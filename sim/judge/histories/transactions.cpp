#include "sim/judge/histories/transactions.hpp"

namespace tools {

Transactions::Transactions(const History& history) {
  for (const Operation& each : history)
    if (const auto steps = each.request.find("txn"); steps != each.request.end())
      for (const Json& step : *steps) writes_zero_ = writes_zero_ || (step[0] != "r" && step[2] == 0);
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Operation& each = history[i];
    if (each.request.at("type") != "txn") continue;
    const bool answered = each.result == Operation::Result::ok;
    Transaction transaction{i, each.result, answered, each.begin, answered ? each.end : core::Instant::never()};
    for (const Json& step : answered ? each.answer.at("txn") : each.request.at("txn")) {
      if (answered || step[0] != "r") transaction.accesses.push_back(access(step, answered));
    }
    all_.push_back(std::move(transaction));
    add_writes(static_cast<std::uint32_t>(all_.size() - 1));
  }
}

// Clients write 1, 2, ... Many published programs, most of them in Go, read 0 from a key without a value, and Maelstrom
// lets them.
Access Transactions::access(const Json& step, bool answered) {
  Access made{step[0] != "r", keys_.number(step[1])};
  if (made.write || (answered && !step[2].is_null() && !step[2].is_array() && (step[2] != 0 || writes_zero_))) {
    made.values.push_back(values_.number(step[2]));
  } else if (step[2].is_array()) {
    for (const Json& each : step[2]) made.values.push_back(values_.number(each));
  }
  return made;
}

void Transactions::add_writes(std::uint32_t transaction) {
  std::map<std::uint32_t, ValueWrite*> last;  // by key
  for (const Access& each : all_[transaction].accesses) {
    if (!each.write) continue;
    const auto [write, is_new] = writes_.try_emplace({each.key, each.values.front()}, ValueWrite{transaction, false});
    ambiguous_ = ambiguous_ || !is_new;
    last[each.key] = &write->second;
  }
  for (const auto& [key, write] : last) write->last = true;
}

const ValueWrite* Transactions::writer(std::uint32_t key, std::uint32_t value) const {
  const auto found = writes_.find({key, value});
  return found == writes_.end() ? nullptr : &found->second;
}

void Transactions::on_read_by_other(std::uint32_t writer) {
  if (all_[writer].result == Operation::Result::unknown) all_[writer].committed = true;
}

std::string transaction_text(const History& history, const Contradictions& found, std::size_t operation) {
  return "transaction " + std::to_string(operation) + " (" + found.node(history[operation]) + ", " +
         found.time_text(history[operation].begin) + ")";
}

}  // namespace tools
