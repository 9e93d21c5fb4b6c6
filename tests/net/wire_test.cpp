// Both forms of every message are read back as written, and invalid input does no harm.
#include <catch2/catch.hpp>

#include <functional>

#include "core/message/binary.hpp"
#include "core/message/validate.hpp"
#include "net/wire/json.hpp"
#include "net/wire/raw_entries.hpp"
#include "tests/net/messages.hpp"

namespace {

using core::Message;

void for_each_message(std::size_t members, const std::function<void(const Message&)>& use) {
  core::Rng rng(members);
  for (int round = 0; round < 50; ++round)
    for (std::size_t type = 0; type < core::kMessageTypes; ++type) {
      const Message message = tests::random_message(rng, static_cast<core::MessageType>(type), members);
      CAPTURE(members, round, core::name_of(message.type()));
      REQUIRE(core::validate(message, members));
      use(message);
    }
}

std::string complaint(const std::string& text, const core::Config& config) {
  const auto read = net::from_json(text, config, "demo");
  return std::holds_alternative<std::string>(read) ? std::get<std::string>(read) : "";
}

}  // namespace

TEST_CASE("messages in binary form are read back as written") {
  for (const std::size_t members : {1U, 3U, 70U})
    for_each_message(members, [&](const Message& message) {
      const std::string bytes = core::to_binary(message);
      const auto read = core::from_binary(bytes, members);
      REQUIRE(read.has_value());
      CHECK(*read == message);
      CHECK(bytes.size() <= core::size_of(message) + 60);
    });
}

TEST_CASE("messages in JSON are read back as written") {
  for (const std::size_t members : {1U, 3U, 70U}) {
    const core::Config config = tests::group_of(members);
    for_each_message(members, [&](const Message& message) {
      const std::string text = net::to_json(message, config, "demo");
      CAPTURE(text);
      const auto read = net::from_json(text, config, "demo");
      REQUIRE(std::holds_alternative<Message>(read));
      CHECK(std::get<Message>(read) == message);
      CHECK(text.find('\n') == std::string::npos);
    });
  }
}

TEST_CASE("JSON has the documented fields") {
  const core::Config config = tests::group_of(3);
  const auto event = std::make_shared<const core::Event>(
      core::Event{core::EventId::of(0, 7), {core::EventId::of(1, 2, 3)}, "message", "hello", {}});
  const Message order{2, core::Order{4, 2, {3, 8}, {{9, 4, event}}, 8}, core::Instant{1'200}, 5};
  CHECK(net::to_json(order, config, "demo") ==
        R"({"type":"ORDER","sender_id":"n3","timestamp":1200,"number":5,"group":"demo","epoch":4,"leader":"n3",)"
        R"("previous":[3,8],"entries":[{"seq":9,"epoch":4,"event":{"id":"n1:7","depends_on":["n2~3:2"],)"
        R"("type":"message","payload":"hello","rejects":null,"client":"","client_number":0}}],"commit":8})");
}

TEST_CASE("truncated or corrupted messages in binary form do no harm") {
  core::Rng rng(5);
  std::size_t refused = 0, tried = 0;
  for_each_message(3, [&](const Message& message) {
    std::string bytes = core::to_binary(message);
    for (std::size_t size = 0; size < bytes.size(); ++size)
      CHECK_FALSE(core::from_binary(std::string_view(bytes).substr(0, size), 3).has_value());
    CHECK_FALSE(core::from_binary(bytes + "x", 3).has_value());
    bytes[rng.below(bytes.size())] ^= static_cast<char>(1 << rng.below(8));
    const auto read = core::from_binary(bytes, 3);
    ++tried;
    if (!read) ++refused;
    if (read) CHECK(core::validate(*read, 3));
  });
  CHECK(refused > tried / 5);
}

TEST_CASE("invalid messages are rejected") {
  const auto sound = [](core::Body body) { return core::validate({0, std::move(body), {}}, 3); };
  const auto event = [](core::EventId id) {
    return std::make_shared<const core::Event>(core::Event{id, {}, "", "", {}});
  };
  const auto mine = event(core::EventId::of(0, 1)), second = event(core::EventId::of(0, 2));
  core::MemberSet four(4);
  four.insert(3);
  CHECK(sound(core::Order{2, 1, {1, 4}, {{5, 1, mine}, {6, 2, second}}, 0}));
  CHECK_FALSE(sound(core::Order{2, 3, {1, 4}, {}, 0}));                              // nobody is n4
  CHECK_FALSE(sound(core::Order{2, 1, {1, 4}, {{6, 2, mine}}, 0}));                  // does not connect
  CHECK_FALSE(sound(core::Order{2, 1, {1, 4}, {{5, 3, mine}}, 0}));                  // of an epoch to come
  CHECK_FALSE(sound(core::Order{2, 1, {1, 4}, {{5, 2, mine}, {6, 1, second}}, 0}));  // epochs go back
  CHECK_FALSE(sound(core::Order{2, 1, {1, 4}, {{5, 2, event(core::EventId::of(3, 1))}}, 0}));
  CHECK(sound(core::Submit{0, {mine, second}}));
  CHECK_FALSE(sound(core::Submit{0, {second, mine}}));
  CHECK_FALSE(sound(core::Submit{0, {event(core::EventId::made_in(1, 1))}}));
  core::Heartbeat heartbeat;
  CHECK(sound(heartbeat));
  heartbeat.hears = four;
  CHECK_FALSE(sound(heartbeat));
  CHECK_FALSE(sound(core::Promise{1, {1, 1}, {{3, 2}}}));
  CHECK_FALSE(sound(core::Refuse{1, static_cast<core::Refusal>(3), 1}));
  CHECK_FALSE(core::validate({3, core::Election{}, {}}, 3));
  CHECK_FALSE(core::validate({0, core::Election{}, core::Instant{-1}}, 3));
}

TEST_CASE("errors in JSON are reported with their place") {
  const core::Config config = tests::group_of(3);
  const std::string head = R"({"type":"ACK","sender_id":"n2","timestamp":5,"group":"demo",)";
  CHECK(complaint(head + R"("epoch":3,"voter":"n2","hops":0,"matched":17,"more":1})", config).empty());
  CHECK(complaint(head + R"("epoch":3,"voter":"n9","hops":0,"matched":17})", config) ==
        "`voter` does not name a member");
  CHECK(complaint(head + R"("epoch":3,"voter":"n2","hops":256,"matched":17})", config) == "`hops` is more than 255");
  CHECK(complaint(head + R"("epoch":-3,"voter":"n2","hops":0,"matched":1})", config) ==
        "`epoch` is not a whole number >= 0");
  CHECK(complaint(head + R"("epoch":3,"voter":"n2","hops":0})", config) == "has no `matched`");
  CHECK(complaint(R"({"type":"ACK","group":"other"})", config) == "is of group other, not of demo");
  CHECK(complaint(R"({"type":"DISCOVERY","sender_id":"n2","timestamp":5,"group":"demo"})", config) ==
        "`type` DISCOVERY is not a message type of members");
  CHECK(complaint("{", config) == "is not JSON");
  CHECK(complaint("[]", config) == "is not an object");
}

TEST_CASE("entries with any bytes travel as one line") {
  std::string bytes = "\n\n\xC0\xC0\n";
  for (int byte = 0; byte < 256; ++byte) bytes += static_cast<char>(byte);
  const core::Event event{{1, 10}, {{2, 3}}, "test", bytes + "\xC0", {}, "client", 4};
  const std::vector<core::Entry> entries{{10, 2, std::make_shared<const core::Event>(event)}};
  const std::string line = net::raw_line_of(entries);
  CHECK(line.find('\n') == std::string::npos);
  CHECK(net::entries_in_raw_line(line) == entries);
  for (std::size_t size = 0; size < line.size(); ++size) CHECK_FALSE(net::entries_in_raw_line(line.substr(0, size)));
}

TEST_CASE("a LEAVE passes between this release and 0.5.0, which has no `as_of`") {
  const core::Config config = tests::group_of(3);
  const core::Leave leave{.epoch = 4, .removed = 2, .path = {1}, .as_of = core::kCounterLimit - 1};
  core::Leave without = leave;
  without.as_of = 0;
  const auto old_fields = [](auto& m, auto&& visit) {
    visit(m.epoch), visit(m.removed), visit(m.answer), visit(m.path);
  };

  core::Writer old, current;
  old_fields(leave, [&](const auto& field) { old.put(field); });
  current.put(leave);
  const std::string old_bytes = old.take(), current_bytes = current.take();
  core::Leave read_by_old, read_by_current;
  core::Reader in{current_bytes};
  old_fields(read_by_old, [&](auto& field) { in.get(field); });
  CHECK(in.done());
  CHECK(read_by_old == without);
  core::Reader{old_bytes}.get(read_by_current);
  CHECK(read_by_current == without);

  const std::string line = R"({"type":"LEAVE","sender_id":"n1","timestamp":0,"group":"g","epoch":4,"removed":"n3",)"
                           R"("answer":false,"path":["n2"]})";
  CHECK(std::get<core::Leave>(std::get<Message>(net::from_json(line, config, "g")).body) == without);
}
