#include "net/status/group_condition.hpp"

#include <algorithm>
#include <set>

#include "net/wire/json_value.hpp"

namespace tools {
namespace {

using net::Json;
using net::text_or_empty;
using Names = std::vector<std::string>;

std::string name_in(const Json& status) {
  return text_or_empty(status["node"], "name");
}

bool is_member(const Json& status) {
  return text_or_empty(status, "state") == "member";
}

bool is_stuck(const Json& status) {
  return status.contains("stalled") || status.contains("diverged");
}

bool awaits_voters(const Json& status) {
  return text_or_empty(status, "not_ready").starts_with("waits");
}

// Null: no node has that quality.
const Json* first_that(const StatusAnswers& answers, const auto& has_quality) {
  for (const Json& status : answers)
    if (has_quality(status)) return &status;
  return nullptr;
}

// "n1, n2 or n3"
std::string joined(const Names& names, const std::string& conjunction) {
  std::string text;
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (i > 0) text += i + 1 < names.size() ? ", " : ' ' + conjunction + ' ';
    text += names[i];
  }
  return text;
}

// The voters, by what they can do for a quorum.
struct Roll {
  Names voters;
  int quorum = 0;
  Names down;
  Names missing;  // down, or not ready
  std::set<std::string> forgetful;

  [[nodiscard]] int may_fail() const { return static_cast<int>(voters.size() - missing.size()) - quorum; }
  [[nodiscard]] bool has_lost_quorum_of_states() const {
    return std::ranges::count_if(voters, [&](const std::string& one) { return !forgetful.contains(one); }) < quorum;
  }
};

// Whether the settings of two nodes differ. The word of either counts: one that has just started may not know yet.
bool have_other_settings(const StatusAnswers& answers, const std::string& one, const std::string& other) {
  const std::set<std::string> both{one, other};
  for (const Json& status : answers)
    for (const Json& peer : status["peers"])
      if (peer.contains("other_settings") && both == std::set{name_in(status), text_or_empty(peer, "name")})
        return true;
  return false;
}

// Too few voters have its settings for a quorum.
bool is_outsider(const StatusAnswers& answers, const std::string& name, const Roll& roll) {
  const auto is_alike = [&](const std::string& voter) { return !have_other_settings(answers, name, voter); };
  return std::ranges::count_if(roll.voters, is_alike) < roll.quorum;
}

// A newcomer may be called like a member.
bool has_only_its_name(const Json& status, const Json& of_member) {
  const Json& peers = of_member["peers"];
  return !is_member(status) &&
         std::none_of(peers.begin(), peers.end(), [&](const Json& peer) { return peer["id"] == status["node"]["id"]; });
}

Roll roll_of(const StatusAnswers& answers) {
  const Json& newest = *std::ranges::max_element(
      answers, {}, [](const Json& one) { return one.contains("diverged") ? Json() : one["commit"]; });
  Roll roll;
  roll.voters = newest.value("voter_names", Json::array()).get<Names>();
  roll.quorum = static_cast<int>(std::min(newest.value("quorum", (roll.voters.size() / 2) + 1), roll.voters.size()));
  std::set<std::string> running;
  std::set<std::string> unable;
  const auto hears_quorum = [](const Json& one) { return one["hears_quorum"] == Json(true); };
  const bool has_quorum = first_that(answers, hears_quorum) != nullptr;  // otherwise each voter that runs may make one
  for (const Json& status : answers) {
    const std::string name = name_in(status);
    if (has_only_its_name(status, newest)) continue;
    running.insert(name);
    if (has_quorum && !hears_quorum(status)) unable.insert(name);
    if (status["role"] == "recovering") roll.forgetful.insert(name);
    if (!is_member(status) || roll.forgetful.contains(name) || is_stuck(status) || is_outsider(answers, name, roll))
      unable.insert(name);
    for (const Json& peer : status["peers"])
      if (!peer.value("suspected", true) && peer.value("connected", false)) running.insert(peer.value("name", ""));
  }
  for (const std::string& voter : roll.voters) {
    if (!running.contains(voter)) roll.down.push_back(voter);
    if (!running.contains(voter) || unable.contains(voter)) roll.missing.push_back(voter);
  }
  return roll;
}

// A leader speaks for itself if it has answered; otherwise its followers do. One that has been replaced may not know
// that yet, so the latest epoch counts.
std::string working_leader(const StatusAnswers& answers) {
  const Json* witness = nullptr;
  for (const Json& status : answers) {
    const std::string leader = text_or_empty(status, "leader_name");
    if (leader.empty() || is_stuck(status)) continue;
    const bool leads = status["role"] == "leader";
    if (leads && status["hears_quorum"] != Json(true)) continue;
    if (!leads && first_that(answers, [&](const Json& one) { return name_in(one) == leader; }) != nullptr) continue;
    if (witness == nullptr || status["epoch"] > (*witness)["epoch"]) witness = &status;
  }
  return witness == nullptr ? "" : text_or_empty(*witness, "leader_name");
}

// "n2 or n3 returns". REQUIRES: there is no quorum.
std::string needed_for_quorum(const Roll& roll) {
  const auto needed = static_cast<std::size_t>(-roll.may_fail());
  const bool all_are_down = roll.down.size() == roll.missing.size();
  if (needed == 1) return joined(roll.missing, "or") + (all_are_down ? " returns" : " is ready");
  const std::string count = needed < roll.missing.size() ? std::to_string(needed) + " of " : "";
  return count + joined(roll.missing, "and") + (all_are_down ? " return" : " are ready");
}

// What follows "the group ". REQUIRES: it cannot serve.
std::string failure_of(const StatusAnswers& answers, const Roll& roll) {
  const bool has_leader = first_that(answers, [](const Json& one) { return one["role"] == "leader"; }) != nullptr;
  if (roll.has_lost_quorum_of_states() && !has_leader)
    return "has halted: too many voters have lost their state, or their disks have gone back in time. Stop all "
           "members, and `restore` from a backup or from the member whose log reaches furthest";
  const auto is_stuck_leader = [](const Json& one) { return one["role"] == "leader" && is_stuck(one); };
  if (const Json* const leader = first_that(answers, is_stuck_leader); leader != nullptr && roll.down.empty())
    return "cannot serve: its leader " + name_in(*leader) + ' ' + text_or_empty(*leader, "trouble");
  if (roll.may_fail() < 0)
    return "cannot serve until " + needed_for_quorum(roll) + (has_leader ? ": " : ": nobody leads, and ") +
           "too few voters are ready for a quorum";
  if (const Json* const waiting = first_that(answers, awaits_voters))
    return "cannot serve yet: " + name_in(*waiting) + ' ' + text_or_empty(*waiting, "not_ready");
  if (first_that(answers, [](const Json& one) { return one["hears_quorum"] == Json(true); }) == nullptr)
    return "cannot serve: its voters run, but none hears a quorum";
  return "cannot serve until it has elected a leader";
}

Names advice_for(const StatusAnswers& answers, const Roll& roll) {
  const int spare = roll.may_fail();
  if (spare < 0) return {};
  Names advice{"the group stops if one more voter fails"};
  if (spare > 0) advice = {std::to_string(spare) + (spare == 1 ? " more voter may fail" : " more voters may fail")};
  if (first_that(answers, awaits_voters) != nullptr) return advice;  // a voter may have the last copy of an event
  for (const std::string& name : roll.down) {
    std::string& line = advice.emplace_back("if " + name);
    line.append(" is gone for good: bellwether remove ").append(name).append(" --to HOST:PORT");
  }
  return advice;
}

// REQUIRES: no member has answered.
std::string verdict_of_newcomers(const StatusAnswers& answers) {
  const Json* const joining = first_that(answers, [](const Json& one) { return one["state"] == "joining"; });
  if (joining == nullptr) return "the group cannot serve: it is not founded yet";
  const std::string trouble = text_or_empty(*joining, "trouble");
  return "the node " + name_in(*joining) + " cannot serve: it is not a member yet" +
         (trouble.empty() ? ", and asks to be admitted" : "; " + trouble);
}

}  // namespace

GroupCondition condition_of(const StatusAnswers& answers) {
  GroupCondition group;
  if (first_that(answers, is_member) == nullptr) {
    group.may_fail = -1;
    group.verdict = verdict_of_newcomers(answers);
    return group;
  }
  const Roll roll = roll_of(answers);
  group.voters = roll.voters;
  group.down = roll.down;
  group.may_fail = roll.may_fail();
  group.leader = working_leader(answers);
  if (group.may_fail < 0 || std::ranges::count(roll.down, group.leader) > 0) group.leader.clear();
  group.can_serve = !group.leader.empty();
  group.verdict =
      "the group " + (group.can_serve ? "can serve: " + group.leader + " leads" : failure_of(answers, roll));
  group.advice = advice_for(answers, roll);
  return group;
}

}  // namespace tools
