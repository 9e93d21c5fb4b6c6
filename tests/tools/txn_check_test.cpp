#include <catch2/catch.hpp>

#include <map>

#include "tests/tools/operations.hpp"

using namespace operations;
using tools::ConsistencyModel;
using tools::HistoryRules;

namespace {

using Store = std::map<int, std::vector<int>>;  // lists by key; a register has one value at most

Operation txn(const Json& done, Span span) {
  Json request = {{"type", "txn"}, {"txn", done}};
  for (Json& step : request["txn"]) {
    if (step[0] == "r") step[2] = nullptr;
  }
  return answered(request, {{"type", "txn_ok"}, {"txn", done}}, span);
}

Json step(const char* type, int key, const Json& value) {
  return Json::array({type, key, value});
}

Json steps(std::initializer_list<Json> all) {
  Json list = Json::array();
  for (const Json& each : all) list.push_back(each);
  return list;
}

Json values(std::initializer_list<int> all) {
  Json list = Json::array();
  for (const int each : all) list.push_back(each);
  return list;
}

std::string anomaly(const std::string& workload, const History& history,
                    ConsistencyModel model = ConsistencyModel::strict_serializable) {
  const auto rules = broken(workload, history, {model});
  return rules.empty() ? "" : rules.front();
}

// Applies the transaction. False if its reads do not fit the store.
bool apply_txn(const Json& txn, bool answered, Store& store) {
  for (const Json& each : txn) {
    std::vector<int>& value = store[each[1].get<int>()];
    if (each[0] == "append") value.push_back(each[2].get<int>());
    if (each[0] == "w") value = {each[2].get<int>()};
    if (each[0] != "r" || !answered) continue;
    std::vector<int> seen;
    if (each[2].is_array()) seen = each[2].get<std::vector<int>>();
    if (each[2].is_number()) seen = {each[2].get<int>()};
    if (seen != value) return false;
  }
  return true;
}

// By definition: some order of all committed transactions gives each the answer that it had. Snapshot isolation: each
// works on the store as it was at some earlier time, and no other one has written the same keys since.
class OrderSearch {
 public:
  OrderSearch(const History& history, ConsistencyModel model)
      : history_{history}, model_{model}, state_(history.size()), snapshots_(history.size()) {}

  bool exists(const Store& store = {}) {
    bool all = true;
    for (std::size_t i = 0; i < history_.size(); ++i) all = all && (state_[i] == 2 || !answered(i));
    if (all) return true;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (history_[i].result == Operation::Result::failed || state_[i] == 2) continue;
      if (state_[i] == 0 && begin(i, store)) return true;
      if (state_[i] == 1 && commit(i, store)) return true;
    }
    return false;
  }

 private:
  [[nodiscard]] bool answered(std::size_t i) const { return history_[i].result == Operation::Result::ok; }
  [[nodiscard]] const Json& steps_of(std::size_t i) const {
    return answered(i) ? history_[i].answer["txn"] : history_[i].request["txn"];
  }
  [[nodiscard]] bool may_come_next(std::size_t i) const {
    for (std::size_t k = 0; k < history_.size(); ++k) {
      if (answered(k) && state_[k] != 2 && history_[k].end < history_[i].begin) return false;
    }
    return true;
  }

  bool begin(std::size_t i, const Store& store) {
    if (model_ == ConsistencyModel::strict_serializable && !may_come_next(i)) return false;
    Store after = store;
    if (!apply_txn(steps_of(i), answered(i), after)) return false;
    snapshots_[i] = store;
    state_[i] = 1;
    const bool found = model_ == ConsistencyModel::snapshot_isolation ? exists(store) : commit(i, store);
    state_[i] = 0;
    return found;
  }

  bool commit(std::size_t i, const Store& store) {
    Store after = snapshots_[i], result = store;
    apply_txn(steps_of(i), false, after);
    for (const Json& each : steps_of(i)) {
      const int key = each[1].get<int>();
      if (each[0] == "r") continue;
      if (value_in(store, key) != value_in(snapshots_[i], key)) return false;
      result[key] = after[key];
    }
    state_[i] = 2;
    const bool found = exists(result);
    state_[i] = 1;
    return found;
  }

  static std::vector<int> value_in(const Store& store, int key) {
    const auto found = store.find(key);
    return found == store.end() ? std::vector<int>{} : found->second;
  }

  const History& history_;
  ConsistencyModel model_;
  std::vector<int> state_;  // 0: not begun, 1: begun, 2: committed
  std::vector<Store> snapshots_;
};

struct TxnShape {
  const char* write = "append";
  bool read_first = false;  // each key before it is written
  bool all_answered = false;
  int final_read = 50;  // percent of the histories have one, of all keys
  int most = 4;         // transactions beside it
};

Json random_steps(Dice& dice, const TxnShape& shape, int& next_value) {
  Json made = Json::array();
  for (int i = 1 + dice.below(4); i > 0; --i) {
    const int key = dice.below(2);
    const bool write = dice.percent(50);
    if (!write || shape.read_first) made.push_back(step("r", key, nullptr));
    if (write) made.push_back(step(shape.write, key, next_value++));
  }
  return made;
}

// Answers with what the store has, and applies the writes to it.
Json answer_steps(Json steps, Store& store) {
  for (Json& each : steps) {
    std::vector<int>& value = store[each[1].get<int>()];
    if (each[0] == "append") value.push_back(each[2].get<int>());
    if (each[0] == "w") value = {each[2].get<int>()};
    if (each[0] != "r") continue;
    each[2] = value;
  }
  return steps;
}

void make_registers(Json& steps) {
  for (Json& each : steps) {
    if (each[0] == "r") each[2] = each[2].empty() ? Json() : Json(each[2][0]);
  }
}

// The store mostly works. Sometimes it answers from an old state, forgets a transaction, or keeps one that failed.
History random_txn_history(Dice& dice, const TxnShape& shape) {
  History history;
  std::vector<Store> states(1);
  int next_value = 1;
  const int count = 2 + dice.below(shape.most - 1);
  for (int i = 0; i < count; ++i) {
    const Json asked_steps = random_steps(dice, shape, next_value);
    const int begin = std::max(0, 4 * i - dice.below(12));
    const Span span{begin, begin + 1 + dice.below(10)};
    Store store = dice.percent(35) ? states[static_cast<std::size_t>(dice.below(i + 1))] : states.back();
    Json done = answer_steps(asked_steps, store);
    if (std::string{shape.write} == "w") make_registers(done);
    Operation made = txn(done, span);
    const int result = shape.all_answered ? 9 : dice.below(10);
    if (result < 2) made = asked(made.request, span);
    if (result == 2) made = refused(made.request, 30, span);
    const bool applied = result < 2 ? dice.percent(50) : dice.percent(result == 2 ? 10 : 95);
    if (applied && dice.percent(50))
      answer_steps(asked_steps, states.emplace_back(states.back()));
    else
      states.push_back(applied ? store : states.back());
    history.push_back(made);
  }
  if (dice.percent(shape.final_read)) {
    Json done = answer_steps(steps({step("r", 0, nullptr), step("r", 1, nullptr)}), states.back());
    if (std::string{shape.write} == "w") make_registers(done);
    history.push_back(txn(done, {100, 101}));
  }
  sort_by_begin(history);
  return history;
}

// Reads show the order of all appends but one at each key, which then is the last.
bool shows_order_of_appends(const History& history) {
  std::map<int, std::size_t> appended, seen;
  for (const Operation& each : history) {
    if (each.result != Operation::Result::ok) continue;
    for (const Json& step : each.answer["txn"]) {
      const int key = step[1].get<int>();
      if (step[0] == "append") ++appended[key];
      if (step[0] == "r") seen[key] = std::max(seen[key], step[2].size());
    }
  }
  return std::ranges::all_of(appended, [&](const auto& key) { return key.second <= seen[key.first] + 1; });
}

constexpr int kHistories = 10'000;

struct Agreement {
  int right = 0, wrong = 0;  // histories, by definition
  int missed = 0, false_alarms = 0;
};

Agreement compare(const std::string& workload, const TxnShape& shape, ConsistencyModel model) {
  Dice dice{3};
  Agreement result;
  for (int run = 0; run < kHistories; ++run) {
    const History history = random_txn_history(dice, shape);
    const bool right = OrderSearch{history, model}.exists(), valid = broken(workload, history, {model}).empty();
    ++(right ? result.right : result.wrong);
    const bool decidable = model != ConsistencyModel::snapshot_isolation || shows_order_of_appends(history);
    result.missed += !right && valid && decidable ? 1 : 0;
    result.false_alarms += right && !valid ? 1 : 0;
  }
  return result;
}

}  // namespace

TEST_CASE("anomalies of lists have their names, and weak models allow some") {
  const Json append = steps({step("append", 1, 5)}), again = steps({step("append", 1, 6)});
  const auto read = [](const Json& list) { return steps({step("r", 1, list)}); };
  const History stale{txn(append, {0, 1}), txn(read(values({})), {2, 3}), txn(read(values({5})), {4, 5})};
  CHECK(anomaly("txn-list-append", stale) == "G-single-realtime");
  CHECK(
      detail("txn-list-append", stale) ==
      "these transactions fit no order: transaction 1 (n1, 0.002 s) did not see what transaction 0 (n1, 0.000 s) wrote "
      "to key 1; transaction 0 was acknowledged before transaction 1 began");
  CHECK(anomaly("txn-list-append", stale, ConsistencyModel::serializable).empty());

  const History aborted{refused({{"type", "txn"}, {"txn", append}}, 30, {0, 1}), txn(read(values({5})), {2, 3})};
  CHECK(anomaly("txn-list-append", aborted, ConsistencyModel::read_committed) == "G1a");
  CHECK(anomaly("txn-list-append", aborted, ConsistencyModel::read_uncommitted).empty());

  const History between{txn(steps({step("append", 1, 5), step("append", 1, 6)}), {0, 9}),
                        txn(read(values({5})), {0, 9})};
  CHECK(anomaly("txn-list-append", between, ConsistencyModel::read_committed) == "G1b");
  CHECK(anomaly("txn-list-append", {txn(append, {0, 1}), txn(again, {0, 1}), txn(read(values({5, 6})), {2, 3}),
                                    txn(read(values({6, 5})), {2, 3})}) == "incompatible-order");
  CHECK(anomaly("txn-list-append", {txn(append, {0, 1}), txn(read(values({5, 5})), {2, 3})}) == "duplicate-element");
  CHECK(anomaly("txn-list-append", {txn(read(values({5})), {2, 3})}) == "unwritten-value");
  CHECK(anomaly("txn-rw-register", {txn(read(5), {2, 3})}) == "unwritten-value");
  CHECK(anomaly("txn-rw-register", {txn(read(0), {2, 3})}).empty());  // as good as null
}

TEST_CASE("writes in opposite orders are a G0, under every model") {
  const History history{txn(steps({step("append", 1, 1), step("append", 2, 1)}), {0, 9}),
                        txn(steps({step("append", 1, 2), step("append", 2, 2)}), {0, 9}),
                        txn(steps({step("r", 1, values({1, 2})), step("r", 2, values({2, 1}))}), {10, 11})};
  CHECK(anomaly("txn-list-append", history, ConsistencyModel::read_uncommitted) == "G0");
}

TEST_CASE("write skew is allowed by snapshot isolation, a lost update is not") {
  const auto skew = [](const char* write, const Json& none) {
    return History{txn(steps({step("r", 1, none), step(write, 2, 1)}), {0, 9}),
                   txn(steps({step("r", 2, none), step(write, 1, 2)}), {0, 9})};
  };
  const auto lost = [](const char* write, const Json& none) {
    return History{txn(steps({step("r", 1, none), step(write, 1, 1)}), {0, 9}),
                   txn(steps({step("r", 1, none), step(write, 1, 2)}), {0, 9})};
  };
  const History lists = skew("append", values({})), registers = skew("w", nullptr);
  CHECK(anomaly("txn-list-append", lists, ConsistencyModel::serializable) == "G2");
  CHECK(anomaly("txn-list-append", lists, ConsistencyModel::snapshot_isolation).empty());
  CHECK(anomaly("txn-rw-register", registers, ConsistencyModel::serializable) == "G2");
  CHECK(anomaly("txn-rw-register", registers, ConsistencyModel::snapshot_isolation).empty());
  CHECK_FALSE(anomaly("txn-rw-register", lost("w", nullptr)).empty());
  CHECK(anomaly("txn-rw-register", lost("w", nullptr), ConsistencyModel::read_committed).empty());
}

TEST_CASE("a stale register is found through real time only") {
  const History stale{txn(steps({step("w", 1, 5)}), {0, 1}), txn(steps({step("w", 1, 6)}), {2, 3}),
                      txn(steps({step("r", 1, 5)}), {4, 5})};
  CHECK(anomaly("txn-rw-register", stale) == "G-single-realtime");
  CHECK(anomaly("txn-rw-register", stale, ConsistencyModel::serializable).empty());
}

TEST_CASE("lists are judged as the definitions of the models say, in random histories") {
  const auto model = GENERATE(ConsistencyModel::strict_serializable, ConsistencyModel::serializable);
  const Agreement result = compare("txn-list-append", {}, model);
  CAPTURE(static_cast<int>(model), result.right, result.wrong);
  CHECK(result.missed == 0);
  CHECK(result.false_alarms == 0);
  CHECK(std::min(result.right, result.wrong) > kHistories / 20);
}

// Where no read shows the order of two appends, an anomaly can follow from both orders. The checker tries none out; nor
// does Elle.
TEST_CASE("lists are judged as snapshot isolation is defined, in random histories") {
  const TxnShape shape{"append", false, false, 100, 3};
  const Agreement result = compare("txn-list-append", shape, ConsistencyModel::snapshot_isolation);
  CAPTURE(result.right, result.wrong);
  CHECK(result.missed == 0);
  CHECK(result.false_alarms == 0);
  CHECK(std::min(result.right, result.wrong) > 100);
}

TEST_CASE("registers are judged as the definitions say if each key is read before it is written") {
  const auto model = GENERATE(ConsistencyModel::strict_serializable, ConsistencyModel::serializable);
  const Agreement result = compare("txn-rw-register", {"w", true, true}, model);
  CAPTURE(static_cast<int>(model), result.right, result.wrong);
  CHECK(result.missed == 0);
  CHECK(result.false_alarms == 0);
  CHECK(std::min(result.right, result.wrong) > kHistories / 10);
}

TEST_CASE("small histories of registers are decided exactly") {
  const auto model = GENERATE(ConsistencyModel::strict_serializable, ConsistencyModel::snapshot_isolation);
  const Agreement result = compare("txn-rw-register", {"w", false, false, 50, 3}, model);
  CAPTURE(static_cast<int>(model), result.right, result.wrong, result.missed);
  CHECK(result.false_alarms == 0);
  CHECK(result.missed == 0);
}

TEST_CASE("long histories of transactions are judged fast") {
  Dice dice{4};
  History history;
  Store store;
  int next_value = 0;
  for (int i = 0; i < 10'000; ++i) {
    Json asked_steps = random_steps(dice, {}, next_value);
    for (Json& each : asked_steps) each[1] = each[1].get<int>() + i / 50;
    history.push_back(txn(answer_steps(asked_steps, store), {10 * i - dice.below(50), 10 * i + dice.below(50)}));
  }
  sort_by_begin(history);
  CHECK(anomaly("txn-list-append", history, ConsistencyModel::serializable).empty());
  // A store that keeps nothing.
  for (Operation& each : history) {
    for (Json& done : each.answer["txn"]) {
      if (done[0] == "r") done[2] = nullptr;
    }
  }
  CHECK_FALSE(anomaly("txn-list-append", history).empty());
}
