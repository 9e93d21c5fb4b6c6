// Finds uncaught exceptions in the output of one node, as Python, Node.js, Java, Go and Rust print them: also behind
// the prefix of a logger, or inside a line of JSON. A logged stack trace counts too, since a catch-all prints the same;
// but not that of a network error in Java or Node.js, which right servers log under faults.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tools {

struct PrintedException {
  std::string message;
  std::string place{};     // in the source; "": unknown
  bool is_logged = false;  // its form is not the one in which the runtime reports an uncaught exception

  [[nodiscard]] std::string text() const { return message + (place.empty() ? "" : " (" + place + ")"); }
  // The same for the same exception with other times and ids.
  [[nodiscard]] std::string signature() const;
};

// Java names an uncaught exception first, and then its frames. "": the line is no frame of the user's code.
std::string own_java_place(std::string_view line);

class ExceptionReader {
 public:
  // The exception that is known with this line.
  std::optional<PrintedException> on_line(std::string_view line);

 private:
  std::optional<PrintedException> on_json_line(std::string_view line);
  std::optional<PrintedException> on_plain_line(std::string_view line);
  std::optional<PrintedException> in_traceback(std::string_view line);
  std::optional<PrintedException> after_heading(std::string_view line);

  bool in_traceback_ = false;  // the message comes after the places
  std::size_t margin_ = 0;     // the width of the prefix of its lines
  std::string place_;
  bool is_logged_ = false;          // of the traceback or the heading
  bool follows_log_level_ = false;  // the line before is a logger's
  bool follows_caret_ = false;      // the last line with text points at a place in the source
  std::string heading_;             // the last line that a stack trace could follow
  int lines_since_heading_ = 0;
};

}  // namespace tools
