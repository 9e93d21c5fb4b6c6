// Finds the line of source that a frame or a line of a traceback names.
#pragma once

#include <filesystem>
#include <map>

#include "sim/programs/output/pattern.hpp"

namespace tools::program {

class SourceLines {
 public:
  // The real directories of the scenario and of the node.
  SourceLines(std::filesystem::path here, std::filesystem::path node);

  [[nodiscard]] std::string shown(const std::string& text) const;  // with paths as the user knows them
  bool is_own(const std::string& text) { return !own_file(text).empty(); }
  // As shown, and below it the line, if that is of the user's own code.
  std::string with_source(const std::string& text, const std::string& indent);

 private:
  std::filesystem::path own_file(const std::string& text);
  [[nodiscard]] std::filesystem::path find(const std::string& file, const std::string& frame) const;
  [[nodiscard]] std::filesystem::path find_by_name(const std::string& name, const std::string& frame) const;
  [[nodiscard]] std::filesystem::path find_by_end(const std::filesystem::path& built) const;

  std::filesystem::path here_, node_;
  std::multimap<std::string, std::filesystem::path> by_name_;  // below `here`
  sim::Pattern place_;
};

}  // namespace tools::program
