#include "tools/runs/trace/trace_reader.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "core/base/json_scan.hpp"
#include "sim/base/text/json.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/input_place.hpp"
#include "tools/runs/trace/jsonl_trace.hpp"

namespace tools {
namespace {

// A discarded value if `text` is not JSON.
Json parse(const std::string& text) {
  return core::scan_json(text) ? Json::parse_or_discard(text) : Json::discarded();
}

bool has_text(const Json& object, const char* field) {
  return object.contains(field) && object[field].is_string();
}

std::string why_no_trace(const std::string& path) {
  if (path.ends_with(".yaml") || path.ends_with(".yml"))
    return "is no trace, but a scenario. `bellwether run " + path +
           " --trace run.jsonl` writes its trace, and `--report run.html` its page";
  return "is no trace: the first line must be its header. `bellwether run SCENARIO --trace FILE` writes one";
}

}  // namespace

TraceReader::TraceReader(const std::string& path) : path_(path), file_(std::make_unique<std::ifstream>()), in_(*file_) {
  std::error_code ignored;
  if (std::filesystem::is_directory(path, ignored)) throw BadInput(path + ": is a folder, not a trace");
  file_->open(input_path(path), std::ios::binary);
  if (!*file_) throw BadInput(path + ": cannot be read: " + std::strerror(errno));
  if (file_->peek() == 0x1F) wrong(1, "is no trace; it looks compressed, so unpack it first");
  if (!next()) wrong(1, "is empty");
  header_ = checked_header();
}

Json TraceReader::checked_header() const {
  const std::optional<Json> header = record();
  if (!header) wrong(1, "the file ends in its header");
  if ((*header)["kind"] != "header" || !has_text(*header, "format") || (*header)["format"] != "bellwether-trace")
    wrong(1, "is no trace: the first line must be its header");
  const Json version = header->value("version", Json());
  if (version != kTraceVersion)
    wrong(1, "a trace of version " + version.dump() + "; this program reads version " + std::to_string(kTraceVersion));
  return *header;
}

bool TraceReader::next() {
  using Line = core::TextInput::Line;
  constexpr std::size_t kLongestLine = 64 << 20;
  Line read = Line::none;
  std::size_t begin = std::string::npos;
  for (; begin == std::string::npos; begin = next_.find_first_not_of(" \t")) {
    read = in_.read_line(next_, kLongestLine);
    ++lines_read_;
    if (read == Line::too_long) wrong(lines_read_, "no record: this line is longer than 64 MiB");
    if (file_->bad()) wrong(line_, std::string("cannot be read on after this line: ") + std::strerror(errno));
    if (read == Line::none) return false;
  }
  text_.swap(next_.erase(0, begin));
  line_ = lines_read_;
  unfinished_ = read == Line::unfinished;
  if (text_.starts_with('{')) return true;
  refuse_other_encodings(text_, line_);
  wrong(line_, header_.is_null() ? why_no_trace(path_) : "no record: each line is one JSON object");
}

std::optional<Json> TraceReader::record_in(const std::string& text, std::size_t line) const {
  Json value = parse(text);
  if (value.is_discarded()) {
    if (line == line_ && unfinished_ && !header_.is_null()) return std::nullopt;
    refuse_other_encodings(text, line);
    if (unfinished_ && header_.is_null()) return std::nullopt;
    if (!core::scan_json(text))
      wrong(line, "no record: it has more than " + std::to_string(core::JsonLimits::kDeepest) + " levels");
    wrong(line, "no record: each line is one JSON object. " + mistake_in_json(text));
  }
  if (!has_text(value, "kind")) wrong(line, "no record: it has no `kind`");
  const bool timed = value.contains("at") && value["at"].is_number_integer() && value["at"] >= 0;
  if (!timed && value["kind"] != "header") wrong(line, "no record: it has no `at`, a whole number of nanoseconds");
  return value;
}

void TraceReader::refuse_other_encodings(const std::string& text, std::size_t line) const {
  if (const auto flaw = core::flaw_in(text)) wrong(line, flaw->what);
}

void TraceReader::wrong(std::size_t line, const std::string& what) const {
  throw BadInput(path_ + ":" + std::to_string(line) + ": " + what);
}

}  // namespace tools
