// Makes one tree of a scenario file and the files that it includes.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/reader.hpp"

namespace sim {

// Maps are merged key by key, all else is replaced, and `null` removes a key, as in JSON Merge Patch (RFC 7386). The
// including file wins, and of its includes the later one. REQUIRES: it outlives the trees that it makes.
class Composer {
 public:
  Composer(const FileReader* files, Problems& problems) : files_{files}, problems_{problems} {}

  // Both report what is wrong, and return nothing if the text is no YAML.
  std::optional<yaml::Node> compose(std::string_view text, const std::string& file);
  std::optional<yaml::Node> parse(yaml::Source source);

  [[nodiscard]] const std::vector<std::string>& included() const { return included_; }

 private:
  std::optional<yaml::Node> parse(std::string_view text, const yaml::Source* source);
  void add_includes(yaml::Node& root, const std::string& file);
  std::optional<yaml::Node> read(const yaml::Node& name);

  const FileReader* files_;
  Problems& problems_;
  std::deque<yaml::Source> sources_;
  std::vector<std::string> included_;
  std::vector<std::string> open_;  // each includes the next
};

// Removes a key from a map, and returns its value.
std::optional<yaml::Node> take_key(yaml::Node& map, std::string_view key);

}  // namespace sim
