// `node --stdio`: the key-value store as a program for Maelstrom's workload `lin-kv`.
#include <catch2/catch.hpp>

#include "core/apps/key_value/key_value.hpp"
#include "sim/programs/clients/store_requests.hpp"
#include "tests/support/folder.hpp"
#include "tests/tools/lin_kv_requests.hpp"
#include "tests/tools/programs.hpp"

using tests::cas_of, tests::read_of, tests::write_of;
using tools::Json;

namespace {

// A node whose events are applied when the test wants it.
struct FakeNode {
  core::KeyValueStore store;
  tools::PendingRequests requests;
  std::uint64_t events = 0;

  core::EventId submit(const Json& request) {
    const core::EventId id = core::EventId::of(0, ++events);
    requests.add(id, {"c1", "n0", request});
    return id;
  }
  std::vector<Json> on(const core::Record& record) {
    std::vector<Json> answers;
    for (const auto& answered : requests.on(record)) answers.push_back(answered.answer);
    return answers;
  }
  std::vector<Json> apply(core::EventId id, const Json& request) {
    const auto event = std::get<core::Submission>(tools::event_for(request));
    core::AppOutput out;
    store.apply({id, {}, event.type, event.payload, {}}, out);
    CHECK(on({.kind = core::Kind::application, .more = &out.facts.at(0).details}).empty());
    return on({.kind = core::Kind::ack, .id = id});
  }
  Json operator()(const Json& request) { return apply(submit(request), request).at(0); }
};

std::string line(const Json& body) {
  return "echo '" + Json{{"src", "c1"}, {"dest", "n0"}, {"body", body}}.dump() + "'; ";
}

}  // namespace

TEST_CASE("lin-kv: answers and errors, with keys and values of any type", "[programs]") {
  FakeNode node;
  CHECK(node(read_of("a key"))["code"] == 20);
  CHECK(node(cas_of("a key", 1, 2))["code"] == 20);
  CHECK(node(write_of("a key", {{"b", "x y, not z"}, {"a", 1}})) == Json{{"type", "write_ok"}});
  CHECK(node(read_of("a key"))["value"] == Json{{"a", 1}, {"b", "x y, not z"}});
  CHECK(node(cas_of("a key", "none", 2))["code"] == 22);
  CHECK(node(cas_of("a key", {{"a", 1}, {"b", "x y, not z"}}, "none")) == Json{{"type", "cas_ok"}});
  CHECK(node(read_of("a key")) == Json{{"type", "read_ok"}, {"value", "none"}});
  CHECK(node(read_of(7))["code"] == 20);
}

TEST_CASE("lin-kv: what is no request is refused", "[programs]") {
  const auto code = [](const Json& request) { return std::get<Json>(tools::event_for(request))["code"]; };
  CHECK(code({{"type", "delete"}, {"key", 1}}) == 10);
  CHECK(code({{"key", 1}}) == 10);
  CHECK(code({{"type", "read"}}) == 12);
  CHECK(code({{"type", "cas"}, {"key", 1}, {"to", 2}}) == 12);
}

TEST_CASE("lin-kv: a rejected request had no effect; that of one in a snapshot is not known", "[programs]") {
  FakeNode node;
  const core::EventId covered = node.submit(write_of(1, 1)), rejected = node.submit(write_of(1, 2));
  const core::EventId last = node.submit(read_of(1));
  const core::Details reason{.text = "too late"};
  const std::vector<Json> answers = node.on({.kind = core::Kind::reject, .id = rejected, .more = &reason});
  REQUIRE(answers.size() == 2);
  CHECK(answers[0]["code"] == 13);
  CHECK(answers[1]["code"] == 11);
  CHECK(node.apply(last, read_of(1)).at(0)["code"] == 20);
  CHECK(node.on({.kind = core::Kind::ack, .id = covered}).empty());
}

TEST_CASE("a group of nodes on stdin and stdout is linearizable under partitions, thanks to its quorum", "[programs]") {
  if (!tests::can_run("sh")) return;
  const tests::Folder folder{"stdio_node"};
  folder.write("no_quorum.yaml", "group: {quorum: none}\n");
  const std::string test = "maelstrom test -w lin-kv --time-limit 20 --rate 10 --nemesis partition ",
                    program = " --bin " BINARY_DIR "/bellwether -- node --stdio";
  CHECK(folder.call(test + "--json" + program) == 0);
  CHECK(Json::parse_or_discard(folder.read("out"))["repeatable"] == true);
  CHECK(folder.call(test + "--seeds 1..4" + program + " --config no_quorum.yaml") == 1);
  CHECK(folder.read("out").find("not-linearizable") != std::string::npos);
}

TEST_CASE("a node on stdin and stdout finds its state again, if it has a folder", "[programs]") {
  const tests::Folder folder{"stdio_data"};
  const auto ask = [&](const Json& request) {
    const Json init{{"type", "init"}, {"msg_id", 1}, {"node_id", "n0"}, {"node_ids", {"n0"}}};
    // Until it leads, it answers with errors: the client asks again, for at most 20 seconds.
    const std::string input = "(echo x; " + line(init) + "for i in $(seq 100); do " + line(request) +
                              "sleep 0.2; grep -qE '(read|write)_ok' out && break; done) |";
    CHECK(folder.call("node --stdio --data state", input) == 0);
    INFO(folder.read("err"));
    const std::string out = folder.read("out"), last = out.substr(out.rfind('\n', out.size() - 2) + 1);
    return Json::parse_or_discard(last)["body"];
  };
  CHECK(ask(write_of("k", 5)) == Json{{"type", "write_ok"}});
  CHECK(ask(read_of("k")) == Json{{"type", "read_ok"}, {"value", 5}});
}

TEST_CASE("flags that say nothing to a node on stdin and stdout are refused", "[programs]") {
  const tests::Folder folder{"stdio_flags"};
  CHECK(folder.call("node --stdio --tcp-port 7001") == 2);
  CHECK(folder.read("err").find("--tcp-port") != std::string::npos);
}
