// `history`: files as Jepsen and others write them.
#include <catch2/catch.hpp>

#include "tests/support/folder.hpp"
#include "tests/tools/text.hpp"

namespace {

using tests::has;

std::string entry(int process, const std::string& type, const std::string& f, const std::string& value) {
  return R"({"process": )" + std::to_string(process) + R"(, "type": ")" + type + R"(", "f": ")" + f +
         R"(", "value": )" + value + "}\n";
}

std::string operation(const std::string& f, const std::string& asked, const std::string& answered,
                      const std::string& type = "ok") {
  return entry(0, "invoke", f, asked) + entry(0, type, f, answered);
}

struct Judged : tests::Folder {
  Judged(const std::string& text, const std::string& flags) : Folder{"history"} {
    write("h.json", text);
    code = call("history h.json -w " + flags);
  }
  int code;
};

}  // namespace

TEST_CASE("history: a register, with and without keys") {
  const std::string written = operation("write", "1", "1") + operation("cas", "[1, 2]", "[1, 2]");
  CHECK(Judged{written + operation("read", "null", "2"), "lin-kv"}.code == 0);
  CHECK(has(Judged{written + operation("read", "null", "1"), "lin-kv"}.read("out"),
            "process 0 answered a read of key 0 with 1 at entry 5"));
  CHECK(Judged{written + operation("read", "null", "null"), "lin-kv"}.code == 1);
  CHECK(Judged{written + operation("read", "null", "null"), "cas-register"}.code == 0);
  CHECK(Judged{operation("read", "null", "0"), "lin-kv"}.code == 1);
  CHECK(Judged{operation("read", "null", "0"), "lin-kv --initial 0"}.code == 0);
  const std::string keyed = operation("write", R"(["x", 1])", R"(["x", 1])");
  CHECK(Judged{keyed + operation("read", R"(["y", null])", R"(["y", null])"), "lin-kv"}.code == 0);
  CHECK(Judged{keyed + operation("read", R"(["x", null])", R"(["x", null])"), "lin-kv"}.code == 1);
}

TEST_CASE("history: a read of an old value is shown with the read that has seen a newer one") {
  const std::string writes = operation("write", "1", "1") + entry(7, "invoke", "write", "2");
  const std::string reads =
      entry(8, "invoke", "read", "null") + entry(8, "ok", "read", "2") + operation("read", "null", "1");
  CHECK(has(Judged{writes + reads, "lin-kv"}.read("out"), "entries 0, 3 and 5"));
}

TEST_CASE("history: fail had no effect, info may have one, and a named refusal is an answer") {
  const std::string read = operation("read", "null", "1");
  CHECK(Judged{operation("write", "1", "1", "fail") + read, "lin-kv"}.code == 1);
  CHECK(Judged{operation("write", "1", "\"timed-out\"", "info") + read, "lin-kv"}.code == 0);
  CHECK(Judged{entry(7, "invoke", "write", "1") + read, "lin-kv"}.code == 0);
  CHECK(Judged{read + operation("cas", "[1, 2]", "[1, 2]", "fail"), "lin-kv --initial 1"}.code == 0);
  const std::string refusal = R"([1, 2], "error": ["precondition-failed", "it is 3"])";
  CHECK(Judged{read + operation("cas", "[1, 2]", refusal, "fail"), "lin-kv --initial 1"}.code == 1);
  CHECK(has(Judged{operation("write", "1", "1", "fail"), "lin-kv"}.read("out"), "nothing-answered"));
}

TEST_CASE("history: each consistency model forbids its own anomalies") {
  const auto txn = [](int process, const std::string& steps) {
    return entry(process, "invoke", "txn", steps) + entry(process, "ok", "txn", steps);
  };
  const std::string lost =
      txn(0, R"([["w",1,0]])") + txn(1, R"([["r",1,0],["w",1,2]])") + txn(2, R"([["r",1,0],["w",1,3]])");
  const std::string unread = txn(1, R"([["r",1,[]],["append",1,2]])") + txn(2, R"([["r",1,null],["append",1,3]])");
  const std::string part = txn(0, R"([["w",1,1],["w",2,1]])") + txn(1, R"([["r",1,1],["r",2,null]])");
  const std::string skew = txn(0, R"([["r",1,null],["w",2,1]])") + txn(1, R"([["r",2,null],["w",1,1]])");
  const std::string written = txn(0, R"([["w",1,1]])"), stale = R"([["r",1,null]])";
  const std::vector<std::array<std::string, 5>> cases{
      {"rw-register", lost, "read-atomic", "snapshot-isolation", "lost-update"},
      {"list-append", unread, "read-committed", "cursor-stability", "lost-update"},
      {"list-append", txn(0, R"([["r",1,[1]],["append",1,1]])"), "read-uncommitted", "read-committed", "future-read"},
      {"rw-register", txn(0, R"([["r",1,1],["w",1,1]])"), "read-uncommitted", "read-committed", "future-read"},
      {"rw-register", part, "cursor-stability", "read-atomic", "G-single"},
      {"rw-register", skew, "snapshot-isolation", "repeatable-read", "G2"},
      {"rw-register", written + txn(0, stale), "serializable", "strong-session-serializable", "G-single-process"},
      {"rw-register", written + txn(1, stale), "strong-session-serializable", "strong-snapshot-isolation",
       "G-single-realtime"}};
  for (const auto& [workload, text, allows, forbids, anomaly] : cases) {
    INFO(text);
    std::string flags = workload;
    CHECK(Judged{text, flags.append(" --consistency-models ").append(allows)}.code == 0);
    CHECK(has(Judged{text, flags.append(",").append(forbids)}.read("out"), anomaly + ":"));
  }
}

TEST_CASE("history: the last reads of a set are final") {
  const std::string added = operation("add", "1", "1") + operation("read", "null", "[]");
  CHECK(Judged{added + operation("read", "null", "[1]"), "g-set"}.code == 0);
  CHECK(has(Judged{added, "g-set"}.read("out"), "lost-add"));
  CHECK(has(Judged{added + operation("add", "2", "2"), "g-set"}.read("out"), "not decided"));
}

TEST_CASE("history: a file reads the same however it was saved") {
  const std::string first = entry(0, ":invoke", ":read", "null"), second = entry(0, ":ok", ":read", "5");
  const std::string nemesis = R"({"process": "nemesis", "type": "info", "f": "start"})";
  std::string wide = "\xFF\xFE";
  for (const char c : first + second) wide += {c, '\0'};
  const std::array texts{"\xEF\xBB\xBF[\r\n" + first + ",\t" + second + "]", first + nemesis + "\n\n" + second};
  for (const std::string& text : texts) CHECK(has(Judged{text, "lin-kv"}.read("out"), "nobody had written 5"));
  CHECK(has(Judged{wide, "lin-kv"}.read("err"), "h.json:1: the file is not UTF-8"));
}

TEST_CASE("history: a bad file is refused with its line") {
  const std::string read = entry(0, "invoke", "read", "null");
  const std::vector<std::pair<std::string, std::string>> cases{
      {"[]", "has no operation"},
      {"[{:type :ok}", "h.json:1: the list has no end"},
      {"; note\n{:type\n:ok :f}", "h.json:3: the last key of this map has no value"},
      {"{:type :ok}\n{:value [1 2}", "h.json:2: a value is expected"},
      {"{:type :ok}\n{:error \"cut\noff", "h.json:2: this entry has no end"},
      {"({:type :ok} 7)", "h.json:1: an entry such as {:process 0"},
      {"{:value " + std::string(100'000, '^'), "levels"},
      {"[" + read, "was the file cut off"},
      {read + "{\"type\": ", "h.json:2: this entry is not JSON"},
      {read + "{\"value\": 1e999}", "A number is too large"},
      {read + "{\"value\": [1,]}", "The mistake is at column 14"},
      {read + "7", "h.json:2: an entry such as"},
      {read + read, "h.json:2: entry 1: process 0 has no result yet"},
      {entry(0, "ok", "read", "1"), "no `invoke` before"},
      {read + entry(0, "ok", "write", "1"), "has invoked a \"read\""},
      {entry(0, "done", "read", "1"), "`type` must be"},
      {entry(0, "invoke", "add", "1"), "lin-kv has read, write, cas"},
      {entry(0, "invoke", "cas", "1"), "[old, new]"},
      {"{\"value\": " + std::string(100'000, '['), "more than 500 levels"}};
  for (const auto& [text, message] : cases) {
    const Judged judged{text, "lin-kv"};
    INFO(judged.read("err"));
    CHECK(judged.code == 2);
    CHECK(has(judged.read("err"), message));
  }
}

TEST_CASE("history: EDN, as Clojure prints it") {
  const auto history = [](const std::string& read) {
    return R"edn(; a comment with a ]
      #jepsen.history.Op{:process :nemesis, :type :info, :f :start, :value [:isolated {"n1" #{"n2"}, [1 "a"] \}}]}
      {:process 0 :type :invoke :f :write :value 18446744073709551617N :at #inst "2020-01-01"}
      #_{:process 0 :type :fail :f :write}
      {:process 0, :type :ok, :f :write, :error #error {:cause "two \"
        lines", :via (#object[java.lang.Thread 0x1f "t"] #"\d" #'a/b 1/2 ##-Inf +1.5M #:ns{:a ^:meta b})}}
      {:process 1, :type :invoke, :f :read, :value nil} {:process 1, :type :ok, :f :read, :value )edn" +
           read + "}\n";
  };
  const std::string right = history("18446744073709551617");
  for (const std::string& text : {right, "[" + right + "]", "(" + right + ") ; end"})
    CHECK(Judged{text, "register"}.code == 0);
  CHECK(has(Judged{history("18446744073709551616N"), "register"}.read("out"), "not-linearizable"));
}

TEST_CASE("history: an EDN set has no order") {
  const auto code = [](const std::string& read) {
    return Judged{
        "{:process 0 :type :invoke :f :write :value #{1 2 {:a 1 :b 2} {:a 2 :b 1}}}"
        "{:process 0 :type :ok :f :write} {:process 0 :type :invoke :f :read}"
        "{:process 0 :type :ok :f :read :value " +
            read + "}",
        "register"}
        .code;
  };
  CHECK(code("#{{:b 1 :a 2} 2 {:b 2 :a 1} 1}") == 0);
  CHECK(code("#{2 1}") == 1);
}

TEST_CASE("history: an impossible read of a counter is wrong at any time") {
  const auto code = [](int read, const std::string& workload) {
    return Judged{operation("add", "2", "2") + operation("add", "5", "5") + operation("add", "1", "1", "fail") +
                      operation("read", "null", std::to_string(read)) + operation("add", "1", "1") +
                      operation("read", "null", "8"),
                  workload}
        .code;
  };
  for (int read = -1; read <= 9; ++read) {
    CAPTURE(read);
    CHECK((code(read, "g-counter") == 0) == (read == 0 || read == 2 || read == 5 || read == 7));
    CHECK((code(read, "counter") == 0) == (read == 7));
  }
}
