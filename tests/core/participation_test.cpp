// A node that recovers, joins or leaves.
#include "core/elect/participation.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Member;
using core::Participation;
using core::Recovery;

namespace {

constexpr std::uint64_t kNonce = 77;

// n1 of five has lost its memory.
struct Amnesiac {
  tests::Part part{5, 0};
  Participation state{true, 0};
  core::CrashVector crashes{{0, 2}};

  Amnesiac() { state.recover(kNonce); }
  // `leads`: the epoch that the peer leads.
  auto answer(Member from, core::Epoch promised, core::Epoch leads = 0) {
    const Recovery m{.member = from,
                     .nonce = kNonce,
                     .promised = promised,
                     .epoch = leads,
                     .heartbeat_count = 9,
                     .last = {leads, 20},
                     .voters = core::MemberSet::all(5),
                     .crashes = {}};
    REQUIRE(state.expects(m));
    return state.on_recovery(part.next(), m, crashes);
  }
};

// The second entry: n1 has no vote any more.
void append_removal(tests::Part& part, core::ReplicatedLog& log) {
  const core::Event removal{.id = core::EventId::made_in(1, 2),
                            .depends_on = {},
                            .type = std::string{core::kVotersChanged},
                            .payload = "1 2",
                            .rejects = {}};
  log.write(part.context(), {{2, 1, std::make_shared<const core::Event>(removal)}});
}

}  // namespace

TEST_CASE("a node without memory needs a quorum of answers, the newest leader's among them") {
  Amnesiac node;
  CHECK_FALSE(node.answer(1, 3));
  CHECK_FALSE(node.answer(2, 3));
  CHECK_FALSE(node.answer(3, 3));  // a quorum, but no leader
  const auto source = node.answer(4, 3, 3);
  REQUIRE(source);
  CHECK(source->leader == 4);
  CHECK(source->epoch == 3);
  CHECK(node.state.fetches_log());
  CHECK(node.state.is_outdated_by(4));
  CHECK_FALSE(node.state.on_matched(node.part.next(), 19));
  CHECK(node.state.recovering());
  CHECK(node.state.on_matched(node.part.next(), 20));
  CHECK_FALSE(node.state.recovering());
  CHECK(node.part.out.persists().size() == 1);
}

TEST_CASE("a leader is not believed if somebody has promised a higher epoch") {
  Amnesiac node;
  CHECK_FALSE(node.answer(1, 4));
  CHECK_FALSE(node.answer(2, 3));
  CHECK_FALSE(node.answer(4, 3, 3));
  CHECK(node.answer(3, 4, 4));
}

TEST_CASE("answers of peers that have forgotten since are void, and so are those to older questions") {
  Amnesiac node;
  CHECK_FALSE(node.answer(1, 3));
  node.crashes[1] = 5;
  CHECK_FALSE(node.answer(4, 3, 3));
  CHECK_FALSE(node.answer(2, 3));
  CHECK(node.answer(3, 3));
  CHECK_FALSE(Amnesiac{}.state.expects(Recovery{.nonce = kNonce + 1, .last = {}, .voters = {}, .crashes = {}}));
}

TEST_CASE("a node without memory gives no promise") {
  Amnesiac node;
  CHECK_FALSE(node.state.listens_to(core::MessageType::heartbeat));
  CHECK(node.state.listens_to(core::MessageType::recovery));
  node.answer(1, 3), node.answer(2, 3), node.answer(4, 3, 3);
  REQUIRE(node.state.fetches_log());
  CHECK(node.state.listens_to(core::MessageType::order));
  CHECK_FALSE(node.state.listens_to(core::MessageType::claim));
}

TEST_CASE("a node has left when its removal is committed and its events are decided") {
  tests::Part part{3, 0};
  const core::PeerTable peers = tests::peers_at(part, {1, 2});
  core::ReplicatedLog log = tests::log_of(part, {1});
  Participation state{false, 0};
  const auto left = [&](bool events_pending = false) { return state.has_left(0, log, peers, events_pending); };
  append_removal(part, log);
  state.leave();
  CHECK_FALSE(left());  // it may yet be undone
  log.commit_to(part.context(), 1, 2);
  while (log.deliver_next(part.context()) != nullptr) continue;
  CHECK(left());
  CHECK_FALSE(left(true));
  CHECK_FALSE(Participation{false, 0}.has_left(0, log, peers, false));  // it does not want to leave
}

TEST_CASE("a learner asks for a vote when it has caught up") {
  tests::Part part{3, 0};
  Participation state{false, 0};
  const core::Route leader{.next_hop = 1, .epoch = 4};
  const core::Log log{tests::entries({4, 4, 4})};
  core::LogSync sync;
  const auto joins = [&](core::Seq leader_end, core::Seq matched) {
    sync.on_leader_end(leader_end);
    sync.match(part.next(), log, matched);
    state.ask_for_change(part.next(), core::Role::learner, leader, sync, false, 3);
    return tests::sent<core::Join>(part.out).size();
  };
  CHECK(joins(2, 0) == 0);
  CHECK(joins(3, 1) == 0);
  CHECK(joins(4, 3) == 1);  // what the leader had one heartbeat ago
  state.leave(), state.retire();
  state.ask_for_change(part.next(), core::Role::follower, leader, sync, true, 3);
  CHECK(tests::sent<core::Leave>(part.out).empty());  // its events first
  state.ask_for_change(part.next(), core::Role::follower, leader, sync, false, 3);
  REQUIRE(tests::sent<core::Leave>(part.out).size() == 1);
}

TEST_CASE("a member that was removed leaves, but not for a removal that it knew when it started") {
  tests::Part part{3, 0};
  core::ReplicatedLog log = tests::log_of(part, {1});
  append_removal(part, log);
  Participation returned{false, 2}, removed{false, 1};
  returned.on_voters_delivered(part.context(), 2, log.voters());
  CHECK_FALSE(returned.leaving());
  removed.on_voters_delivered(part.next(), 2, log.voters());
  CHECK(removed.leaving());
  CHECK(tests::count(part.out, core::Kind::leave) == 1);
}

TEST_CASE("a node asks for a removal until it is done or its time is over") {
  tests::Part part{3, 0};
  Participation state{false, 0};
  state.remove(2, part.now + core::Duration::s(1));
  CHECK(state.removals(part.now, part.members({0, 1, 2})) == std::vector<Member>{2});
  CHECK(state.removals(part.now, part.members({0, 1})).empty());
  state.remove(2, part.now + core::Duration::s(1));
  CHECK(state.removals(part.now + core::Duration::s(1), part.members({0, 1, 2})).empty());
}
