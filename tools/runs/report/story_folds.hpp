// Which lines of a long story the terminal and the page show at first.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "tools/runs/report/story_line.hpp"

namespace tools {

enum class Fold : std::uint8_t {
  shown,
  minor,   // left out without a mark
  middle,  // part of a stretch that is left out
};

// One for each line. Shown are the beginning, the end, the lines that stay, and the first line of each kind.
std::vector<Fold> folds_of(std::span<const StoryLine> lines);

}  // namespace tools
