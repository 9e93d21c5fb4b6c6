// Results as JUnit XML, which CI systems show as a list of tests (GitLab, GitHub, Jenkins).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/base/output_file.hpp"

namespace tools {

struct JunitFailure {
  std::string type;     // the violated rule
  std::string message;  // one line
  std::string text;     // all that is known
};

struct JunitCase {
  std::string group;  // which CI systems show above the name
  std::string name;
  double seconds = 0;
  std::optional<JunitFailure> failure{};  // none: it has passed
  std::string output{};
};

struct JunitSuite {
  std::string name;
  std::vector<JunitCase> cases;
};

std::string junit_xml(const std::vector<JunitSuite>& suites);

// An annotation for each failed case, whose group is its file, and the XML if there is a `file`.
void report_to_ci(const JunitSuite& suite, std::optional<OutputFile>& file);

}  // namespace tools
