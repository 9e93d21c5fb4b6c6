#include <catch2/catch.hpp>

#include "tests/tools/operations.hpp"

using namespace operations;

namespace {

Operation kafka_send(int message, int offset, Span span) {
  return answered({{"type", "send"}, {"key", "k"}, {"msg", message}}, {{"type", "send_ok"}, {"offset", offset}}, span);
}

Operation kafka_poll(int from, const Json& messages, Span span, bool last = false) {
  const Json found = messages.empty() ? Json::object() : Json{{"k", messages}};
  Operation made =
      answered({{"type", "poll"}, {"offsets", {{"k", from}}}}, {{"type", "poll_ok"}, {"msgs", found}}, span, 1);
  made.last = last;
  return made;
}

Operation kafka_commit(int offset, Span span) {
  return answered({{"type", "commit_offsets"}, {"offsets", {{"k", offset}}}}, {{"type", "commit_offsets_ok"}}, span);
}

Operation kafka_list(const Json& offsets, Span span) {
  return answered({{"type", "list_committed_offsets"}, {"keys", {"k"}}},
                  {{"type", "list_committed_offsets_ok"}, {"offsets", offsets}}, span, 1);
}

Json message_at(int offset, int message) {
  return Json::array({offset, message});
}

Json message_list(std::initializer_list<Json> messages) {
  Json list = Json::array();
  for (const Json& each : messages) list.push_back(each);
  return list;
}

std::string broken_log(const History& history) {
  const auto rules = broken("kafka", history);
  return rules.empty() ? "" : rules.front();
}

}  // namespace

TEST_CASE("a log may have gaps, and messages may take their time") {
  const Operation first = kafka_send(10, 0, {0, 1}), second = kafka_send(11, 5, {1, 2});
  CHECK(
      broken_log({first, second, kafka_poll(0, message_list({message_at(0, 10), message_at(5, 11)}), {3, 4})}).empty());
  CHECK(broken_log({first, second, kafka_poll(0, message_list({}), {3, 4})}).empty());
  CHECK(broken_log({first, second, kafka_poll(0, message_list({message_at(0, 10)}), {3, 4}, true)}).empty());
}

TEST_CASE("an acknowledged message is lost if later ones are polled, or if nothing is left at the end") {
  const Operation first = kafka_send(10, 0, {0, 1}), second = kafka_send(11, 5, {1, 2});
  const History skipped{first, second, kafka_poll(0, message_list({message_at(5, 11)}), {3, 4})};
  CHECK(broken_log(skipped) == "lost-write");
  CHECK(detail("kafka", skipped) ==
        "n2 answered a poll of key k at 0.004 s with offset 5 and skipped 0, though 10 has offset 0, as n1 answered at "
        "0.001 s; no poll ever returned it");
  CHECK(broken_log({first, kafka_poll(0, message_list({}), {3, 4}, true)}) == "lost-write");
  CHECK(broken_log({first, kafka_poll(1, message_list({}), {3, 4}, true)}).empty());
  // Some node has it: the others may take their time.
  const Operation other = kafka_poll(0, message_list({message_at(0, 10)}), {5, 6}, true);
  CHECK(broken_log({first, kafka_poll(0, message_list({}), {3, 4}, true), other}).empty());
}

TEST_CASE("a poll skips nothing that another poll returned") {
  const Operation first = kafka_send(10, 0, {0, 1}), second = kafka_send(11, 1, {1, 2}),
                  third = kafka_send(12, 2, {2, 3});
  const Json all = message_list({message_at(0, 10), message_at(1, 11), message_at(2, 12)});
  const Json some = message_list({message_at(0, 10), message_at(2, 12)});
  CHECK(broken_log({first, second, third, kafka_poll(0, all, {4, 5}), kafka_poll(0, some, {6, 7})}) ==
        "skipped-offset");
}

TEST_CASE("offsets ascend and have one message each, which was sent") {
  const Operation first = kafka_send(10, 0, {0, 1}), second = kafka_send(11, 1, {1, 2});
  const Json reversed = message_list({message_at(1, 11), message_at(0, 10)});
  CHECK(broken_log({first, second, kafka_poll(1, reversed, {3, 4})}) == "offsets-not-ascending");
  CHECK(broken_log({first, second, kafka_poll(1, message_list({message_at(0, 10)}), {3, 4})}) ==
        "offsets-not-ascending");
  CHECK(broken_log({first, kafka_send(11, 0, {1, 2})}) == "two-messages-at-one-offset");
  CHECK(broken_log({first, kafka_poll(0, message_list({message_at(0, 10), message_at(1, 99)}), {3, 4})}) ==
        "unsent-message");
}

TEST_CASE("a message that was sent once has one offset") {
  const Operation first = kafka_send(10, 0, {0, 1});
  const Operation poll = kafka_poll(0, message_list({message_at(0, 10), message_at(1, 10)}), {3, 4});
  CHECK(broken_log({first, poll}) == "duplicate-element");
  CHECK(detail("kafka", {first, poll}) ==
        "message 10 of key k has two offsets: 0, as n1 answered at 0.001 s, and 1, as n2 answered at 0.004 s");
  CHECK(broken_log({first, kafka_send(10, 1, {1, 2}), poll}).empty());
}

TEST_CASE("the messages of a client have ascending offsets; those of two clients may come in any order") {
  const Operation first = kafka_send(10, 5, {0, 1});
  Operation second = kafka_send(11, 3, {2, 3});
  CHECK(broken_log({first, second}) == "offsets-not-ascending");
  CHECK(detail("kafka", {first, second}) ==
        "n1 gave a message of key k offset 3 at 0.003 s, though the message that the same client had sent before has "
        "offset 5");
  second.client = 1;
  CHECK(broken_log({first, second}).empty());
}

TEST_CASE("a committed offset may go back: consumers read some messages again") {
  CHECK(broken_log({kafka_commit(5, {0, 1}), kafka_commit(9, {2, 3}), kafka_list({{"k", 5}}, {4, 5})}).empty());
  CHECK(broken_log({kafka_commit(5, {0, 1}), kafka_list(Json::object(), {4, 5})}).empty());
}

TEST_CASE("a listed offset is 0, or one that a client has tried to commit") {
  const Operation commit = kafka_commit(5, {2, 3});
  CHECK(broken_log({kafka_list({{"k", 0}}, {0, 1})}).empty());
  CHECK(broken_log({kafka_list({{"k", 5}}, {0, 2}), commit}).empty());
  CHECK(broken_log({asked(commit.request, {2, 3}), kafka_list({{"k", 5}}, {4, 5})}).empty());
  CHECK(broken_log({kafka_list({{"k", 5}}, {0, 1}), commit}) == "uncommitted-offset");
  CHECK(broken_log({commit, kafka_list({{"other", 5}}, {4, 5})}) == "uncommitted-offset");
  CHECK(detail("kafka", {commit, kafka_list({{"k", 6}}, {4, 5})}) ==
        "n2 listed offset 6 of key k at 0.005 s, which nobody had tried to commit");
}

TEST_CASE("in the end, some node lists a key with an acknowledged commit") {
  const auto final_list = [](const Json& offsets, core::Member node) {
    Operation listing = kafka_list(offsets, {4, 5});
    listing.last = true;
    listing.node = node;
    return listing;
  };
  const Operation commit = kafka_commit(5, {0, 1}), none = final_list(Json::object(), 1);
  CHECK(
      detail("kafka", {commit, none}) ==
      "in the end, no node lists a committed offset of key k, though n1 acknowledged a commit of offset 5 at 0.001 s");
  CHECK(broken_log({commit, final_list({{"k", 0}}, 0)}) == "lost-commit");
  CHECK(broken_log({kafka_commit(0, {0, 1}), commit, final_list({{"k", 0}}, 0)}).empty());
  CHECK(broken_log({commit, none, final_list({{"k", 5}}, 0)}).empty());
  Operation poll = kafka_poll(0, message_list({}), {4, 5}, true);
  poll.node = 0;
  CHECK(broken_log({commit, none, poll}).empty());  // n1 may have it, but was not asked
  CHECK(broken_log({asked(commit.request, {0, 1}), none}).empty());
}
