#include "tools/programs/hosted/sanitizer_report.hpp"

#include <algorithm>
#include <array>
#include <sstream>
#include <string_view>
#include <vector>

#include "sim/base/text/excerpt.hpp"

namespace tools {
namespace {

constexpr std::size_t kMostFrames = 6;  // of each stack
constexpr std::size_t kLongestLine = 200;

bool has_part(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

// "    #0 0x7f12 in Raft::apply() raft.cpp:12" becomes "in Raft::apply() raft.cpp:12". Empty: it is no such line.
std::string_view frame_in(std::string_view line) {
  line = line.substr(0, line.rfind(" (BuildId: "));
  const std::size_t number = line.find_first_not_of(' ');
  if (number == std::string_view::npos || line[number] != '#') return {};
  const std::size_t end_of_address = line.find(' ', line.find("0x"));
  return line.substr(std::min(line.size(), line.find_first_not_of(' ', end_of_address)));
}

// Without a symbolizer, a frame is "(/directory/node.so+0x2a1f)". It becomes "in node.so+0x2a1f".
std::string bare_frame(const std::string& frame) {
  const std::size_t name = frame.find_last_of("(/") + 1;
  return "in " + frame.substr(name, frame.size() - 1 - name);
}

// The types of the parameters can be longer than a screen.
std::string without_parameters(const std::string& frame) {
  if (frame.starts_with('(') && frame.ends_with(')')) return bare_frame(frame);
  const std::size_t place = frame.rfind(' ');
  const std::size_t end = frame.rfind(')', place);
  if (place == std::string::npos || end == std::string::npos) return frame;
  std::size_t begin = end;
  for (int open = 1; open > 0 && begin > 0;) {
    --begin;
    if (frame[begin] == ')') ++open;
    if (frame[begin] == '(') --open;
  }
  return cut(frame.substr(0, begin), kLongestLine) + frame.substr(place);
}

bool is_of_library(std::string_view frame) {
  constexpr std::array kPlaces{"in std::",      "/include/c++/", "/include/x86_64",
                               "libsanitizer/", "libasan.so",    "libclang_rt."};
  return std::ranges::any_of(kPlaces, [&](std::string_view place) { return has_part(frame, place); });
}

bool is_of_simulator(std::string_view frame) {
  return has_part(frame, "Driver<") || has_part(frame, "bellwether/node.hpp") || has_part(frame, " tools::") ||
         has_part(frame, "bellwether/monitor.hpp") || has_part(frame, "<unknown module>");
}

std::string kind_of_error(const std::string& report) {
  constexpr std::string_view kBefore = "SUMMARY: AddressSanitizer: ";
  const std::size_t summary = report.find(kBefore);
  if (summary == std::string::npos) return "error";
  const std::size_t begin = summary + kBefore.size();
  return report.substr(begin, report.find_first_of(" :\n", begin) - begin);
}

}  // namespace

std::string without_addresses(const std::string& line) {
  std::istringstream words{line};
  std::vector<std::string> kept;
  for (std::string word; words >> word;) {
    const bool is_address = word.starts_with("0x") || word.starts_with("[0x") || word.starts_with("(0x");
    const bool is_thread = word == "thread";
    if (is_thread) words >> word;
    if (!is_address && !is_thread)
      kept.push_back(word);
    else if (kept.empty())
      kept.emplace_back("Address");
    else if (kept.back() == "at" || kept.back() == "by" || kept.back() == "of")
      kept.pop_back();
  }
  std::string text;
  for (const std::string& word : kept) text.append(text.empty() ? "" : " ").append(word);
  return text;
}

std::string summary_of_report(const std::string& report) {
  std::istringstream lines{report};
  std::string body;
  std::string place;
  std::size_t room = kMostFrames;
  for (std::string line; std::getline(lines, line) && !line.starts_with("SUMMARY") && !line.starts_with("Thread T");) {
    if (line.empty() || line.starts_with("==") || line.starts_with("HINT") || has_part(line, "(longjmp")) continue;
    const std::string frame{frame_in(line)};
    if (frame.empty()) {
      body += "\n  " + cut(without_addresses(line), kLongestLine);
      room = kMostFrames;
    } else if (is_of_simulator(frame)) {
      if (room < kMostFrames) room = 0;  // before a frame of the node, it may be a function that the node has called
    } else if (room > 0 && !is_of_library(frame)) {
      body += "\n    " + without_parameters(frame);
      if (place.empty()) place = " " + without_parameters(frame);
      --room;
    }
  }
  return "has a report of AddressSanitizer: " + kind_of_error(report) + place + body;
}

}  // namespace tools
