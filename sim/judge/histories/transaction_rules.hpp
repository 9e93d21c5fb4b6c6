// What both transaction workloads have in common: where the values come from that a transaction reads, and whether its
// dependencies form a cycle. Names of anomalies are Adya's and Elle's:
//  - G1a: a value was read that a failed transaction wrote;
//  - G1b: a value was read that the writing transaction itself replaced;
//  - future-read, lost-update: see sim/scenario/test_rules.cpp;
//  - cycles: see dependencies.hpp.
#pragma once

#include <string>

#include "sim/judge/histories/dependencies.hpp"
#include "sim/judge/histories/transactions.hpp"
#include "sim/judge/histories/version_orders.hpp"

namespace tools {

class TransactionRules {
 public:
  // REQUIRES: all that is given outlives it.
  TransactionRules(const History& history, ConsistencyModel model, Transactions& transactions, Contradictions& found)
      : history_{history},
        forbidden_{forbidden_by(model)},
        transactions_{transactions},
        found_{found},
        graph_{transactions.all().size()} {}

  [[nodiscard]] const Forbidden& forbidden() const { return forbidden_; }

  // A transaction has read this value. `newest`: it is what the last write to the key had left.
  void on_read(std::uint32_t reader, std::uint32_t key, std::uint32_t value, bool newest);
  // The clause continues "transaction 12 (n1, 2.310 s) ".
  void report(const std::string& rule, std::uint32_t transaction, const std::string& clause);
  void report(const std::string& rule, std::uint32_t transaction, const std::string& clause, std::uint32_t other);
  // Only dependencies between committed transactions count. REQUIRES: on_read() was called for all that was read.
  void add(const Dependency& dependency);
  // All dependencies were added, except those of real time.
  void check_cycles();
  // After that, for registers, whose reads do not show the order of writes.
  void check_version_orders(const VersionsByKey& versions);

 private:
  void add_real_time();
  void add_sessions();
  void check_future_reads();
  void check_lost_updates();
  void report_orders(std::vector<std::vector<Dependency>> cycles);
  [[nodiscard]] std::string describe(const DependencyCycle& cycle) const;
  [[nodiscard]] std::string describe(const Dependency& dependency, const std::string& from,
                                     const std::string& to) const;

  const History& history_;
  Forbidden forbidden_;
  Transactions& transactions_;
  Contradictions& found_;
  DependencyGraph graph_;
};

}  // namespace tools
