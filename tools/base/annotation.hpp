// Annotations for GitHub Actions, which shows them beside the lines of a file.
#pragma once

#include <string>

namespace tools {

struct Annotation {
  bool warning = false;  // else an error
  std::string file;
  int line = 1;
  std::string message;
};

// Prints it to stderr as a workflow command, if GITHUB_ACTIONS is "true".
void annotate(const Annotation& annotation);

}  // namespace tools
