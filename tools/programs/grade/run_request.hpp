// What the grader tells the process of one run.
#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace tools {

// The process finds the request in one open file, and writes its score into another.
constexpr int kRequestFile = 3, kScoreFile = 4;

struct RunRequest {
  std::string file;                          // of the scenario
  std::map<std::string, std::string> texts;  // of that file and those it includes, which the process cannot read
  std::uint64_t seed = 0;
  std::string command;        // that starts the submission
  std::string page;           // the file to write if the run fails; "": none
  std::string grader;         // see GradingOptions::program
  std::string programs_path;  // see search_path.hpp
  std::uint64_t memory_mb = 0;
};

// Not JSON, since a path may have any bytes.
std::string request_as_bytes(const RunRequest& request);
RunRequest request_from_bytes(const std::string& bytes);

}  // namespace tools
