#include "tools/live/remote/spare_voters.hpp"

#include <algorithm>
#include <set>

#include "net/wire/json_value.hpp"

namespace tools {

SpareVoters::SpareVoters(const std::vector<net::Json>& answers) {
  using net::Json;
  std::set<std::string> running, unable, forgetful;
  for (const Json& status : answers) {
    const std::string name = net::text_or_empty(status["node"], "name");
    running.insert(name);
    awaits_voters = awaits_voters || net::text_or_empty(status, "not_ready").starts_with("waits");
    if (status.value("role", "") == "recovering") forgetful.insert(name);
    if (status.value("state", "") != "member" || forgetful.contains(name) || status.contains("diverged"))
      unable.insert(name);
    for (const Json& peer : status.value("peers", Json::array()))
      if (!peer.value("suspected", true) && peer.value("connected", false)) running.insert(peer.value("name", ""));
  }
  const Json& newest = *std::ranges::max_element(
      answers, {}, [](const Json& one) { return one.contains("diverged") ? Json() : one.value("commit", Json()); });
  for (const Json& voter : newest.value("voter_names", Json::array())) {
    voters.push_back(voter.get<std::string>());
    if (!running.contains(voters.back()))
      down.push_back(voters.back());
    else if (!unable.contains(voters.back()))
      ++may_fail;
  }
  const auto quorum = static_cast<int>(newest.value("quorum", Json((voters.size() / 2) + 1)).get<std::uint64_t>());
  may_fail -= quorum;
  const auto remembers = [&](const std::string& voter) { return !forgetful.contains(voter); };
  halted = std::ranges::count_if(voters, remembers) < quorum &&
           std::ranges::none_of(answers, [](const Json& one) { return one.value("role", "") == "leader"; });
}

std::string SpareVoters::describe() const {
  if (halted)
    return "the group has halted: too many voters have lost their state, or their disks have gone back in time. Stop "
           "all members, and `restore` from a backup or from the member whose log reaches furthest\n";
  if (may_fail < 0) return "too few voters are ready for a quorum\n";
  std::string text = may_fail == 0   ? "the group stops if one more voter fails\n"
                     : may_fail == 1 ? "1 more voter may fail\n"
                                     : std::to_string(may_fail) + " more voters may fail\n";
  if (awaits_voters) return text;  // one of them may have the last copy of an event
  for (const std::string& name : down)
    text.append("if " + name).append(" is gone for good: bellwether remove ").append(name).append(" --to HOST:PORT\n");
  return text;
}

}  // namespace tools
