// Checks `bank` as Jepsen does: in each read the balances have the same total, and none is negative. A bank that
// ignores transfers would pass that. So where the first balances are known, final reads must also show the transfers.
#include <map>
#include <optional>
#include <set>

#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/operations/values.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {
namespace {

class BankChecker {
 public:
  BankChecker(const History& history, const HistoryRules& options, Contradictions& found)
      : history_{history}, options_{options}, found_{found}, total_{options.total} {
    for (std::size_t i = 0; i < history.size(); ++i) {
      const Operation& one = history[i];
      if (one.request["type"] == "transfer") {
        accounts_.insert({key_text(one.request["from"]), key_text(one.request["to"])});
        if (one.result != Operation::Result::failed) transfers_.push_back(&one);
      } else if (one.result == Operation::Result::ok) {
        reads_.emplace(one.end, i);
      }
    }
  }

  void check() {
    if (reads_.empty()) return found_.add_not_decided("no read was answered, so nothing shows the balances");
    const bool from_file = !options_.clients.empty();
    const Json first = from_file ? history_[reads_.begin()->second].answer["value"]
                                 : Json(std::vector<std::int64_t>(sim::kBankAccounts, sim::kFirstBalance));
    first_ = balances_in(first);
    for (const auto& [account, balance] : first_) accounts_.insert(account);
    if (from_file && !total_) total_from_ = reads_.begin()->second;
    if (!total_) total_ = total_of(first_);
    for (const auto& [end, i] : reads_) check_read(i);
    if (!from_file && found_.empty()) check_final_reads();
  }

 private:
  using Balances = std::map<std::string, std::int64_t>;  // by account

  static Balances balances_in(const Json& value) {
    if (value.is_object()) return value.get<Balances>();
    Balances balances;
    for (std::size_t i = 0; i < value.size(); ++i) balances[std::to_string(i)] = value[i].get<std::int64_t>();
    return balances;
  }

  // Nothing if it overflows.
  static std::optional<std::int64_t> total_of(const Balances& balances) {
    std::int64_t total = 0;
    for (const auto& [account, balance] : balances)
      if (__builtin_add_overflow(total, balance, &total)) return std::nullopt;
    return total;
  }

  static std::string total_text(std::optional<std::int64_t> total) {
    return total ? std::to_string(*total) : "beyond 64 bits";
  }

  void check_read(std::size_t i) {
    const Balances balances = balances_in(history_[i].answer["value"]);
    if (const auto total = total_of(balances); total != total_)
      found_.add("wrong-total",
                 describe(i) + "the total is " + total_text(total) + ", not " + total_text(total_) +
                     (total_from_ ? " as in the first read" : ""),
                 {total_from_.value_or(i), i});
    for (const auto& [account, balance] : balances) {
      if (!accounts_.contains(account))
        return found_.add("unknown-account", describe(i) + "there is no account " + shortened(account), {i});
      if (balance < 0 && !options_.negative_balances)
        return found_.add("negative-balance", describe(i, account, balance), {i});
    }
  }

  void check_final_reads() {
    bool any = false;
    for (const auto& [end, i] : reads_) {
      if (!history_[i].last) continue;
      check_transfers(i);
      any = true;
    }
    if (!any) found_.add_not_decided("no final read was answered, so nothing shows whether all transfers were kept");
  }

  void check_transfers(std::size_t read) {
    Balances least = first_, most = first_, balances = balances_in(history_[read].answer["value"]);
    for (const Operation* transfer : transfers_) {
      const std::string from = key_text(transfer->request["from"]), to = key_text(transfer->request["to"]);
      const auto amount = transfer->request["amount"].get<std::int64_t>();
      least[from] -= amount;
      most[to] += amount;
      if (transfer->end >= history_[read].begin) continue;  // it may not have taken effect
      most[from] -= amount;
      least[to] += amount;
    }
    for (const std::string& account : accounts_) {
      const std::int64_t balance = balances[account], low = least[account], high = most[account];
      if (balance >= low && balance <= high) continue;
      return found_.add("wrong-balance",
                        describe(read, account, balance) + ", but the transfers leave " + std::to_string(low) +
                            (low == high ? "" : " to " + std::to_string(high)),
                        {read});
    }
  }

  [[nodiscard]] std::string describe(std::size_t i) const {
    const Operation& read = history_[i];
    return found_.node(read) + " answered a read at " + found_.time_text(read.end) + " with " +
           shortened(canonical(read.answer["value"])) + ": ";
  }
  [[nodiscard]] std::string describe(std::size_t i, const std::string& account, std::int64_t balance) const {
    return describe(i) + "account " + shortened(account) + " has " + std::to_string(balance);
  }

  const History& history_;
  const HistoryRules& options_;
  Contradictions& found_;
  std::optional<std::int64_t> total_;
  std::optional<std::size_t> total_from_;  // the read that it is taken from
  Balances first_;
  std::set<std::string> accounts_;                   // those in first_, and in any transfer
  std::vector<const Operation*> transfers_;          // that have not failed
  std::multimap<core::Instant, std::size_t> reads_;  // that were answered, by their end
};

}  // namespace

void check_bank(const History& history, const HistoryRules& options, Contradictions& found) {
  BankChecker{history, options, found}.check();
}

}  // namespace tools
