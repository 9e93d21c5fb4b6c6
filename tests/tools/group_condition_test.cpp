// The sentences of `status` and of the live page, for given answers to STATUS.
#include "net/status/group_condition.hpp"

#include <catch2/catch.hpp>

#include "net/status/member_remarks.hpp"

namespace {

using net::Json;
using Names = std::vector<std::string>;

// The answer of a member of a well group of three, with these changes.
Json answer(const std::string& name, const Json& changes = Json::object()) {
  Json status{{"node", {{"name", name}}},
              {"state", "member"},
              {"role", name == "n3" ? "leader" : "follower"},
              {"epoch", 1},
              {"leader", "n3"},
              {"leader_name", "n3"},
              {"hears_quorum", true},
              {"commit", 5},
              {"voter_names", Names{"n1", "n2", "n3"}}};
  status.update(changes);
  return status;
}

Json without_leader(const std::string& name, bool hears_quorum) {
  return answer(name,
                {{"role", "follower"}, {"leader", nullptr}, {"leader_name", nullptr}, {"hears_quorum", hears_quorum}});
}

tools::GroupCondition condition(const std::vector<Json>& answers) {
  return tools::condition_of({answers.begin(), answers.end()});
}

Names remarks(const Json& status) {
  Names texts;
  for (const tools::Remark& remark : tools::remarks_on(status)) texts.push_back(remark.text);
  return texts;
}

Json stalled() {
  return {{"stalled", true}, {"trouble", "delivers nothing"}};
}

TEST_CASE("group condition: a stalled voter is no spare one", "[status]") {
  CHECK(condition({answer("n1"), answer("n2"), answer("n3")}).advice == Names{"1 more voter may fail"});
  const tools::GroupCondition group = condition({answer("n1", stalled()), answer("n2"), answer("n3")});
  CHECK(group.verdict == "the group can serve: n3 leads");
  CHECK(group.advice == Names{"the group stops if one more voter fails"});
}

TEST_CASE("group condition: a voter that hears no quorum is no spare one", "[status]") {
  CHECK(condition({without_leader("n1", false), answer("n2"), answer("n3")}).may_fail == 0);
}

TEST_CASE("group condition: a newcomer does not answer for the member of its name, and says why it is refused",
          "[status]") {
  const Json newcomer{{"node", {{"name", "n1"}, {"id", "9"}}}, {"state", "joining"}, {"trouble", "its name is taken"}};
  CHECK(condition({newcomer, answer("n2"), answer("n3")}).down == Names{"n1"});
  CHECK(condition({newcomer}).verdict == "the node n1 cannot serve: it is not a member yet; its name is taken");
}

TEST_CASE("group condition: a voter with other settings is no spare one before it has heard all", "[status]") {
  const auto ignoring = [](const std::string& peer) {
    return Json{{"peers", Json::array({{{"name", peer}, {"other_settings", "a setting differs"}}})}};
  };
  for (const Json& n1 : {answer("n1"), answer("n1", ignoring("n3"))}) {
    const tools::GroupCondition group = condition({n1, answer("n2", ignoring("n1")), answer("n3", ignoring("n1"))});
    CHECK(group.verdict == "the group can serve: n3 leads");
    CHECK(group.advice == Names{"the group stops if one more voter fails"});
  }
}

TEST_CASE("group condition: a follower speaks for a leader that only the members can reach", "[status]") {
  const Json leader{{"name", "n3"}, {"suspected", false}, {"connected", true}};
  CHECK(condition({answer("n1", {{"peers", Json::array({leader})}})}).can_serve);
  CHECK_FALSE(condition({answer("n1"), answer("n2")}).can_serve);  // they do not hear it either
}

TEST_CASE("group condition: a group that cannot serve says why", "[status]") {
  CHECK(condition({without_leader("n1", false)}).verdict ==
        "the group cannot serve until n2 or n3 returns: nobody leads, and too few voters are ready for a quorum");
  CHECK_THAT(condition({answer("n1", {{"voter_names", Names{"n1", "n2", "n3", "n4", "n5"}}})}).verdict,
             Catch::Contains("until 2 of n2, n3, n4 and n5 return:"));
  CHECK(condition({answer("n1"), answer("n2"), answer("n3", stalled())}).verdict ==
        "the group cannot serve: its leader n3 delivers nothing");
  CHECK(condition({without_leader("n1", false), without_leader("n2", false)}).verdict ==
        "the group cannot serve: its voters run, but none hears a quorum");
  CHECK(condition({without_leader("n1", true), without_leader("n2", true)}).verdict ==
        "the group cannot serve until it has elected a leader");
  CHECK(condition({answer("n1", {{"state", "founding"}})}).verdict == "the group cannot serve: it is not founded yet");
}

TEST_CASE("member remarks: a hung disk is named, and not what follows from it", "[status]") {
  Json status = without_leader("n1", false);
  CHECK(remarks(status) == Names{"hears no quorum of the group"});
  status.update(stalled());
  CHECK(remarks(status) == Names{"delivers nothing"});
  CHECK(remarks(answer("n1", {{"reserved", "of_a_later_release"}})) == Names{"is reserved because of_a_later_release"});
}

}  // namespace
