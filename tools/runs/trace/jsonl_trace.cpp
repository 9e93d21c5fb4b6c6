#include "tools/runs/trace/jsonl_trace.hpp"

#include "sim/base/text/json.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "tools/runs/trace/field_writer.hpp"
#include "tools/runs/trace/json_line.hpp"

namespace tools {
namespace {

constexpr std::size_t kBufferBytes = 1 << 16;

}  // namespace

Json expectations_json(const sim::Judgement& judgement) {
  Json list = Json::array();
  for (const sim::Expectation& expectation : judgement.expectations) {
    list.push_back({{"name", expectation.name}, {"held", expectation.held}, {"detail", expectation.detail}});
    if (expectation.judged == 0) list.back()["tested"] = false;
  }
  return list;
}

JsonlTrace::JsonlTrace(ByteSink& out, const sim::Scenario& scenario, std::uint64_t seed, Mode mode,
                       const std::string& repeat)
    : out_(out), scenario_(scenario) {
  write_header(scenario, seed, mode, repeat);
}

void JsonlTrace::write_header(const sim::Scenario& scenario, std::uint64_t seed, Mode mode, const std::string& repeat) {
  Json config = scenario_json(scenario);
  config["seed"] = seed;
  JsonLine line(buffer_);
  line.text("kind", "header").text("format", "bellwether-trace").number("version", kTraceVersion);
  line.raw("scenario", json_text(scenario.name)).number("seed", seed).text("mode", name_of(mode));
  line.raw("quorum", json_text(config["group"]["quorum"])).raw("storage", json_text(config["group"]["storage"]));
  line.raw("nodes", json_text(config["nodes"])).raw("config", json_text(config));
  if (!repeat.empty()) line.raw("repeat", json_text(repeat));
  line.end();
}

void JsonlTrace::on(const core::Record& record) {
  JsonLine line(buffer_);
  line.text("kind", name_of(record.kind)).number("at", record.at.ns);
  record_form::FieldWriter{line, record, scenario_, record_form::OtherEvents::by_id}.write();
  line.end();
  if (buffer_.size() >= kBufferBytes) flush();
}

void JsonlTrace::end(const sim::Outcome& outcome) {
  Json counts = Json::object();
  for (std::size_t kind = 0; kind < core::kKinds; ++kind)
    if (outcome.counts[kind] != 0) counts[std::string(name_of(static_cast<core::Kind>(kind)))] = outcome.counts[kind];
  JsonLine line(buffer_);
  line.text("kind", "end").number("at", outcome.end.ns).text("verdict", outcome.judgement.passed ? "pass" : "fail");
  line.text("digest", outcome.digest.hex()).raw("counts", json_text(counts));
  line.raw("expectations", json_text(expectations_json(outcome.judgement)));
  line.end();
  flush();
  out_.commit();
}

void JsonlTrace::flush() {
  out_.write(buffer_);
  buffer_.clear();
}

}  // namespace tools
