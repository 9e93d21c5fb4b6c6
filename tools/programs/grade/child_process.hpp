// Runs a process under a deadline: a build, or a graded run.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "core/base/time.hpp"

namespace tools {

struct ChildCommand {
  std::vector<std::string> words;        // the first is a path
  std::vector<std::string> variables{};  // "NAME=VALUE", in place of those of this process
  std::filesystem::path folder{};        // empty: the present one
  std::vector<int> files{};              // become its 3, 4, ...
  bool drops_stdout = false;
};

struct ChildEnd {
  bool by_itself = false;  // false: the time was over, or Ctrl-C came
  int status = 0;          // of waitpid()
  std::string output;      // its end; of stderr, and of stdout unless that is dropped
};

// All processes of its group end with it. Throws BadInput if it cannot be started.
ChildEnd run_child(const ChildCommand& command, core::Duration limit);

// The end of the output, for a message: ":\n" and some lines; "" if there is none.
std::string last_words(const ChildEnd& end);

}  // namespace tools
