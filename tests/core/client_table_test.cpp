// What the group remembers of the events that clients have numbered.
#include "core/order/client_table.hpp"

#include <catch2/catch.hpp>

#include "core/base/codec.hpp"

namespace {

using core::ClientTable;

class Table {
 public:
  void submit(const std::string& client, std::uint64_t number) {
    core::Event event = made(client, number);
    event.id = {1, ++seq_};
    table.apply(event, seq_);
  }
  [[nodiscard]] bool repeats(const std::string& client, std::uint64_t number) const {
    return table.repeats(made(client, number));
  }

  ClientTable table;

 private:
  static core::Event made(const std::string& client, std::uint64_t number) {
    core::Event event;
    event.client = client, event.client_number = number;
    event.rejects = core::encode_since(0);
    return event;
  }

  core::Seq seq_ = 0;
};

}  // namespace

TEST_CASE("a busy client does not make the group forget what another one has submitted") {
  Table events;
  for (std::uint64_t number = 1; number <= 100; ++number) events.submit("idle", number);
  for (std::uint64_t number = 1; number <= 3 * ClientTable::kMostResults; ++number) events.submit("busy", number);
  CHECK(events.repeats("idle", 100));
  CHECK_FALSE(events.repeats("idle", 101));
  for (std::uint64_t number = 1; number <= 100; ++number) REQUIRE(events.table.result_of("idle", number) != nullptr);
  CHECK(events.table.result_of("busy", 1) == nullptr);
  CHECK(events.table.result_of("busy", 3 * ClientTable::kMostResults) != nullptr);
  CHECK(events.table.consistent());
}

TEST_CASE("a new client gets its share of a full table") {
  Table events;
  for (std::uint64_t number = 1; number <= ClientTable::kMostResults; ++number) events.submit("first", number);
  for (std::uint64_t number = 1; number <= ClientTable::kMostResults; ++number) events.submit("second", number);
  const auto kept = [&](const std::string& client) {
    std::size_t count = 0;
    for (std::uint64_t number = 1; number <= ClientTable::kMostResults; ++number)
      if (events.table.result_of(client, number) != nullptr) ++count;
    return count;
  };
  CHECK(kept("first") == ClientTable::kMostResults / 2);
  CHECK(kept("second") == ClientTable::kMostResults / 2);
}

TEST_CASE("a client that has finished loses its results before a present one does") {
  Table events;
  for (int client = 0; client < 500; ++client) events.submit(std::to_string(client), 1);
  for (std::uint64_t number = 1; number <= ClientTable::kMostResults; ++number) events.submit("import", number);
  for (std::uint64_t number = 1; number <= 1'000; ++number) events.submit("present", number);
  CHECK(events.table.result_of("present", 1) != nullptr);
}

TEST_CASE("the sum of an input outlives a snapshot, but not the counting of an older release") {
  const auto line = [](std::uint64_t number) {
    return core::Event{core::EventId::of(1, number), {}, "message", std::to_string(number), {}, "import", number};
  };
  const auto stored = [](const ClientTable& table) {
    core::Writer out;
    table.encode(out);
    return out.take();
  };
  ClientTable table;
  core::InputSum input;
  for (std::uint64_t number = 1; number <= 3; ++number) {
    table.apply(line(number), number);
    input.add(number, "message", std::to_string(number));
  }
  std::string bytes = stored(table);
  const bool has_counted_on = GENERATE(false, true);
  if (has_counted_on) {
    std::map<std::uint64_t, std::uint64_t> pairs;
    core::Reader in(bytes);
    in.get(pairs);
    for (auto& [key, value] : pairs)
      if (value == 3) ++value;
    core::Writer out;
    out.put(pairs);
    bytes = out.take() + std::string{in.left()};
  }
  core::Reader in(bytes);
  table.decode(in);
  REQUIRE(in.ok());
  CHECK(table.undated_clients() == 1);
  CHECK(table.input_of("import") == (has_counted_on ? std::nullopt : std::optional{input}));
}

TEST_CASE("of too many clients, the one that has been idle for longest is forgotten") {
  Table events;
  for (std::size_t client = 1; client <= ClientTable::kMostClients; ++client) events.submit(std::to_string(client), 1);
  events.submit("1", 2);
  events.submit("new", 1);
  CHECK(events.repeats("1", 1));
  CHECK_FALSE(events.repeats("2", 1));
  CHECK(events.repeats("3", 1));
  CHECK(events.table.consistent());
}

TEST_CASE("a table that cannot be is noticed") {
  Table events;
  events.submit("a", 1), events.submit("b", 4);
  core::Writer out;
  out.put(events.table);
  const std::string bytes = out.take();
  const auto consistent = [](std::string changed) {
    ClientTable table;
    core::Reader in(changed);
    in.get(table);
    REQUIRE(in.done());
    return table.consistent();
  };
  CHECK(consistent(bytes));
  std::string miscounted = bytes;  // the numbers of results and of events are the last two bytes
  ++miscounted[bytes.size() - 2];
  CHECK_FALSE(consistent(miscounted));
}
