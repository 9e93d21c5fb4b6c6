#include "sim/judge/histories/transaction_rules.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace tools {

void TransactionRules::on_read(std::uint32_t reader, std::uint32_t key, std::uint32_t value, bool newest) {
  const auto read = [&] { return "read " + transactions_.value(value) + " from key " + transactions_.key(key); };
  const ValueWrite* write = transactions_.writer(key, value);
  if (write == nullptr)
    return report("unwritten-value", reader,
                  read() + ", which nobody had written; a key without a value reads as null");
  if (write->by == reader || !forbidden().dirty_reads()) return;
  transactions_.on_read_by_other(write->by);
  if (transactions_[write->by].result == Operation::Result::failed) {
    report("G1a", reader, read() + ", but the one that wrote it had failed:", write->by);
  } else if (newest && !write->last) {
    report("G1b", reader, read() + ", but the one that wrote it wrote to that key again:", write->by);
  }
}

void TransactionRules::report(const std::string& rule, std::uint32_t transaction, const std::string& clause) {
  const std::size_t operation = transactions_[transaction].operation;
  found_.add(rule, transaction_text(history_, found_, operation) + " " + clause, {operation});
}

void TransactionRules::report(const std::string& rule, std::uint32_t transaction, const std::string& clause,
                              std::uint32_t other) {
  const std::size_t operation = transactions_[transaction].operation, second = transactions_[other].operation;
  found_.add(
      rule,
      transaction_text(history_, found_, operation) + " " + clause + " " + transaction_text(history_, found_, second),
      {operation, second});
}

void TransactionRules::add(const Dependency& dependency) {
  if (dependency.type == Dependency::Type::overlooked && forbidden_.order != Forbidden::Order::real_time) return;
  if (transactions_[dependency.from].committed && transactions_[dependency.to].committed) graph_.add(dependency);
}

// Only to those transactions of which no other one lies between. Transactions that touch in one instant are concurrent.
void TransactionRules::add_real_time() {
  struct Moment {
    core::Instant at;
    bool end = false;
    std::uint32_t transaction = 0;
    auto operator<=>(const Moment&) const = default;
  };
  std::vector<Moment> moments;
  for (std::uint32_t i = 0; i < transactions_.all().size(); ++i) {
    const Transaction& each = transactions_[i];
    if (!each.committed) continue;
    moments.push_back({each.begin, false, i});
    if (each.end < core::Instant::never()) moments.push_back({each.end, true, i});
  }
  std::sort(moments.begin(), moments.end());
  std::vector<std::uint32_t> ended;  // and no other one began after that and has ended
  for (const Moment& moment : moments) {
    const std::uint32_t now = moment.transaction;
    if (moment.end) {
      std::erase_if(ended, [&](std::uint32_t each) { return transactions_[each].end < transactions_[now].begin; });
      ended.push_back(now);
    } else {
      for (const std::uint32_t each : ended) graph_.add({each, now, Dependency::Type::real_time});
    }
  }
}

void TransactionRules::add_sessions() {
  std::map<std::uint32_t, std::uint32_t> last;  // that was acknowledged, by client
  for (std::uint32_t i = 0; i < transactions_.all().size(); ++i) {
    const std::uint32_t client = history_[transactions_[i].operation].client;
    if (const auto before = last.find(client); before != last.end())
      add({before->second, i, Dependency::Type::real_time});
    if (transactions_[i].result == Operation::Result::ok) last[client] = i;
  }
}

void TransactionRules::check_future_reads() {
  for (std::uint32_t i = 0; i < transactions_.all().size(); ++i) {
    const std::vector<Access>& all = transactions_[i].accesses;
    for (auto write = all.begin(); write != all.end(); ++write) {
      const auto foresees = [&](const Access& read) {
        return !read.write && read.key == write->key && std::ranges::count(read.values, write->values.front()) > 0;
      };
      if (write->write && std::any_of(all.begin(), write, foresees))
        report("future-read", i,
               "read " + transactions_.value(write->values.front()) + " from key " + transactions_.key(write->key) +
                   " before it wrote that itself");
    }
  }
}

// Whichever of the two wrote first, the other one has missed that. No cycle shows it while their order is unknown.
void TransactionRules::check_lost_updates() {
  std::map<std::pair<std::uint32_t, std::vector<std::uint32_t>>, std::uint32_t> replaced_by;  // by key and version
  for (std::uint32_t i = 0; i < transactions_.all().size(); ++i) {
    std::map<std::uint32_t, const Access*> read;  // by key; null: it has written the key
    for (const Access& each : transactions_[i].accesses) {
      const Access*& before = read.try_emplace(each.key, each.write ? nullptr : &each).first->second;
      if (before == nullptr) continue;
      const Access& version = *std::exchange(before, each.write ? nullptr : &each);
      if (!each.write) continue;
      if (const auto [other, first] = replaced_by.try_emplace({each.key, version.values}, i); !first)
        report("lost-update", i, "read and replaced the same version of key " + transactions_.key(each.key) + " as",
               other->second);
    }
  }
}

void TransactionRules::check_cycles() {
  if (forbidden_.dirty_reads() && !forbidden_.fractured_reads) check_future_reads();  // else they are `internal`
  if (forbidden_.order == Forbidden::Order::real_time) add_real_time();
  if (forbidden_.order == Forbidden::Order::session) add_sessions();
  const DependencyCycle cycle = graph_.forbidden_cycle(forbidden_);
  if (cycle.dependencies.empty()) {
    if (forbidden_.lost_updates) check_lost_updates();
    if (graph_.full()) found_.add_not_decided("the transactions have too many dependencies");
    return;
  }
  std::vector<std::size_t> operations;
  operations.reserve(cycle.dependencies.size());
  for (const Dependency& each : cycle.dependencies) operations.push_back(transactions_[each.from].operation);
  found_.add(cycle.anomaly, "these transactions fit no order: " + describe(cycle), std::move(operations));
}

// Weaker models do not mind what a read has missed. There, writes can follow any order of the transactions.
void TransactionRules::check_version_orders(const VersionsByKey& versions) {
  if (!forbidden_.fractured_reads || !found_.empty()) return;
  VersionOrders orders = try_version_orders(versions, transactions_, forbidden_, graph_);
  if (!orders.decided)
    found_.add_untested("the writes have too many orders to try them all, so the check may miss anomalies");
  if (!orders.cycles.empty()) report_orders(std::move(orders.cycles));
}

// The anomaly is named after the mildest cycle, since no worse one is proved.
void TransactionRules::report_orders(std::vector<std::vector<Dependency>> cycles) {
  constexpr std::size_t kShown = 4;
  const auto mildness = [](const std::vector<Dependency>& cycle) {
    return std::pair{std::ranges::count_if(cycle, &Dependency::is_read_write),
                     std::ranges::max(cycle, {}, &Dependency::type).type};
  };
  std::string anomaly, text = "in every order of the writes, the transactions form a cycle";
  std::vector<std::size_t> operations;
  for (std::size_t i = 0; i < std::min(cycles.size(), kShown); ++i) {
    const auto next = cycles.begin() + static_cast<std::ptrdiff_t>(i);
    std::iter_swap(next, std::ranges::max_element(next, cycles.end(), {}, mildness));
    DependencyGraph alone{transactions_.all().size()};
    for (const Dependency& each : *next) alone.add(each);
    const DependencyCycle cycle = alone.forbidden_cycle(forbidden_);
    if (i == 0) anomaly = cycle.anomaly;
    text += (i == 0 ? ". Either " : ". Or ") + describe(cycle);
    for (const Dependency& each : cycle.dependencies) operations.push_back(transactions_[each.from].operation);
  }
  if (cycles.size() > kShown) text += ". Other orders have " + counted(cycles.size() - kShown, "more cycle");
  found_.add(anomaly, std::move(text), std::move(operations));
}

// Each transaction has its node and time where it is named first.
std::string TransactionRules::describe(const DependencyCycle& cycle) const {
  std::set<std::uint32_t> named;
  const auto name = [&](std::uint32_t transaction) {
    const std::size_t operation = transactions_[transaction].operation;
    return named.insert(transaction).second ? transaction_text(history_, found_, operation)
                                            : "transaction " + std::to_string(operation);
  };
  std::string text;
  for (const Dependency& each : cycle.dependencies) {
    const std::string from = name(each.from), to = name(each.to);
    text += (&each == &cycle.dependencies.front() ? "" : "; ") + describe(each, from, to);
  }
  return text;
}

std::string TransactionRules::describe(const Dependency& dependency, const std::string& from,
                                       const std::string& to) const {
  const std::string key = "key " + transactions_.key(dependency.key);
  switch (dependency.type) {
    case Dependency::Type::write_write:
      return from + " wrote to " + key + " before " + to;
    case Dependency::Type::write_read:
      return to + " read from " + key + " what " + from + " wrote";
    case Dependency::Type::read_write:
    case Dependency::Type::overlooked:
      return from + " did not see what " + to + " wrote to " + key;
    case Dependency::Type::real_time:
      return from + " was acknowledged before " + to + " began";
  }
  return {};
}

}  // namespace tools
