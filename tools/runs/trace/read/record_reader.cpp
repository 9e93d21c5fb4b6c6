#include "tools/runs/trace/read/record_reader.hpp"

#include <iostream>

#include "sim/scenario/decode.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/runs/trace/read/field_reader.hpp"

namespace tools {
namespace {

sim::Scenario scenario_in(const TraceReader& trace) {
  const Json& header = trace.header();
  auto decoded = scenario_of_json(header.value("config", Json::object()), trace.path());
  if (auto* problems = std::get_if<std::vector<sim::Problem>>(&decoded))
    throw BadInput(trace.path() + ":1: its `config` is no scenario of this program: " + problems->front().message);
  auto& scenario = std::get<sim::Scenario>(decoded);
  if (const Json seed = header.value("seed", Json()); seed.is_number_unsigned()) scenario.seed = seed;
  return std::move(scenario);
}

// What each record has.
struct RecordLine {
  simdjson::dom::object fields;
  std::string_view kind;
  std::int64_t at = 0;
};

std::optional<RecordLine> record_line_in(std::optional<JsonElement> element) {
  RecordLine line;
  const bool is_record = element && element->get(line.fields) == simdjson::SUCCESS &&
                         line.fields["kind"].get(line.kind) == simdjson::SUCCESS &&
                         line.fields["at"].get(line.at) == simdjson::SUCCESS && line.at >= 0;
  return is_record ? std::optional{line} : std::nullopt;
}

// No value: the file ends in the middle of it.
std::optional<RecordLine> current_line(const TraceReader& trace, ElementParser& parser) {
  if (const auto line = record_line_in(parser.parse(trace.text()))) return line;
  // The trace says what is wrong with the line, unless a program's message only has an integer beyond 64 bits.
  const std::optional<Json> rounded = trace.record();
  if (!rounded) return std::nullopt;
  if (const auto line = record_line_in(parser.parse(rounded->dump()))) return line;
  throw record_form::BadField("no record: it has no `at`, a whole number of nanoseconds");
}

}  // namespace

struct RecordReader::Buffers {
  ElementParser parser;
  record_form::RecordParts parts;
};

RecordReader::RecordReader(const std::string& path)
    : trace_{path}, scenario_{scenario_in(trace_)}, buffers_{std::make_unique<Buffers>()} {}

RecordReader::~RecordReader() = default;

bool RecordReader::next() try {
  while (!end_ && trace_.next()) {
    const std::optional<RecordLine> line = current_line(trace_, buffers_->parser);
    if (!line) break;
    if (line->kind == "end") {
      end_ = trace_.record();
      break;
    }
    const std::optional<core::Kind> kind = core::kind_named(line->kind);
    if (!kind) throw record_form::BadField("this program knows no kind \"" + std::string{line->kind} + "\"");
    record_ = {.at = {line->at}, .kind = *kind};
    const bool is_wanted = !is_wanted_ || is_wanted_(record_);
    if (is_wanted || *kind == core::Kind::submit)  // that one may name an event
      record_form::FieldReader{line->fields, record_, buffers_->parts, scenario_}.read();
    if (is_wanted) return true;
  }
  is_cut_off_ = !end_;
  return false;
} catch (const record_form::BadField& bad) {
  throw BadInput(trace_.path() + ":" + std::to_string(trace_.line()) + ": " + bad.what());
}

void RecordReader::warn_if_cut_off() const {
  if (is_cut_off_)
    std::cerr << trace_.path() << ":" << trace_.line() << ": warning: the trace ends here without an `end` record\n";
}

}  // namespace tools
