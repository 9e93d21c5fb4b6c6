// Where results will be written. Commands ask before their work begins, which may take hours.
#pragma once

#include <string>
#include <vector>

namespace tools {

struct OutputPlace {
  std::string flag;  // for messages: "-o"
  std::string path;  // "": not wanted; "-": stdout
};

struct Inputs {
  std::string what;                // for messages: "the scenario"
  std::vector<std::string> paths;  // a directory stands for the files in it, except for earlier results
};

// Throws BadInput if an output cannot be written, or if it is an input, a program or another output, under whatever
// name. `json`: stdout is taken by --json. If an output is stdout, all that std::cout gets from now on goes to stderr.
void prepare_outputs(std::vector<OutputPlace> outputs, const Inputs& inputs, bool json = false);

// Throws BadInput if no file can be written at `path`. One that is there stays as it is.
void check_writable(const std::string& path);

}  // namespace tools
