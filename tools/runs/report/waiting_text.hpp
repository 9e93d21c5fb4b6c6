// The waits of clients at a node, in words.
#pragma once

#include <string>

#include "sim/judge/verdict/names.hpp"
#include "tools/runs/report/story_line.hpp"
#include "tools/runs/report/waiting_clients.hpp"

namespace tools {

// "Client c4 waits 5.000 s at n4, then moves to n1."
std::string waiting_text(const Waiting& waiting, const sim::Names& names);

// For the story: "the clients of n4 and n5 move to n1". Moves that begin within a second share a line.
std::vector<StoryLine> move_lines(const std::vector<Waiting>& waits, const sim::Names& names);

}  // namespace tools
