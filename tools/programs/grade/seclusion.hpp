// Keeps a submission from the others, from the rubric and the results, and from changing this machine's files.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "tools/programs/grade/handed_in.hpp"

namespace tools {

class Seclusion {
 public:
  // Nothing below `hidden` can be read, except what is `open`. What does not exist yet is hidden, too.
  Seclusion(const Paths& hidden, const Paths& open);

  // Calls `work` in a thread of its own. That thread, and the processes that it starts, can also read `own`, except for
  // what is hidden within it, and write only in the folders `writable`. Without Landlock nothing is restricted.
  // Throws BadInput, and what `work` throws.
  void call(const Paths& own, const Paths& writable, const std::function<void()>& work) const;

 private:
  void add_readable(const std::filesystem::path& root, std::vector<std::string>& readable) const;

  std::set<std::string> hidden_;
  std::set<std::string> above_hidden_;  // the folders that have something hidden in them, at any depth
  std::vector<std::string> readable_;   // for all
};

}  // namespace tools
