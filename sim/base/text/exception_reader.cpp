#include "sim/base/text/exception_reader.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/text/excerpt.hpp"

namespace tools {
namespace {

bool mentions(std::string_view line, std::initializer_list<std::string_view> any) {
  return std::ranges::any_of(any, [&](std::string_view part) { return line.find(part) != std::string_view::npos; });
}

std::string as_message(std::string_view line) {
  return cut(std::string{line.substr(std::min(line.find_first_not_of(" \t"), line.size()))}, 200);
}

// Of `at f (/a/b.js:2:9)` or `at a.B.f(B.java:2)`. "": the line is no such frame.
std::string frame_place(std::string_view line) {
  if (!mentions(line, {"\tat ", "    at ", "\\tat "})) return "";
  line = line.substr(0, line.rfind(')'));
  const std::string_view place = line.substr(line.find_last_of("(/") + 1);
  return mentions(place, {".java:", ".kt:", ".scala:", "js:", ".ts:", "[eval]:", "Unknown Source"}) ? as_message(place)
                                                                                                    : "";
}

bool is_network_error(std::string_view heading) {
  return mentions(
      heading, {"java.net.", "java.io.", "java.nio.channels.", "java.rmi.", "Connect", "EndOfStream", "Interrupted",
                "Timeout", "UNAVAILABLE", "ECONN", "EPIPE", "ETIMEDOUT", "UNREACH", "socket hang up", "fetch failed"});
}

// Python's traceback begins where the exception was caught. For an uncaught one, that is the start of its thread.
bool is_outermost_frame(std::string_view line) {
  return mentions(line, {", in <module>", ", in _run_module_as_main", ", in _bootstrap"});
}

// Node.js prints such a line above an uncaught exception.
bool is_caret(std::string_view line) {
  return line.ends_with('^') && line.find_first_not_of(" \t^") == std::string_view::npos;
}

}  // namespace

std::string own_java_place(std::string_view line) {
  return line.starts_with("\tat ") && !mentions(line, {"at java.", "at jdk.", "at sun."}) ? frame_place(line) : "";
}

std::string PrintedException::signature() const {
  if (!place.empty()) return place;
  std::string words = message;
  std::erase_if(words, [](char one) { return one >= '0' && one <= '9'; });
  return words;
}

std::optional<PrintedException> ExceptionReader::on_line(std::string_view line) {
  const bool may_be_json = line.ends_with('}') || line.ends_with('"');
  std::optional<PrintedException> found = may_be_json ? on_json_line(line) : on_plain_line(line);
  follows_log_level_ = mentions(line, {"ERROR", "WARNING", "CRITICAL"});
  if (!line.empty()) follows_caret_ = is_caret(line);
  return found;
}

std::optional<PrintedException> ExceptionReader::on_json_line(std::string_view line) {
  for (std::size_t at = 0, end = 0; at < line.size(); at = end + 2) {
    end = in_traceback_ && at == 0 ? line.size() : std::min(line.find("\\n", at), line.size());
    std::optional<PrintedException> found = on_plain_line(line.substr(at, end - at));
    if (!found) continue;
    if (at > 0 || line.starts_with('{')) found->is_logged = true;  // a runtime writes no JSON
    return found;
  }
  return std::nullopt;
}

std::optional<PrintedException> ExceptionReader::on_plain_line(std::string_view line) {
  const bool rust_panic = mentions(line, {"thread '"}) && mentions(line, {" panicked at "});
  if (mentions(line, {"Traceback (most recent call last):"}) || (rust_panic && line.ends_with(':'))) {
    const bool is_logged = !rust_panic && (follows_log_level_ || !line.starts_with("Traceback"));
    *this = {};
    in_traceback_ = true;
    is_logged_ = is_logged;
    if (rust_panic) place_ = as_message(line.substr(0, line.size() - 1).substr(line.rfind(' ')));
    return std::nullopt;
  }
  if (in_traceback_) return in_traceback(line);
  if (rust_panic || mentions(line, {"Exception in thread \""})) {
    heading_.clear();
    return PrintedException{as_message(line)};
  }
  if (auto found = after_heading(line)) return found;
  if (mentions(line, {"Error", "Exception", "panic", "fatal error: "}) &&
      !mentions(line, {"\tat ", "\\tat ", "    at ", "Caused by: ", "Suppressed: "})) {
    heading_ = as_message(line);
    lines_since_heading_ = 0;
    is_logged_ = !follows_caret_ && !heading_.starts_with("panic: ") && !heading_.starts_with("fatal error: ");
  }
  return std::nullopt;
}

std::optional<PrintedException> ExceptionReader::in_traceback(std::string_view line) {
  const std::size_t file = line.find("  File "), number = line.find("\", line ");
  if (file < number && number != std::string_view::npos) {
    margin_ = file;
    if (place_.empty() && !is_outermost_frame(line)) is_logged_ = true;
    if (!place_.empty() && mentions(line, {"/lib/python", "<frozen"})) return std::nullopt;
    const std::size_t name = line.find_last_of("/\"", number - 1) + 1;
    place_ = as_message(line.substr(name, line.find(", in ", number) - name));
    std::erase_if(place_, [](char one) { return one == '"' || one == '\\'; });
    return std::nullopt;
  }
  if (line.size() <= margin_ || line[margin_] == ' ') return std::nullopt;
  in_traceback_ = false;
  return PrintedException{as_message(line.substr(margin_)), place_, is_logged_};
}

std::optional<PrintedException> ExceptionReader::after_heading(std::string_view line) {
  constexpr int kMostLines = 30;
  if (heading_.empty() || lines_since_heading_ == kMostLines) return std::nullopt;
  ++lines_since_heading_;
  const std::string place = frame_place(line);
  const bool of_go =
      mentions(line, {"goroutine "}) && mentions(line, {" [running"}) && mentions(heading_, {"panic", "fatal"});
  const bool ends_node = line.starts_with("Node.js v");
  if (!of_go && !ends_node && (place.empty() || is_network_error(heading_))) return std::nullopt;
  return PrintedException{std::exchange(heading_, {}), place, is_logged_ && !ends_node};
}

}  // namespace tools
