// One event in the story of a run.
#pragma once

#include <cstdint>
#include <string>

#include "core/trace/record.hpp"

namespace tools {

// When a long story keeps a line, wherever it stands.
enum class Stays : std::uint8_t {
  no,
  if_few,  // a fault that has struck before
  always,  // the run is about this
};

struct StoryLine {
  core::Instant at;  // these three are of its record
  core::Kind kind;
  core::Member node;
  std::string text;
  bool minor = false;  // a long story leaves it out
  Stays stays = Stays::no;
  bool begins_term = false;
};

}  // namespace tools
