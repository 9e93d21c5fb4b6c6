#include <catch2/catch.hpp>
#include <set>

#include "sim/programs/clients/maelstrom_clients.hpp"
#include "tests/tools/fake_nodes.hpp"
#include "tests/tools/lin_kv_requests.hpp"

using tests::cas_of, tests::read_of, tests::write_of;
using tools::Json;

TEST_CASE("key-value services: errors, and keys and values of any type") {
  const tools::Services services = tools::make_services(1);
  for (const char* name : {"lin-kv", "seq-kv"}) {
    tools::Service& store = *services.at(name);
    CHECK(store.handle("n0", read_of("k"))["code"] == 20);
    CHECK(store.handle("n0", cas_of("k", 1, 2))["code"] == 20);
    CHECK(store.handle("n0", write_of("k", {{"a", 1}, {"b", 2}})) == Json{{"type", "write_ok"}});
    CHECK(store.handle("n0", cas_of("k", {{"b", 3}}, 1))["code"] == 22);
    CHECK(store.handle("n0", cas_of("k", {{"b", 2}, {"a", 1}}, 1))["type"] == "cas_ok");
    CHECK(store.handle("n0", read_of("k")) == Json{{"type", "read_ok"}, {"value", 1}});
    Json create = cas_of(7, nullptr, "new");
    create["create_if_not_exists"] = true;
    CHECK(store.handle("n0", create)["type"] == "cas_ok");
    CHECK(store.handle("n0", read_of("7"))["code"] == 20);
    CHECK(store.handle("n0", {{"type", "delete"}})["code"] == 10);
  }
}

TEST_CASE("seq-kv: others may read old values, but never go back, and at most 32 states are old") {
  const tools::Services services = tools::make_services(3);
  tools::Service& store = *services.at("seq-kv");
  std::int64_t last = 0;
  std::set<std::int64_t> ages;
  for (std::int64_t value = 1; value <= 2000; ++value) {
    store.handle("writer", write_of("k", value));
    CHECK(store.handle("writer", read_of("k"))["value"] == value);
    const Json answer = store.handle("reader", read_of("k"));
    const std::int64_t seen = answer["type"] == "error" ? 0 : answer["value"].get<std::int64_t>();
    REQUIRE(seen >= last);
    last = seen;
    const Json fresh = store.handle("c" + std::to_string(value), read_of("k"));
    if (value > 32) ages.insert(value - fresh["value"].get<std::int64_t>());
  }
  CHECK(ages.size() == 32);
  CHECK(*ages.rbegin() == 31);
}

TEST_CASE("lww-kv: a writer may lose sight of its write, but replicas agree in the end") {
  const tools::Services services = tools::make_services(3);
  tools::Service& store = *services.at("lww-kv");
  std::size_t stale = 0;
  for (int value = 0; value < 200; ++value) {
    store.handle("n0", write_of("k", value));
    if (store.handle("n0", read_of("k")).value("value", Json()) != value) ++stale;
  }
  CHECK(stale > 10);
  for (int i = 0; i < 50; ++i) store.handle("n0", read_of("k"));
  const Json last = store.handle("n0", read_of("k"));
  for (int i = 0; i < 50; ++i) CHECK(store.handle("n0", read_of("k")) == last);
}

TEST_CASE("nodes use services by name, and msg_id comes back as it was") {
  const tools::TestPlan plan = tests::small_plan("echo", 1);
  tools::MaelstromClients clients(plan, 1,
                                  [](const auto&, const auto&) { return std::vector<tools::Contradiction>{}; });
  sim::Outside::Output out;
  for (const Json& msg_id : {Json(0), Json("5d1c-uuid"), Json(1.5), Json(), Json("none")}) {
    Json body = {{"type", "ts"}, {"msg_id", msg_id}};
    if (msg_id == "none") body.erase("msg_id");
    clients.on_line({}, 0, tests::message_line("n0", "lin-tso", body), out);
  }
  REQUIRE(out.lines.size() == 5);
  CHECK(clients.service_messages() == 5 + 5);
  CHECK(out.lines[0].text == R"({"id":0,"src":"lin-tso","dest":"n0","body":{"type":"ts_ok","ts":0,"in_reply_to":0}})");
  CHECK(Json::parse(out.lines[1].text)["body"]["in_reply_to"] == "5d1c-uuid");
  CHECK(Json::parse(out.lines[2].text)["body"]["in_reply_to"] == 1.5);
  CHECK(out.lines[0].delay >= plan.latency * 2);
}

TEST_CASE("services keep integers above 64 bits as they were sent") {
  tools::MaelstromClients clients(tests::small_plan("echo", 1), 1,
                                  [](const auto&, const auto&) { return std::vector<tools::Contradiction>{}; });
  const std::string one = "340282366920938463463374607431768211455", other = "340282366920938463463374607431768211454";
  const auto ask = [&](const std::string& body) {
    sim::Outside::Output out;
    clients.on_line({}, 0, R"({"src":"n0","dest":"lin-kv","body":{"msg_id":1,"key":1,)" + body + "}}", out);
    REQUIRE(out.lines.size() == 1);
    return out.lines[0].text;
  };
  ask(R"("type":"write","value":)" + one);
  CHECK(ask(R"("type":"read")").find("\"value\":" + one + ",") != std::string::npos);
  CHECK(ask(R"("type":"cas","to":1,"from":)" + other).find("\"code\":22") != std::string::npos);
  CHECK(ask(R"("type":"cas","to":1,"from":)" + one).find("cas_ok") != std::string::npos);
}
