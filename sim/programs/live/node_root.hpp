// The files that a live node sees: those of the real machine, which it cannot change, and its own at /node.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace tools::live {

constexpr std::string_view kDiskPrefix = ".bellwether-disk-";  // of the directories on which disks are mounted

struct RootPlan {
  std::filesystem::path directory;
  std::filesystem::path hidden;              // on the same disk; `root` in it gets what the node writes elsewhere
  std::filesystem::path here;                // "": none
  std::map<std::string, std::string> files;  // in place of real ones
  const std::vector<std::string>& mounts;    // of the real machine
  std::vector<std::string> commands;         // the paths in them must be visible
};

// Throws. REQUIRES: this process has new namespaces of mounts and process ids.
void enter_root(const RootPlan& plan);

// Afterwards, in any process: the real directories that are shown empty, because they cannot be shown safely.
std::set<std::string> directories_left_out(const RootPlan& plan);

}  // namespace tools::live
