// The least that a simulator must do with programs: ordinary processes take turns on one core, a line at a time.
#pragma once

#include <string>
#include <vector>

namespace bench {

struct InputLine {
  std::size_t node;
  bool request;  // of the client c1, which waits for the answer
  std::string text;
};

// With one process for each node. Throws BadInput.
void run_over_pipes(const std::string& interpreter, const std::string& program, const std::vector<InputLine>& lines);

}  // namespace bench
