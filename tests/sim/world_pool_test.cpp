#include <catch2/catch.hpp>
#include <memory>

#include "sim/run/world/message_pool.hpp"

using core::Message;
using sim::MessagePool;

TEST_CASE("a shared message stays until its last release, then its slot is used again") {
  MessagePool pool;
  const MessagePool::Slot first = pool.put({.from = 1, .body = core::Claim{7}});
  const MessagePool::Slot second = pool.put({.from = 2, .body = core::Answer{}});
  CHECK(first != second);
  pool.share(first);
  pool.release(first);
  CHECK(pool.at(first) == Message{1, core::Claim{7}});
  CHECK(pool.bytes(first) == core::size_of(Message{1, core::Claim{7}}));
  CHECK(pool.in_use() == 2);
  pool.release(first);
  CHECK(pool.in_use() == 1);
  CHECK(pool.put({.from = 3, .body = core::Claim{8}}) == first);
  CHECK(pool.at(first).from == 3);
  CHECK(pool.at(second).from == 2);
}

TEST_CASE("messages without a body come back as they were put") {
  MessagePool pool;
  const std::vector<Message> messages{
      {1, core::Election{}, {5}}, {2, core::Answer{}, {6}}, {3, core::Election{}, {7}}, {4, core::Answer{}, {8}, 9}};
  std::vector<MessagePool::Slot> slots;
  for (Message message : messages) slots.push_back(pool.put(std::move(message)));
  pool.share(slots[0]);
  for (std::size_t i = 0; i < slots.size(); ++i) {
    CHECK(pool.at(slots[i]) == messages[i]);
    CHECK(pool.type(slots[i]) == messages[i].type());
    CHECK(pool.bytes(slots[i]) == core::size_of(messages[i]));
    pool.release(slots[i]);
  }
  CHECK(pool.in_use() == 1);
  CHECK(pool.put({.from = 5, .body = core::Answer{}}) == slots[2]);
}

TEST_CASE("a free slot keeps no memory of its message") {
  MessagePool pool;
  const auto event = std::make_shared<const core::Event>();
  const MessagePool::Slot slot = pool.put({.from = 0, .body = core::Submit{0, {event}}});
  CHECK(event.use_count() == 2);
  pool.release(slot);
  CHECK(event.use_count() == 1);
}
