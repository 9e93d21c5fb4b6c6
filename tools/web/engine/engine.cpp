// The simulator as the playground calls it, in WebAssembly: a text goes in, a JSON answer comes out, and before it
// perhaps a trace. tools/web/src/play/engine.ts is the other side. Each call has an instance of its own.
#include <string>

#include "core/json/json.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/terminal.hpp"
#include "tools/runs/figures/client_waits.hpp"
#include "tools/runs/figures/run_times.hpp"
#include "tools/search/fuzz/regress_file.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/runs/page/account.hpp"
#include "tools/runs/report/recurrence.hpp"
#include "tools/runs/report/verdict_json.hpp"
#include "tools/runs/trace/jsonl_trace.hpp"

extern "C" {
[[clang::import_module("page"), clang::import_name("input_size")]] std::size_t page_input_size();
[[clang::import_module("page"), clang::import_name("input")]] void page_input(char* into);
[[clang::import_module("page"), clang::import_name("trace")]] void page_trace(const char* bytes, std::size_t size);
[[clang::import_module("page"), clang::import_name("answer")]] void page_answer(const char* bytes, std::size_t size);
}

namespace tools {

TimeLimit::TimeLimit(core::Duration /*real_time*/) {}
TimeLimit::~TimeLimit() = default;
bool interrupted() {
  return false;  // the page ends the whole worker
}
void Recurrence::add(const Result& /*result*/) {}  // no run is live
std::string Recurrence::text(const std::string& /*indent*/) const {
  return "";
}

namespace {

constexpr const char* kFile = "scenario.yaml";

struct PageTrace : ByteSink {
  void write(std::string_view bytes) override { page_trace(bytes.data(), bytes.size()); }
  void commit() override {}
};

struct RecordLimit : core::RecordSink {
  std::uint64_t left = 0;
  void on(const core::Record&) override {
    if (left-- == 0) throw CutShort{};
  }
};

Json problems_json(const std::vector<sim::Problem>& problems) {
  Json list = Json::array();
  for (const sim::Problem& problem : problems)
    list.push_back({{"line", problem.line},
                    {"column", problem.column},
                    {"message", problem.message + (problem.help.empty() ? "" : "\n" + problem.help)}});
  return list;
}

// A run that reaches the limit has a trace without an end.
Json run_with_trace(const sim::Scenario& scenario, std::uint64_t most_records) {
  const Job job{&scenario, scenario.seed};
  PageTrace out;
  JsonlTrace trace(out, scenario, job.seed, job.mode, repeat_arguments(job));
  RecordLimit limit;
  limit.left = most_records;
  Account account(job);
  std::vector<core::RecordSink*> sinks{&limit, &trace};
  account.listen(sinks);
  const std::optional<Result> result = with_waits(with_times(run_job))(job, sinks);
  result ? trace.end(result->outcome) : trace.flush();
  Json told = account.end(result ? &*result : nullptr, "bellwether");
  told["save_as"] = kFile;
  return told;
}

Json shrunk_json(const sim::Scenario& scenario) {
  const auto result = shrink_failure({.scenario = &scenario, .seed = scenario.seed, .progress = true});
  if (!result) return nullptr;
  const sim::Scenario& small = result->shrunk.scenario;
  const std::string comment = "Fails by " + result->after.signature + ".\n" + minimality_in_words(result->shrunk) + ".";
  return {{"text", scenario_yaml(small, comment)}, {"from", size_in_words(scenario)}, {"to", size_in_words(small)}};
}

Json result_of(const Json& request, const sim::Scenario& scenario) {
  const Json& command = request["command"];
  if (command == "run") return run_with_trace(scenario, request["records"]);
  if (command == "judge")
    return verdict_json(*with_waits(with_times(run_job))({&scenario, request.value("seed", scenario.seed)}, {}));
  if (command == "shrink") return shrunk_json(scenario);
  if (command == "edit") return scenario_yaml(scenario);
  return nullptr;
}

// The text is a scenario; for "edit" the header of a trace.
Json answer_to(const Json& request) {
  const std::string text = request["text"];
  std::vector<sim::Problem> warnings;
  auto decoded = request["command"] == "edit" ? scenario_of_json(Json::parse(text)["config"], kFile)
                                              : sim::decode(text, kFile, &warnings);
  if (const auto* scenario = std::get_if<sim::Scenario>(&decoded);
      scenario != nullptr && sim::node_traits(*scenario).are_processes)
    decoded = std::vector{
        sim::Problem{1, 1, "a page cannot start programs; download the file and run it with tools/run", ""}};
  if (const auto* errors = std::get_if<std::vector<sim::Problem>>(&decoded))
    return {{"errors", problems_json(*errors)}};
  return {{"warnings", problems_json(warnings)}, {"result", result_of(request, std::get<sim::Scenario>(decoded))}};
}

}  // namespace

Terminal Terminal::of(int) {
  return {};
}

[[clang::export_name("call")]] void call() {
  std::string text(page_input_size(), ' ');
  page_input(text.data());
  try {
    text = json_text(answer_to(Json::parse(text)));
  } catch (const std::exception& error) {
    text = json_text({{"failure", error.what()}});
  }
  page_answer(text.data(), text.size());
}

}  // namespace tools
