#include <algorithm>
#include <map>
#include <set>

#include "tests/house/rules.hpp"

namespace house {
namespace {

// For each directory, those that it includes, each with one place where it does.
using IncludeGraph = std::map<std::string, std::map<std::string, std::string>>;

// The directory of a file, but no more than `depth` levels of it.
std::string directory_of(const std::string& path, int depth) {
  std::size_t end = 0;
  for (; depth > 0 && path.find('/', end + 1) != std::string::npos; --depth) end = path.find('/', end + 1);
  return path.substr(0, end);
}

IncludeGraph graph_of(const std::vector<SourceFile>& files, int depth) {
  constexpr std::string_view kInclude = "#include \"";
  IncludeGraph graph;
  for (const SourceFile& file : files) {
    for (std::size_t i = 0; i < file.lines.size() && !file.in("tests"); ++i) {
      if (!file.lines[i].starts_with(kInclude)) continue;
      const std::string from = directory_of(file.path, depth);
      const std::string to = directory_of(file.lines[i].substr(kInclude.size()), depth);
      if (from != to) graph[from].try_emplace(to, file.path + ":" + std::to_string(i + 1));
    }
  }
  return graph;
}

bool reaches(const IncludeGraph& graph, const std::string& from, const std::string& to, std::set<std::string>& seen) {
  if (from == to) return true;
  if (!seen.insert(from).second || !graph.contains(from)) return false;
  return std::ranges::any_of(graph.at(from), [&](const auto& next) { return reaches(graph, next.first, to, seen); });
}

std::string cycle_text(const std::string& place, const std::string& from, const std::string& to) {
  return place + ": " + from + " includes " + to + ", which leads back to it; move what both need below both";
}

}  // namespace

Complaints include_cycles(const std::vector<SourceFile>& files) {
  std::set<std::string> found;
  for (const int depth : {2, 100}) {
    const IncludeGraph graph = graph_of(files, depth);
    for (const auto& [from, included] : graph)
      for (const auto& [to, place] : included)
        if (std::set<std::string> seen; reaches(graph, to, from, seen)) found.insert(cycle_text(place, from, to));
  }
  return {found.begin(), found.end()};
}

}  // namespace house
