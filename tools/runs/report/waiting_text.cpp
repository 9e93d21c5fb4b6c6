#include "tools/runs/report/waiting_text.hpp"

#include <map>
#include <vector>

namespace tools {
namespace {

constexpr std::size_t kMostNamedNodes = 4;

// One way in which waits end, as it is said of one client and of several.
struct Ending {
  std::size_t clients = 0;
  std::string of_one, of_several;
};

std::vector<Ending> endings_of(const Waiting& waiting, const sim::Names& names) {
  std::vector<Ending> endings;
  const auto add = [&](const Waiting::Clients& clients, const std::string& of_one, const std::string& of_several) {
    if (!clients.empty()) endings.push_back({clients.size(), of_one, of_several});
  };
  Waiting::Clients to_others;
  for (const auto& [next, moves] : waiting.moves) {
    if (endings.size() < kMostNamedNodes)
      add(moves.clients, "moves to " + names.of(next), "move to " + names.of(next));
    else
      to_others.insert(moves.clients.begin(), moves.clients.end());
  }
  add(to_others, "moves to another node", "move to other nodes");
  add(waiting.answered, "gets an answer there", "get an answer there");
  add(waiting.gave_up, "gives up", "give up");
  add(waiting.left_waiting, "still waits when the run ends", "still wait when the run ends");
  return endings;
}

}  // namespace

std::string waiting_text(const Waiting& waiting, const sim::Names& names) {
  const std::vector<Ending> endings = endings_of(waiting, names);
  const std::string node = names.of(waiting.node), longest = sim::in_seconds(waiting.longest);
  if (waiting.clients.size() == 1)
    return "Client c" + std::to_string(*waiting.clients.begin()) + " waits " + longest + " at " + node +
           (waiting.left_waiting.empty() ? ", then " : ", and ") + endings.front().of_one + ".";
  std::string text = std::to_string(waiting.clients.size()) + " clients wait at " + node + " between " +
                     sim::in_seconds(waiting.from) + " and " + sim::in_seconds(waiting.to) + ", each up to " + longest;
  for (const Ending& ending : endings)
    text += (&ending == &endings.front() ? ": " : ", ") + std::to_string(ending.clients) + " " +
            (ending.clients == 1 ? ending.of_one : ending.of_several);
  return text + ".";
}

std::vector<StoryLine> move_lines(const std::vector<Waiting>& waits, const sim::Names& names) {
  struct Move {
    core::Member from, to;
    const Waiting::Clients& clients;
  };
  std::multimap<core::Instant, Move> moves;
  for (const Waiting& waiting : waits)
    for (const auto& [next, own] : waiting.moves) moves.emplace(own.first, Move{waiting.node, next, own.clients});
  std::vector<StoryLine> lines;
  for (auto move = moves.begin(); move != moves.end();) {
    const core::Instant at = move->first;
    sim::BitSet from, to;
    Waiting::Clients clients;
    for (; move != moves.end() && move->first < at + core::Duration::s(1); ++move) {
      from.insert(move->second.from);
      to.insert(move->second.to);
      clients.insert(move->second.clients.begin(), move->second.clients.end());
    }
    const bool is_one = clients.size() == 1;
    const std::string text = (is_one ? "a client" : std::to_string(clients.size()) + " clients") + " of " +
                             names.of(from) + (is_one ? " moves to " : " move to ") + names.of(to);
    lines.push_back({at, core::Kind::request, core::kNobody, text, !lines.empty()});
  }
  return lines;
}

}  // namespace tools
