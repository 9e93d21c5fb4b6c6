// Checks `txn-list-append`. The longest list that was read of a key shows the order in which it was written; each other
// read must have the beginning of that list. What was acknowledged and is not in it came later. (Kingsbury, Alvaro:
// "Elle", VLDB 2020.) Not known, and so not checked: in which order such later appends came.
#include <algorithm>
#include <map>
#include <set>

#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/histories/transaction_rules.hpp"

namespace tools {

namespace {

using List = std::vector<std::uint32_t>;

bool begins_with(const List& list, const List& beginning) {
  return beginning.size() <= list.size() && std::equal(beginning.begin(), beginning.end(), list.begin());
}

bool ends_with(const List& list, const List& end) {
  return end.size() <= list.size() && std::equal(end.rbegin(), end.rend(), list.rbegin());
}

class AppendChecker {
 public:
  AppendChecker(Transactions& transactions, TransactionRules& rules) : transactions_{transactions}, rules_{rules} {}

  void check() {
    each_read([&](std::uint32_t reader, const Access& read) {
      KeyOrder& order = orders_[read.key];
      if (read.values.size() > order.values.size() || order.values.empty()) order = {read.values, reader, {}};
    });
    for (const auto& [key, order] : orders_) check_elements(order.reader, key, order.values);
    each_read([&](std::uint32_t reader, const Access& read) { check_read(reader, read); });
    if (rules_.forbidden().fractured_reads) {
      for (std::uint32_t i = 0; i < transactions_.all().size(); ++i) check_internal(i);
    }
    find_later_appends();
    for (const auto& [key, order] : orders_) add_writes(key, order);
    each_read([&](std::uint32_t reader, const Access& read) { add_read(reader, read); });
    rules_.check_cycles();
  }

 private:
  using Type = Dependency::Type;

  struct KeyOrder {
    List values;                         // the longest list that was read
    std::uint32_t reader = 0;            // by this transaction
    std::vector<std::uint32_t> later{};  // transactions with committed appends that are not in it
  };

  void each_read(auto&& use) const {
    for (std::uint32_t i = 0; i < transactions_.all().size(); ++i) {
      for (const Access& each : transactions_[i].accesses) {
        if (!each.write) use(i, each);
      }
    }
  }

  void check_elements(std::uint32_t reader, std::uint32_t key, const List& values) {
    std::set<std::uint32_t> before;
    for (const std::uint32_t value : values) {
      rules_.on_read(reader, key, value, false);
      if (!before.insert(value).second)
        rules_.report("duplicate-element", reader,
                      "read " + transactions_.value(value) + " twice in the list of key " + transactions_.key(key));
    }
  }

  void check_read(std::uint32_t reader, const Access& read) {
    const KeyOrder& order = orders_[read.key];
    if (!begins_with(order.values, read.values)) {
      check_elements(reader, read.key, read.values);
      if (rules_.forbidden().dirty_reads())
        rules_.report(
            "incompatible-order", reader,
            "read a list of key " + transactions_.key(read.key) + " that is not the beginning of the one read by",
            order.reader);
    }
    if (!read.values.empty() && transactions_.writer(read.key, read.values.back()) != nullptr)
      rules_.on_read(reader, read.key, read.values.back(), true);
  }

  // A transaction sees its own appends, and no others come between its operations.
  void check_internal(std::uint32_t transaction) {
    struct Known {
      bool read = false;
      List values{};  // if it was read: the whole list; otherwise the transaction's own appends
    };
    std::map<std::uint32_t, Known> known;  // by key
    for (const Access& each : transactions_[transaction].accesses) {
      Known& of_key = known[each.key];
      if (each.write) {
        of_key.values.push_back(each.values.front());
        continue;
      }
      const bool fits = of_key.read ? each.values == of_key.values : ends_with(each.values, of_key.values);
      const std::size_t own = count_own(transaction, each);
      if (!fits || own != count_own(transaction, {false, each.key, of_key.values}))
        rules_.report("internal", transaction,
                      "read a list of key " + transactions_.key(each.key) +
                          " that does not fit what it had read and appended before");
      of_key = {true, each.values};
    }
  }

  // How many of the elements the transaction appends itself, at any time.
  [[nodiscard]] std::size_t count_own(std::uint32_t transaction, const Access& list) const {
    std::size_t count = 0;
    for (const Access& each : transactions_[transaction].accesses) {
      if (each.write && each.key == list.key &&
          std::find(list.values.begin(), list.values.end(), each.values.front()) != list.values.end())
        ++count;
    }
    return count;
  }

  void find_later_appends() {
    std::map<std::uint32_t, std::set<std::uint32_t>> seen;  // values by key
    for (const auto& [key, order] : orders_) seen[key].insert(order.values.begin(), order.values.end());
    for (std::uint32_t i = 0; i < transactions_.all().size(); ++i) {
      for (const Access& each : transactions_[i].accesses) {
        const auto order = orders_.find(each.key);
        if (each.write && transactions_[i].committed && order != orders_.end() &&
            !seen[each.key].contains(each.values.front()))
          order->second.later.push_back(i);
      }
    }
  }

  void add_writes(std::uint32_t key, const KeyOrder& order) {
    const ValueWrite* last = nullptr;
    for (const std::uint32_t value : order.values) {
      const ValueWrite* write = transactions_.writer(key, value);
      if (last != nullptr && write != nullptr) rules_.add({last->by, write->by, Type::write_write, key});
      last = write;
    }
    if (last == nullptr) return;
    for (const std::uint32_t each : order.later) rules_.add({last->by, each, Type::write_write, key});
  }

  // The read depends on the last append in its list that is not its own, and the next one after it depends on the read.
  void add_read(std::uint32_t reader, const Access& read) {
    const KeyOrder& order = orders_[read.key];
    if (!begins_with(order.values, read.values)) return;
    const auto by_other = [&](std::uint32_t value) {
      const ValueWrite* write = transactions_.writer(read.key, value);
      return write != nullptr && write->by != reader;
    };
    const auto before = std::find_if(read.values.rbegin(), read.values.rend(), by_other);
    if (before != read.values.rend())
      rules_.add({transactions_.writer(read.key, *before)->by, reader, Type::write_read, read.key});
    const auto end = order.values.begin() + static_cast<std::ptrdiff_t>(read.values.size());
    const auto after = std::find_if(end, order.values.end(), by_other);
    if (after != order.values.end())
      return rules_.add({reader, transactions_.writer(read.key, *after)->by, Type::read_write, read.key});
    for (const std::uint32_t each : order.later) rules_.add({reader, each, Type::read_write, read.key});
  }

  Transactions& transactions_;
  TransactionRules& rules_;
  std::map<std::uint32_t, KeyOrder> orders_;  // by key
};

}  // namespace

void check_list_append(const History& history, const HistoryRules& options, Contradictions& found) {
  Transactions transactions{history};
  if (transactions.ambiguous()) return found.add_not_decided("the test appended a value to the same key twice");
  TransactionRules rules{history, options.model, transactions, found};
  AppendChecker{transactions, rules}.check();
}

}  // namespace tools
