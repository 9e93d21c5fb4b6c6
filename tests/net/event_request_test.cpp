// The fast reader and writer of client lines agree with the general ones; and results reach their clients.
#include "net/api/event_request.hpp"
#include <catch2/catch.hpp>
#include "core/base/rng.hpp"
#include "net/wire/plain_json.hpp"
#include "tests/net/test_node.hpp"

TEST_CASE("whatever the fast reader takes for a submission, the general one reads alike") {
  const std::string usual = GENERATE(
      R"({"type":"SUBMIT_EVENT","group":"demo","client":"c","event":{"payload":"hi, world"},"request":10,"number":7})",
      R"({"type": "SUBMIT_EVENT", "event": {"type": "lights_", "chain": true, "payload": "gr\u00fcn \"é\"\\"}})");
  REQUIRE(net::read_plain_request(usual, "demo"));
  const core::Config config = tests::group_of(3);
  core::Rng rng{1};
  int taken = 0;
  for (int i = 0; i < 5'000; ++i) {
    std::string line = usual;
    const std::string byte(1, i % 2 == 0 ? R"("\{},:0-. e)"[rng.below(11)] : static_cast<char>(rng.below(256)));
    const std::size_t from = rng.below(line.size()), at = rng.below(line.size());
    const std::string piece = i % 5 == 0 ? line.substr(from, rng.below(30)) : byte;
    line.replace(at, rng.below(3), piece);
    const auto fast = net::read_plain_request(line, "demo");
    if (!fast) continue;
    ++taken;
    INFO(line);
    const auto fields = [](const net::EventRequest& read) {
      return std::tuple{
          read.id, read.chain, read.event.type, read.event.payload, read.event.client, read.event.client_number};
    };
    REQUIRE(fields(*fast) == fields(net::read_event_request(net::parse_received(line), config, false)));
  }
  CHECK(taken > 100);
}

TEST_CASE("the fast reader leaves what needs a check to the general one") {
  const std::string rest = GENERATE(R"("type":"lights.call"})", R"("type":"member_\u0061dmitted"})",
                                    R"("type":"bellwether.store_opened"})", R"("chain":true},"group":"other")",
                                    R"("chain":true},"client":"c")", R"("chain":true},"event":{"payload":""})");
  CHECK_FALSE(net::read_plain_request(R"({"type":"SUBMIT_EVENT","event":{"payload":"",)" + rest + "}", "demo"));
}

TEST_CASE("each byte at each place is written as the JSON library writes it") {
  for (std::size_t at = 0; at < 10; ++at) {
    for (int byte = 0; byte < 256; ++byte) {
      std::string text(10, 'x'), written;
      text[at] = static_cast<char>(byte);
      net::append_json(written, text);
      REQUIRE(written == net::json_of_bytes(text).dump());
    }
  }
}

TEST_CASE("a read or compare-and-set that a snapshot has covered is never reported as a success") {
  tests::TestNode node;
  net::ClientApi api{node};
  const auto client = std::make_shared<tests::TestConnection>();
  for (const std::string type : {"KV_PUT", "KV_GET", "KV_CAS"})
    api.on_line(R"({"key":"k","old":"a","value":"b","type":")" + type + "\"}", client);
  node.settled = 3;
  api.on_record({.kind = core::Kind::snapshot, .seq = 20});
  api.acknowledge_covered();
  REQUIRE(client->answers.size() == 3);
  CHECK(client->answers[0]["ok"] == true);
  CHECK(client->answers[1]["uncertain"] == true);
  CHECK(client->answers[2]["uncertain"] == true);
  node.runs_store = false;
  api.on_line(R"({"type":"KV_GET","key":"k"})", client);
  CHECK(client->answers.back()["reason"] == "bad request: is for the key-value store, which this group does not run");
}

TEST_CASE("results of numbered events are kept within a bound, and what is dropped is known to be") {
  net::EventResults results;
  core::Event event;
  event.client = "c";
  const core::Details large{.detail = "ok ", .rest = std::make_shared<const std::string>(1'000'000, 'x')};
  for (core::Seq seq = 5; seq <= 30; ++seq) {
    results.on({.kind = core::Kind::deliver, .seq = seq, .event = &event});
    if (seq != 20) results.on({.kind = core::Kind::application, .more = &large});
    CHECK_FALSE(results.knows(4));
  }
  CHECK_FALSE(results.knows(13));
  CHECK(results.of(14).value_or("").size() == 1'000'003);
  CHECK((results.knows(20) && !results.of(20)));
}
