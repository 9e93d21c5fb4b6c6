// `observe.files`: follows the log files of a node as they are created, truncated and rotated.
#pragma once

#include <functional>
#include <list>

#include "sim/kernel/disk/node_directory.hpp"
#include "sim/kernel/state/streams.hpp"

namespace tools::program {

class LogFiles {
 public:
  // `patterns`: of paths as servers see them. What the files have by now is skipped.
  LogFiles(NodeDirectory& directory, const std::vector<std::string>& patterns);

  void before_truncation(const std::string& real, off_t size);
  // Passes on the new lines, a file at a time. Of a flood, only so many that they exceed the bound on output.
  void take_lines(const std::function<void(const std::vector<std::string>&)>& use);
  [[nodiscard]] bool has_matched(std::size_t pattern) const { return patterns_[pattern].matched; }

 private:
  struct Glob {
    std::string real;
    bool matched = false;
  };
  struct Followed {
    RealFile file;
    ino_t inode;
    off_t offset = 0;
    LineSplitter lines{};

    void read();
  };

  void open_new();

  std::vector<Glob> patterns_;
  std::list<Followed> files_;  // oldest first
};

}  // namespace tools::program
