#include <catch2/catch.hpp>

#include "tests/tools/operations.hpp"

using namespace operations;

namespace {

const Json kWriteOk = {{"type", "write_ok"}}, kCasOk = {{"type", "cas_ok"}};

Json kv_write(int value, int key = 3) {
  return {{"type", "write"}, {"key", key}, {"value", value}};
}

Json kv_cas(int from, int to, int key = 3) {
  return {{"type", "cas"}, {"key", key}, {"from", from}, {"to", to}};
}

Operation kv_read(const Json& value, Span span, int key = 3) {
  return answered({{"type", "read"}, {"key", key}}, {{"type", "read_ok"}, {"value", value}}, span);
}

Operation random_kv_operation(Dice& dice) {
  const int begin = dice.below(12), from = dice.below(3), to = dice.below(3);
  const Span span{begin, begin + dice.below(6)};
  const int type = dice.below(5), result = dice.below(10);
  if (type < 2 && result == 0) return refused({{"type", "read"}, {"key", 3}}, 20, span);
  if (type < 2) return kv_read(from == 0 && result == 1 ? Json() : Json(from), span);
  const Json request = type == 4 ? kv_cas(from, to) : kv_write(to);
  if (type == 4 && dice.percent(40)) return refused(request, dice.percent(80) ? 22 : 20, span);
  if (result == 0) return refused(request, 22, span);
  if (result < 4) return asked(request, span);
  return answered(request, type == 4 ? kCasOk : kWriteOk, span);
}

// By definition: some order of all certain operations and of some others respects real time, and one register that
// applies them in this order gives the same answers. -1: the key does not exist.
bool has_linear_order(const History& history, std::uint32_t done, int value) {
  const auto is_done = [&](std::size_t i) { return (done >> i & 1) != 0; };
  const auto refuses = [&](std::size_t i) {
    return history[i].result == Operation::Result::failed && history[i].request["type"] == "cas";
  };
  const auto certain = [&](std::size_t i) { return history[i].result == Operation::Result::ok || refuses(i); };
  bool all = true;
  for (std::size_t i = 0; i < history.size(); ++i) all = all && (is_done(i) || !certain(i));
  if (all) return true;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Operation& each = history[i];
    if (is_done(i) || (each.result == Operation::Result::failed && !refuses(i))) continue;
    bool first = true;
    for (std::size_t k = 0; k < history.size(); ++k)
      first = first && (is_done(k) || !certain(k) || !(history[k].end < each.begin));
    if (!first) continue;
    const Json& request = each.request;
    int after = value;
    if (request["type"] == "read") {
      const Json& seen = each.answer["value"];
      if ((seen.is_null() ? -1 : seen.get<int>()) != value) continue;
    } else if (request["type"] == "write") {
      after = request["value"].get<int>();
    } else if (refuses(i)) {
      if (each.answer["code"] == 20 ? value != -1 : request["from"] == value) continue;
    } else {
      if (request["from"] != value) continue;
      after = request["to"].get<int>();
    }
    if (has_linear_order(history, done | 1U << i, after)) return true;
  }
  return false;
}

// A read that is refused with "key does not exist" has seen that.
History with_missing_keys_as_null(History history) {
  for (Operation& each : history) {
    if (each.result != Operation::Result::failed || each.request["type"] != "read") continue;
    each.result = Operation::Result::ok;
    each.answer = {{"type", "read_ok"}, {"value", nullptr}};
  }
  return history;
}

// Each operation takes effect at a random time between its begin and its end. One in twenty is not answered.
History correct_kv_history(int operations, int keys, int clients, int values) {
  struct Effect {
    int at = 0, operation = 0;
  };
  Dice dice{5};
  History history;
  std::vector<int> free(static_cast<std::size_t>(clients));
  std::vector<Effect> effects;
  for (int i = 0; i < operations; ++i) {
    int& next = *std::min_element(free.begin(), free.end());
    const Span span{next + 1 + dice.below(5), next + 10 + dice.below(40)};
    effects.push_back({span.begin + dice.below(span.end - span.begin), i});
    const int key = dice.below(keys), type = dice.below(4);
    if (type < 2) history.push_back(kv_read(nullptr, span, key));
    if (type == 2) history.push_back(answered(kv_write(dice.below(values), key), kWriteOk, span));
    if (type == 3) history.push_back(answered(kv_cas(dice.below(values), dice.below(values), key), kCasOk, span));
    next = span.end;
  }
  std::stable_sort(effects.begin(), effects.end(), [](const auto& a, const auto& b) { return a.at < b.at; });
  std::vector<Json> state(static_cast<std::size_t>(keys));
  for (const Effect& effect : effects) {
    Operation& each = history[static_cast<std::size_t>(effect.operation)];
    Json& value = state[each.request["key"].get<std::size_t>()];
    const bool lost = each.request["type"] != "read" && dice.percent(5);
    if (each.request["type"] == "read") each.answer["value"] = value;
    if (each.request["type"] == "cas" && each.request["from"] != value) {
      each.result = Operation::Result::failed;
      each.answer = {{"type", "error"}, {"code", 22}};
    } else if (each.request["type"] != "read" && !(lost && dice.percent(50))) {
      value = each.request[each.request["type"] == "cas" ? "to" : "value"];
    }
    if (lost) each = asked(each.request, {static_cast<int>(each.begin.ns / 1'000'000), 0});
  }
  sort_by_begin(history);
  return history;
}

}  // namespace

TEST_CASE("a stale read is named with the write that it missed") {
  const History history{answered(kv_write(5), kWriteOk, {0, 100}), answered(kv_write(7), kWriteOk, {200, 2100}, 1),
                        kv_read(5, {2200, 2310})};
  CHECK(broken("lin-kv", history) == std::vector<std::string>{"not-linearizable"});
  CHECK(detail("lin-kv", history) ==
        "n1 answered a read of key 3 with 5 at 2.310 s, though 7 had been written and acknowledged at 2.100 s and "
        "nothing wrote 5 since");
  CHECK(tools::check_history("lin-kv", history, {}).at(0).operations == std::vector<std::size_t>{1, 2});
}

TEST_CASE("other values that no order explains are named, too") {
  const Operation five = answered(kv_write(5), kWriteOk, {0, 1000}), seven = answered(kv_write(7), kWriteOk, {0, 1000});
  CHECK_THAT(detail("lin-kv", {five, kv_read(9, {2000, 3000})}), Catch::EndsWith("though nobody had written 9"));
  CHECK_THAT(detail("lin-kv", {five, kv_read(nullptr, {2000, 3000})}),
             Catch::EndsWith("with no value at 3.000 s, though 5 had been written and acknowledged at 1.000 s"));
  CHECK_THAT(detail("lin-kv", {five, seven, kv_read(5, {2000, 3000}), kv_read(7, {4000, 5000})}),
             Catch::EndsWith("those that were answered leave 5"));
  CHECK(broken("lin-kv", {five, seven, kv_read(5, {2000, 3000}), kv_read(5, {4000, 5000})}).empty());
}

TEST_CASE("an operation without an answer may take effect late, a failed one never") {
  const Operation five = answered(kv_write(5), kWriteOk, {1, 2});
  CHECK(broken("lin-kv", {asked(kv_write(7), {0, 0}), five, kv_read(5, {3, 4}), kv_read(7, {5, 6})}).empty());
  CHECK_FALSE(broken("lin-kv", {refused(kv_write(7), 11, {0, 1}), five, kv_read(7, {5, 6})}).empty());
}

TEST_CASE("linearizability is what its definition says, in random histories") {
  Dice dice{2};
  int right = 0;
  constexpr int kHistories = 10'000;
  for (int run = 0; run < kHistories; ++run) {
    History history;
    for (int i = 2 + dice.below(7); i > 0; --i) history.push_back(random_kv_operation(dice));
    sort_by_begin(history);
    const bool expected = has_linear_order(with_missing_keys_as_null(history), 0, -1);
    right += expected ? 1 : 0;
    if (broken("lin-kv", history).empty() != expected) FAIL("run " << run);
  }
  CHECK(right > kHistories / 10);
  CHECK(right < kHistories * 9 / 10);
}

TEST_CASE("length does not leave a history undecided", "[long]") {
  CHECK(broken("lin-kv", correct_kv_history(45'000, 1, 22, 5)).empty());
  History history = correct_kv_history(20'000, 1, 5, 5);
  CHECK(broken("lin-kv", history).empty());
  const auto late = std::find_if(history.end() - 1'000, history.end(),
                                 [](const auto& each) { return each.request["type"] == "read"; });
  late->answer["value"] = 99;
  CHECK_THAT(detail("lin-kv", history), Catch::EndsWith("though nobody had written 99"));
}

TEST_CASE("a write without an answer takes effect only once, however long the history is") {
  History history = correct_kv_history(10'000, 1, 5, 5);
  constexpr int kLate = 1'000'000;
  history.push_back(asked(kv_write(7, 0), {kLate, 0}));
  history.push_back(kv_read(7, {kLate + 1, kLate + 2}, 0));
  history.push_back(answered(kv_write(1, 0), kWriteOk, {kLate + 3, kLate + 4}));
  CHECK(broken("lin-kv", history).empty());
  history.push_back(kv_read(7, {kLate + 5, kLate + 6}, 0));
  CHECK(broken("lin-kv", history) == std::vector<std::string>{"not-linearizable"});
}

TEST_CASE("hundreds of operations can be in progress at once") {
  History history;
  for (int i = 0; i < 100; ++i) history.push_back(answered(kv_write(i), kWriteOk, {0, 100 + i}));
  for (int i = 0; i < 100; ++i) history.push_back(kv_read(i, {0, 200}));
  CHECK(broken("lin-kv", history).empty());
  history.push_back(kv_read(100, {0, 300}));
  CHECK(broken("lin-kv", history) == std::vector<std::string>{"not-linearizable"});
}

TEST_CASE("a history with too many possible orders is not decided") {
  History history;
  for (int i = 0; i < 24; ++i) history.push_back(answered(kv_write(i), kWriteOk, {0, 100 + i}));
  for (int i = 0; i < 24; ++i) history.push_back(kv_read(i, {0, 200}));
  for (int i = 0; i < 24; ++i) history.push_back(kv_read(i, {300, 301}));
  const auto rules = broken("lin-kv", history);
  CHECK(rules == std::vector<std::string>{"not-decided"});
}
