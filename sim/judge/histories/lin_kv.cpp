// Checks `lin-kv`: the operations on each key are linearizable (linearizer.hpp). A read or a cas that is answered with
// the error "key does not exist" has seen that, and so does a read of null. A cas with the error "precondition failed"
// has seen another value. Other errors mean that nothing happened.
#include <algorithm>
#include <map>

#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/operations/linearizer.hpp"
#include "sim/judge/operations/values.hpp"

namespace tools {

namespace {

constexpr int kKeyDoesNotExist = 20, kPreconditionFailed = 22;

struct KeyHistory {
  std::vector<RegisterOperation> operations;
  std::vector<std::size_t> places;  // of these, in the history
};

bool has_error(const Operation& operation, int code) {
  return operation.answer.is_object() && operation.answer.value("type", "") == "error" &&
         operation.answer.value("code", 0) == code;
}

class KvChecker {
 public:
  KvChecker(const History& history, const Json& initial, Contradictions& found) : history_{history}, found_{found} {
    values_.number(initial);  // 0, with which registers begin
    missing_ = values_.number(nullptr);
    for (std::size_t i = 0; i < history.size(); ++i) add(i);
  }

  void check() {
    std::multimap<core::Instant, std::pair<std::string, Linearization>> wrong;  // the earliest is told first
    for (const auto& [key, of_key] : keys_) {
      const Linearization result = linearize(of_key.operations);
      if (result.verdict == Linearization::Verdict::not_decided)
        found_.add_not_decided("the operations on key " + shortened(key) +
                               " can have taken effect in too many orders to try them all");
      if (result.verdict == Linearization::Verdict::contradiction)
        wrong.insert({of_key.operations[result.operation].end, {key, result}});
    }
    for (const auto& [at, one] : wrong) report(one.first, keys_.at(one.first), one.second);
  }

 private:
  void add(std::size_t i) {
    const Operation& each = history_[i];
    const Json& request = each.request;
    const bool read = request.at("type") == "read";
    const bool cas = request.at("type") == "cas";
    const bool missing = (read || cas) && has_error(each, kKeyDoesNotExist);
    const bool refused = cas && has_error(each, kPreconditionFailed);
    if (each.result == Operation::Result::failed && !missing && !refused) return;
    RegisterOperation operation;
    operation.begin = each.begin;
    operation.end = each.result == Operation::Result::unknown ? core::Instant::never() : each.end;
    if (read || missing) {
      if (each.result == Operation::Result::unknown) return;
      operation.from = missing ? missing_ : values_.number(each.answer.at("value"));
    } else if (request.at("type") == "write") {
      operation.type = RegisterOperation::Type::write;
      operation.to = values_.number(request.at("value"));
    } else {
      operation.type = refused ? RegisterOperation::Type::refusal : RegisterOperation::Type::compare_and_set;
      operation.from = values_.number(request.at("from"));
      operation.to = values_.number(request.at("to"));
    }
    KeyHistory& of_key = keys_[key_text(request.at("key"))];
    of_key.operations.push_back(operation);
    of_key.places.push_back(i);
  }

  [[nodiscard]] std::string value_text(std::uint32_t value) const {
    return value == missing_ ? "no value" : values_.text(value);
  }

  [[nodiscard]] std::string describe(const std::string& key, std::size_t place,
                                     const RegisterOperation& operation) const {
    const Operation& each = history_[place];
    const std::string at = " at " + found_.time_text(each.end);
    if (each.request.at("type") == "cas" && !operation.writes())
      return found_.node(each) + " refused a cas of key " + shortened(key) + at + " as if it had " +
             (operation.type == RegisterOperation::Type::read ? "" : "another value than ") +
             value_text(operation.from);
    if (operation.type == RegisterOperation::Type::read)
      return found_.node(each) + " answered a read of key " + shortened(key) + " with " + value_text(operation.from) +
             at;
    return found_.node(each) + " changed key " + shortened(key) + " from " + value_text(operation.from) + " to " +
           value_text(operation.to) + at;
  }

  // The last write that was acknowledged before the operation began.
  static std::size_t last_write_before(const KeyHistory& of_key, std::size_t operation) {
    std::size_t last = operation;  // none
    for (std::size_t i = 0; i < of_key.operations.size(); ++i) {
      const RegisterOperation& each = of_key.operations[i];
      if (!each.writes() || !(each.end < of_key.operations[operation].begin)) continue;
      if (last == operation || each.begin > of_key.operations[last].begin) last = i;
    }
    return last;
  }

  // The place of the last read that had seen another value when the operation began.
  static std::optional<std::size_t> other_read_before(const KeyHistory& of_key, const RegisterOperation& operation) {
    for (std::size_t i = of_key.operations.size(); i-- > 0;) {
      const RegisterOperation& each = of_key.operations[i];
      if (each.type == RegisterOperation::Type::read && each.end < operation.begin && each.from != operation.from)
        return of_key.places[i];
    }
    return std::nullopt;
  }

  // Something can have written the value after `since` and before `until`.
  static bool written_between(const KeyHistory& of_key, std::uint32_t value, core::Instant since, core::Instant until) {
    return std::any_of(of_key.operations.begin(), of_key.operations.end(), [&](const RegisterOperation& each) {
      return each.writes() && each.to == value && !(each.end < since) && !(until < each.begin);
    });
  }

  void report(const std::string& key, const KeyHistory& of_key, const Linearization& result) {
    const RegisterOperation& wrong = of_key.operations[result.operation];
    const std::size_t last = last_write_before(of_key, result.operation);
    const bool overwritten = last != result.operation;
    std::string reason;
    std::vector<std::size_t> operations{of_key.places[result.operation]};
    if (overwritten) operations.push_back(of_key.places[last]);
    if (wrong.type == RegisterOperation::Type::refusal) {
      reason = "though every order of the operations before leaves that value";
    } else if (wrong.from != 0 && !written_between(of_key, wrong.from, core::Instant{}, wrong.end)) {
      reason = "though nobody had written " + value_text(wrong.from);
      operations.resize(1);
    } else if (overwritten && of_key.operations[last].to != wrong.from &&
               !written_between(of_key, wrong.from, of_key.operations[last].begin, wrong.end)) {
      reason = "though " + value_text(of_key.operations[last].to) + " had been written and acknowledged at " +
               found_.time_text(of_key.operations[last].end) +
               (wrong.from == missing_ ? "" : " and nothing wrote " + value_text(wrong.from) + " since");
    } else {
      reason = "but no order of the operations before explains that: those that were answered leave " +
               any_of(result.possible);
      if (const auto read = other_read_before(of_key, wrong);
          read && overwritten && wrong.from == of_key.operations[last].to)
        operations.push_back(*read);
    }
    found_.add("not-linearizable", describe(key, of_key.places[result.operation], wrong) + ", " + reason,
               std::move(operations));
  }

  [[nodiscard]] std::string any_of(const std::vector<std::uint32_t>& values) const {
    constexpr std::size_t kNamed = 5;
    std::string text;
    for (std::size_t i = 0; i < values.size() && i < kNamed; ++i)
      text += (i == 0 ? "" : " or ") + value_text(values[i]);
    return values.size() <= kNamed ? text : text + " or " + counted(values.size() - kNamed, "other");
  }

  const History& history_;
  Contradictions& found_;
  Numbering values_;
  std::uint32_t missing_ = 0;  // the value of a key that does not exist
  std::map<std::string, KeyHistory> keys_;
};

}  // namespace

void check_lin_kv(const History& history, const HistoryRules& options, Contradictions& found) {
  KvChecker{history, options.initial, found}.check();
}

}  // namespace tools
