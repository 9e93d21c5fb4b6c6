// The files that a node has changed outside its directory, under the paths that they have on the real machine. They
// are on its disk, except where Linux keeps files in memory.
#pragma once

#include <filesystem>
#include <set>
#include <string>

namespace tools::program {

class PrivateCopies {
 public:
  explicit PrivateCopies(std::string root) : root_{std::move(root)} {}

  [[nodiscard]] const std::string& root() const { return root_; }
  // From now on the node sees only the copy of this path, or that there is none.
  void add(const std::string& path) { paths_.insert(path); }
  [[nodiscard]] bool empty() const { return paths_.empty(); }
  [[nodiscard]] bool has(std::string_view path) const;
  [[nodiscard]] bool is_on_disk(std::string_view copy) const;

  void continue_from(const PrivateCopies& other) { paths_ = other.paths_; }
  void prepare();  // for the start of a server
  void lose_memory();

 private:
  std::string root_;
  std::set<std::string, std::less<>> paths_;
};

}  // namespace tools::program
