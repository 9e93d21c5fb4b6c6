// A leader orders no event that it cannot tell from a repetition.
#include <catch2/catch.hpp>

#include "core/app/payload.hpp"
#include "core/order/causal_buffer.hpp"

namespace {

// Its table has room for two clients. The events 1 and 2 are of client a; 3 is of b, and 4 of c.
class Leader {
 public:
  Leader() {
    core::ClientTable table;
    table.limit_clients(2);
    buffer = core::CausalBuffer{table};
    for (const auto& [client, number] : {std::pair{"a", 1U}, {"a", 2U}, {"b", 1U}, {"c", 1U}})
      REQUIRE(objection(client, number, 0).empty());
  }

  std::string objection(const std::string& client, std::uint64_t number, std::optional<core::Seq> since) {
    const core::Event event{{1, ++events_}, {}, "test", "", core::encode_since(since), client, number};
    std::vector<core::CausalBuffer::Verdict> verdicts;
    buffer.offer(std::make_shared<const core::Event>(event), {}, verdicts);
    return verdicts.at(0).reason;
  }

  core::CausalBuffer buffer;

 private:
  std::uint64_t events_ = 0;
};

}  // namespace

TEST_CASE("the log tells repetitions from new events where the client table cannot") {
  Leader leader;
  CHECK(leader.objection("a", 2, 0) == core::kRepeated);
  CHECK(leader.objection("a", 1, std::nullopt) == core::kRepeated);
  CHECK(leader.objection("new", 1, 0).empty());
}

TEST_CASE("an event from before the forgotten clients is uncertain, and does not make its client known") {
  Leader leader;
  leader.buffer.on_compacted(4);
  CHECK(leader.objection("a", 1, 0) == core::kUncertain);
  CHECK(leader.objection("a", 2, 1) == core::kUncertain);
  CHECK(leader.objection("new", 1, 1) == core::kUncertain);
  CHECK(leader.objection("b", 1, 0) == core::kRepeated);
}

TEST_CASE("an event is ordered if it is recent, or of a new client that sends no position") {
  Leader leader;
  leader.buffer.on_compacted(4);
  CHECK(leader.objection("a", 3, 2).empty());
  CHECK(leader.objection("new", 1, std::nullopt).empty());
}

TEST_CASE("a forgotten client that comes back with a lower number does not vouch for its old copies") {
  Leader leader;
  leader.buffer.on_compacted(4);
  REQUIRE(leader.objection("a", 0, 4).empty());
  CHECK(leader.objection("a", 2, 1) == core::kUncertain);
}

TEST_CASE("a client that sends no position is never forgotten") {
  Leader leader;
  REQUIRE(leader.objection("import", 7, std::nullopt).empty());
  for (const char* other : {"x", "y", "z"}) REQUIRE(leader.objection(other, 1, 4).empty());
  leader.buffer.on_compacted(8);
  CHECK(leader.objection("import", 7, std::nullopt) == core::kRepeated);
  CHECK(leader.objection("import", 7, 9) == core::kRepeated);
  CHECK(leader.objection("import", 8, std::nullopt).empty());
}

TEST_CASE("past the bound, a new client has to send its position, and known ones go on") {
  Leader leader;
  std::size_t accepted = 0;
  while (leader.objection(std::to_string(accepted), 1, std::nullopt).empty()) ++accepted;
  CHECK(accepted == core::ClientTable::kMostUndatedClients);
  CHECK(leader.objection("new", 1, std::nullopt) == core::kNeedsSince);
  CHECK(leader.objection("new", 1, accepted).empty());
  CHECK(leader.objection("0", 1, std::nullopt) == core::kRepeated);
  CHECK(leader.objection("0", 2, std::nullopt).empty());
}

TEST_CASE("a snapshot has the clients that send no position, among the origins") {
  core::ClientTable table;
  table.limit_clients(1);
  table.apply({{1, 1}, {}, "test", "", {}, "import", 7}, 1);
  table.apply({{1, 2}, {}, "test", "", core::encode_since(1), "dated", 1}, 2);
  const std::string bytes = core::bytes_of(table);
  const auto copy = core::value_in<core::ClientTable>(bytes).value();
  CHECK(copy.repeats("import", 7));
  CHECK_FALSE(copy.repeats("import", 8));
  CHECK(copy.last_of(1) == 2);
  CHECK(core::bytes_of(copy) == bytes);
  std::map<std::uint64_t, std::uint64_t> origins;
  core::Reader{bytes}.get(origins);
  CHECK(origins.size() == 3);  // the member, and the number and sum of the import
}
