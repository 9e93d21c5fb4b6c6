#include "tools/runs/view/make_page.hpp"

#include <filesystem>
#include <iostream>

#include "sim/judge/judge.hpp"
#include "sim/judge/verdict/names.hpp"
#include "tools/base/flag_values.hpp"
#include "tools/base/free_name.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/input_place.hpp"
#include "tools/base/output_place.hpp"
#include "tools/base/style.hpp"
#include "tools/runs/figures/client_waits.hpp"
#include "tools/runs/page/account.hpp"
#include "tools/runs/page/report_file.hpp"
#include "tools/runs/trace/read/record_reader.hpp"

namespace tools {
namespace {

// If the trace does not say how it was made, the page saves its scenario. The name is not that of the original file,
// which may lack what --set has changed.
sim::Scenario scenario_to_save(const RecordReader& reader) {
  sim::Scenario scenario = reader.scenario();
  scenario.file = "scenario-of-trace.yaml";
  return scenario;
}

void add_way_to_repeat(const Json& header, const Job& job, const std::string& program, Json& account) {
  if (const Json arguments = header.value("repeat", Json()); arguments.is_string())
    account["repeat"] = shell_word(program) + " " + inert_text(arguments.text(), Keep::nothing);
  else
    account["save_as"] = job.scenario->file;
}

// Only a violation needs the causal graph, which takes much memory.
void give_records_to_explain(const std::string& path, Account& account) {
  for (RecordReader reader(path); reader.next();) account.on_explained(reader.record());
}

// Copies the trace into the page, an incomplete one up to its last complete record, and returns its account. Every line
// is read here, so that the page can read all of them. `records` grows by their number.
Json add_trace(const std::string& path, ReportFile& report, const std::string& program, std::uint64_t& records) {
  RecordReader reader(path);
  ByteSink& out = report.next_trace(reader.scenario());
  const auto copy_line = [&] {
    out.write(reader.text());
    out.write("\n");
  };
  copy_line();
  const sim::Scenario scenario = scenario_to_save(reader);
  const Job job{&scenario, reader.seed(), reader.header().value("mode", Json()) == "live" ? Mode::live : Mode::sim};
  Account listener(job);
  std::vector<core::RecordSink*> sinks;
  listener.listen(sinks, false);
  WaitMeter waits{scenario};
  sinks.push_back(&waits);
  sim::Judge judge{scenario};  // for its failovers; the trace has the violations already
  std::vector<sim::Violation> violations;
  core::Instant end;
  bool violated = false;
  for (; reader.next(); ++records) {
    copy_line();
    violated = violated || reader.record().kind == core::Kind::violation;
    for (core::RecordSink* sink : sinks) sink->on(reader.record());
    judge.on(reader.record(), violations);
    end = reader.record().at;
  }
  if (reader.end()) copy_line();
  reader.warn_if_cut_off();
  out.commit();
  if (violated) give_records_to_explain(path, listener);
  if (reader.end() && reader.end()->value("at", Json()).is_number_unsigned())
    end = {(*reader.end())["at"].get<std::int64_t>()};
  judge.end(end, violations);
  Result measured{job, {}};
  measured.outcome.judgement = judge.judgement({}, std::vector<core::EventId>(scenario.events.size()));
  measured.waits = std::make_shared<const ClientWaits>(waits.end(end));
  listener.on_measured(std::move(measured));
  Json account = listener.end(nullptr, program);
  add_way_to_repeat(reader.header(), job, program, account);
  return account;
}

}  // namespace

ExitCode make_page(const ViewOptions& options) {
  if (options.trace.empty() == options.compare.empty())
    wrong_usage("view: name a trace, or two as `--compare A B`; not both");
  const std::vector<std::string> traces = options.trace.empty() ? options.compare : std::vector{options.trace};
  const bool chooses_name = options.out.empty() && !is_stream(traces.front());
  const std::string beside = traces.front() + ".html";
  std::string out = options.out.empty() ? "-" : options.out;
  if (chooses_name) out = free_name(beside);
  prepare_outputs({{"-o", out}}, {"the trace", traces});
  ReportFile report(out);
  Json accounts = Json::array();
  std::uint64_t records = 0;
  for (const std::string& path : traces) {
    const RereadableInput input{path};
    accounts.push_back(add_trace(input.path(), report, options.program, records));
    accounts.back()["name"] = std::filesystem::path(input_path(path)).filename().string();
  }
  report.end(std::move(accounts));
  if (chooses_name) out = drop_if_repeated(beside, out);
  if (out != "-") std::cout << out << ": " << sim::counted(records, "record") << "; open it in a browser\n";
  return ExitCode::held;
}

}  // namespace tools
