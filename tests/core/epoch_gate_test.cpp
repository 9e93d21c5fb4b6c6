// Which epoch a message must name to count.
#include "core/elect/epoch_gate.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Epoch;
using core::Member;
using core::MessageType;
using core::Role;

namespace {

// It follows n3 in epoch 5 and has since promised epoch 7 to n2.
struct Gate {
  tests::Part part{3, 0};
  core::EpochState epochs{5, core::kNobody};

  Gate() {
    epochs.follow(part.context(), 2, 5, 1);
    epochs.promise(part.context(), 7, 1);
  }
  [[nodiscard]] bool passes(MessageType type, Epoch epoch, Member from = 1, Role role = Role::follower) const {
    return core::passes_gate(type, from, epoch, epochs, role);
  }
};

}  // namespace

TEST_CASE("messages about the order count in the epoch that is followed, and in no other") {
  const Gate gate;
  for (const MessageType type :
       {MessageType::ack, MessageType::nack, MessageType::resubmit, MessageType::join, MessageType::leave}) {
    CAPTURE(name_of(type));
    CHECK(gate.passes(type, 5));
    CHECK_FALSE(gate.passes(type, 4));
    CHECK_FALSE(gate.passes(type, 7));
  }
}

TEST_CASE("an ORDER below the promised epoch is refused, one of a new leader is not") {
  const Gate gate;
  CHECK_FALSE(gate.passes(MessageType::order, 5));
  CHECK(gate.passes(MessageType::order, 7));
  CHECK(gate.passes(MessageType::order, 9));
}

TEST_CASE("answers to a claim count only in that claim") {
  const Gate gate;
  for (const MessageType type : {MessageType::promise, MessageType::refuse, MessageType::entries}) {
    CAPTURE(name_of(type));
    CHECK(gate.passes(type, 7, 1, Role::claiming));
    CHECK_FALSE(gate.passes(type, 6, 1, Role::claiming));
    CHECK_FALSE(gate.passes(type, 7, 1, Role::follower));
  }
  CHECK(gate.passes(MessageType::state_sync, 7, 1, Role::claiming));
  CHECK_FALSE(gate.passes(MessageType::state_sync, 5, 1, Role::claiming));
  CHECK(gate.passes(MessageType::state_sync, 5));
  CHECK_FALSE(gate.passes(MessageType::state_sync, 7));
}

TEST_CASE("only the claimant that has this node's vote may fetch its log") {
  const Gate gate;
  CHECK(gate.passes(MessageType::fetch, 7, 1));
  CHECK_FALSE(gate.passes(MessageType::fetch, 7, 2));
  CHECK_FALSE(gate.passes(MessageType::fetch, 5, 1));
  CHECK(gate.passes(MessageType::state_wanted, 7, 1));
  CHECK(gate.passes(MessageType::state_wanted, 5, 2));
  CHECK_FALSE(gate.passes(MessageType::state_wanted, 7, 2));
}

TEST_CASE("messages that tell of epochs always count") {
  const Gate gate;
  for (const MessageType type : {MessageType::heartbeat, MessageType::claim, MessageType::coordinator,
                                 MessageType::submit, MessageType::recover, MessageType::recovery})
    CHECK(gate.passes(type, 0));
}
