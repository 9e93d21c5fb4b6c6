#include "tools/runs/report/junit.hpp"

#include <algorithm>
#include <cstdio>

#include "tools/base/annotation.hpp"
#include "tools/runs/report/markup_text.hpp"

namespace tools {
namespace {

std::string attribute(const char* name, const std::string& value) {
  return std::string(" ") + name + "=\"" + markup_text(value) + "\"";
}

std::string time_attribute(double seconds) {
  char text[32];
  std::snprintf(text, sizeof text, "%.3f", seconds);
  return attribute("time", text);
}

std::string case_xml(const JunitCase& one) {
  const std::string out =
      "    <testcase" + attribute("classname", one.group) + attribute("name", one.name) + time_attribute(one.seconds);
  std::string inner;
  if (one.failure)
    inner = "      <failure" + attribute("type", one.failure->type) + attribute("message", one.failure->message) + ">" +
            markup_text(one.failure->text) + "</failure>\n";
  if (!one.output.empty()) inner += "      <system-out>" + markup_text(one.output) + "</system-out>\n";
  return out + (inner.empty() ? "/>\n" : ">\n" + inner + "    </testcase>\n");
}

std::string suite_xml(const JunitSuite& suite) {
  double seconds = 0;
  for (const JunitCase& one : suite.cases) seconds += one.seconds;
  const auto failures = std::count_if(suite.cases.begin(), suite.cases.end(),
                                      [](const JunitCase& one) { return one.failure.has_value(); });
  std::string out = "  <testsuite" + attribute("name", suite.name) +
                    attribute("tests", std::to_string(suite.cases.size())) +
                    attribute("failures", std::to_string(failures)) + attribute("errors", "0") +
                    time_attribute(seconds) + ">\n";
  for (const JunitCase& one : suite.cases) out += case_xml(one);
  return out + "  </testsuite>\n";
}

}  // namespace

std::string junit_xml(const std::vector<JunitSuite>& suites) {
  std::string out = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n";
  for (const JunitSuite& suite : suites) out += suite_xml(suite);
  return out + "</testsuites>\n";
}

void report_to_ci(const JunitSuite& suite, std::optional<OutputFile>& file) {
  for (const JunitCase& one : suite.cases)
    if (one.failure) annotate({.file = one.group, .message = one.failure->message + "\n" + one.failure->text});
  if (!file) return;
  file->write(junit_xml({suite}));
  file->commit();
}

}  // namespace tools
