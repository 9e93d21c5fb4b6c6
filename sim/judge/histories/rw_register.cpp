// Checks `txn-rw-register`. Reads show less here than those of lists do, so only this is known of the order of writes:
//  - a key has no value before all writes;
//  - a transaction that reads a key and then writes it replaces what it read;
//  - strict serializability: a write that began after another one was acknowledged comes later.
// Nothing is known about writes under read-uncommitted. (Kingsbury, Alvaro: "Elle", VLDB 2020.) If that shows no
// anomaly, the orders that remain are tried: version_orders.hpp.
#include <algorithm>
#include <map>
#include <optional>

#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/histories/transaction_rules.hpp"

namespace tools {

namespace {

class RegisterChecker {
 public:
  RegisterChecker(Transactions& transactions, TransactionRules& rules) : transactions_{transactions}, rules_{rules} {}

  void check() {
    for (std::uint32_t i = 0; i < transactions_.all().size(); ++i) on_transaction(i);
    find_writers();
    for (const auto& [version, uses] : versions_) {
      if (version.value) {
        add_version(version, uses);
      } else {
        add_read_writes(version.key, uses.readers, writers_[version.key]);
      }
    }
    rules_.check_cycles();
    rules_.check_version_orders(written_versions());
  }

 private:
  using Type = Dependency::Type;
  using Indices = std::vector<std::uint32_t>;  // of transactions

  struct Version {
    std::uint32_t key = 0;
    std::optional<std::uint32_t> value{};  // nothing: before all writes
    auto operator<=>(const Version&) const = default;
  };
  struct VersionUses {
    Indices readers, replacers;  // the latter read it and then wrote the key
  };
  // What a transaction knows of a key.
  struct KnownValue {
    std::optional<std::uint32_t> value{};
    bool written = false;  // by itself
  };

  void on_transaction(std::uint32_t i) {
    std::map<std::uint32_t, KnownValue> known;  // by key
    for (const Access& each : transactions_[i].accesses) {
      const auto before = known.find(each.key);
      const bool written = before != known.end() && before->second.written;
      if (each.write) {
        if (before != known.end() && !written) versions_[{each.key, before->second.value}].replacers.push_back(i);
        known[each.key] = {each.values.front(), true};
        continue;
      }
      const KnownValue read{each.values.empty() ? std::nullopt : std::optional{each.values.front()}, written};
      if (!written) on_read(i, {each.key, read.value});
      if (before != known.end() && before->second.value != read.value) report_internal(i, each.key);
      known[each.key] = read;
    }
  }

  void on_read(std::uint32_t reader, const Version& version) {
    versions_[version].readers.push_back(reader);
    if (!version.value) return;
    rules_.on_read(reader, version.key, *version.value, true);
    const ValueWrite* write = transactions_.writer(version.key, *version.value);
    if (write != nullptr && write->by == reader) report_internal(reader, version.key);
  }

  void report_internal(std::uint32_t transaction, std::uint32_t key) {
    if (!rules_.forbidden().fractured_reads) return;
    rules_.report(
        "internal", transaction,
        "read a value of key " + transactions_.key(key) + " that does not fit its own operations on that key before");
  }

  void find_writers() {
    for (std::uint32_t i = 0; i < transactions_.all().size(); ++i) {
      if (!transactions_[i].committed) continue;
      for (const Access& each : transactions_[i].accesses) {
        Indices& writers = writers_[each.key];
        if (each.write && (writers.empty() || writers.back() != i)) writers.push_back(i);
      }
    }
  }

  [[nodiscard]] VersionsByKey written_versions() const {
    VersionsByKey written;
    for (std::uint32_t i = 0; i < transactions_.all().size(); ++i) {
      if (!transactions_[i].committed) continue;
      for (const Access& each : transactions_[i].accesses) {
        if (!each.write || !transactions_.writer(each.key, each.values.front())->last) continue;
        const auto uses = versions_.find({each.key, each.values.front()});
        written[each.key].push_back({each.key, i, uses == versions_.end() ? Indices{} : uses->second.readers});
      }
    }
    return written;
  }

  void add_read_writes(std::uint32_t key, const Indices& readers, const Indices& later) {
    for (const std::uint32_t reader : readers) {
      for (const std::uint32_t writer : later) rules_.add({reader, writer, Type::read_write, key});
    }
  }

  void add_version(const Version& version, const VersionUses& uses) {
    const ValueWrite* write = transactions_.writer(version.key, *version.value);
    if (write == nullptr) return;
    for (const std::uint32_t reader : uses.readers) {
      rules_.add({write->by, reader, Type::write_read, version.key});
      for (const std::uint32_t writer : next_writers(version.key, transactions_[write->by].end))
        rules_.add({reader, writer, Type::overlooked, version.key});
    }
    add_read_writes(version.key, uses.readers, uses.replacers);
  }

  // Those that began after `end`, without those that came after another one of them had ended, too.
  [[nodiscard]] Indices next_writers(std::uint32_t key, core::Instant end) {
    const Indices& writers = writers_[key];  // by begin, as the history
    Indices next;
    core::Instant first_end = core::Instant::never();
    auto writer = std::partition_point(writers.begin(), writers.end(),
                                       [&](std::uint32_t each) { return transactions_[each].begin <= end; });
    for (; writer != writers.end() && transactions_[*writer].begin <= first_end; ++writer) {
      next.push_back(*writer);
      first_end = std::min(first_end, transactions_[*writer].end);
    }
    return next;
  }

  Transactions& transactions_;
  TransactionRules& rules_;
  std::map<Version, VersionUses> versions_;
  std::map<std::uint32_t, Indices> writers_;  // committed, by key
};

}  // namespace

void check_rw_register(const History& history, const HistoryRules& options, Contradictions& found) {
  Transactions transactions{history};
  if (transactions.ambiguous()) return found.add_not_decided("the test wrote a value to the same key twice");
  TransactionRules rules{history, options.model, transactions, found};
  RegisterChecker{transactions, rules}.check();
}

}  // namespace tools
