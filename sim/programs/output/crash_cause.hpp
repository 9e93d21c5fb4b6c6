// Finds the assertion, exception or panic in the last output of a program that has ended.
#pragma once

#include <span>
#include <string>
#include <vector>

namespace sim {

struct CrashCause {
  std::string message{};                   // "": none was found
  std::string place{};                     // in the source, if the message does not have it
  std::vector<std::string> frames{};       // the innermost few of the user's code, as "vote (raft.go:12)"
  std::vector<std::string> other_lines{};  // the last few that are neither the message nor part of a stack trace

  [[nodiscard]] std::string text() const { return message + (place.empty() ? "" : " (" + place + ")"); }
  // The same for the same crash in another run, with other times, ids and values.
  [[nodiscard]] std::string signature() const;
};

CrashCause crash_cause(std::span<const std::string> lines);

// The words of a line that have no digits, and so are neither times nor ids.
std::string lasting_words(const std::string& line);

}  // namespace sim
