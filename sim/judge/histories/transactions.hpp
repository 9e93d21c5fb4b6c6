// The transactions of a history, and who wrote what. Both transaction workloads write each value to a key only once, so
// that a value tells which transaction wrote it.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "sim/judge/histories/contradictions.hpp"
#include "sim/judge/operations/values.hpp"

namespace tools {

struct Access {
  bool write = false;  // or an append
  std::uint32_t key = 0;
  std::vector<std::uint32_t> values{};  // written: one. Read: those in the list; of a register none or one
};

struct Transaction {
  std::size_t operation = 0;  // its place in the history
  Operation::Result result = Operation::Result::unknown;
  bool committed = false;  // acknowledged, or another transaction has read what it wrote
  core::Instant begin, end;
  std::vector<Access> accesses{};  // of one that was not answered, only the writes
};

struct ValueWrite {
  std::uint32_t by = 0;  // transaction
  bool last = false;     // of this transaction's writes to the key
};

class Transactions {
 public:
  explicit Transactions(const History& history);

  [[nodiscard]] const std::vector<Transaction>& all() const { return all_; }
  [[nodiscard]] const Transaction& operator[](std::uint32_t i) const { return all_[i]; }
  [[nodiscard]] const ValueWrite* writer(std::uint32_t key, std::uint32_t value) const;  // null: nobody wrote it
  void on_read_by_other(std::uint32_t writer);
  // Some value was written to a key twice, so that the history cannot be judged.
  [[nodiscard]] bool ambiguous() const { return ambiguous_; }

  [[nodiscard]] std::string key(std::uint32_t number) const { return keys_.text(number); }
  [[nodiscard]] std::string value(std::uint32_t number) const { return values_.text(number); }

 private:
  Access access(const Json& step, bool answered);
  void add_writes(std::uint32_t transaction);

  std::vector<Transaction> all_;
  std::map<std::pair<std::uint32_t, std::uint32_t>, ValueWrite> writes_;  // by key and value
  Numbering keys_, values_;
  bool ambiguous_ = false;
  bool writes_zero_ = false;  // as histories from elsewhere may
};

// "transaction 12 (n1, 2.310 s)": its place in the history, and when it began.
std::string transaction_text(const History& history, const Contradictions& found, std::size_t operation);

}  // namespace tools
