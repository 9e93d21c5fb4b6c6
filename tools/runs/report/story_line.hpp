// One event in the story of a run.
#pragma once

#include <string>

#include "core/trace/record.hpp"

namespace tools {

struct StoryLine {
  core::Instant at;  // these three are of its record
  core::Kind kind;
  core::Member node;
  std::string text;
  bool minor = false;  // a long story leaves it out
};

}  // namespace tools
