#include "sim/programs/computer/command_adapter.hpp"

#include <algorithm>

#include "sim/base/text/excerpt.hpp"
#include "sim/programs/actor/program_actor.hpp"
#include "sim/programs/computer/terminal_text.hpp"
#include "sim/scenario/request_commands.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools::program {
namespace {

using Prints = sim::AnswerType;

constexpr core::Duration kCommandTimeout = core::Duration::s(10);
constexpr int kUnknownResult = 0, kNotSupported = 10, kNoSuchKey = 20;  // Maelstrom's errors

Json error_answer(int code, const std::string& text) {
  return {{"type", "error"}, {"code", code}, {"text", cut(text, 200)}};
}

void send_answer(const WireMessage& request, Json body, core::Effects& out) {
  body["in_reply_to"] = request.body.at("msg_id");
  out.command({write_line(0, request.dest, request.src, body)});
}

const sim::RequestForm& form_of(const sim::Scenario& scenario, const std::string& type) {
  return *sim::workload_named(scenario.test->test).request(type);
}

// In one pass: a value may look like a placeholder.
std::string with_fields(std::string_view word, const sim::RequestForm& form, const Json& body) {
  std::string out;
  while (!word.empty()) {
    const auto field = std::ranges::find_if(
        form.fields, [&](const sim::RequestField& one) { return word.starts_with('{' + one.name + '}'); });
    if (field == form.fields.end()) {
      out += word.front();
      word.remove_prefix(1);
      continue;
    }
    const Json value = body.value(field->name, Json());
    out += value.is_string() ? value.get<std::string>() : value.dump();
    word.remove_prefix(field->name.size() + 2);
  }
  return out;
}

bool has_many_lines(Prints form) {
  return form == Prints::list || form == Prints::balances;
}

// No value: the lines do not have that form.
std::optional<Json> printed_value(Prints form, const std::vector<std::string>& lines) {
  Json values = Json::array();
  for (const std::string& line : lines) {
    values.push_back(form == Prints::any ? Json(line) : Json::parse_or_discard(line));
    if (form != Prints::any && !values.back().is_number_integer()) return std::nullopt;
  }
  if (has_many_lines(form)) return values;
  if (form == Prints::integer && values.empty()) return Json(0);
  return values.size() == 1 ? std::optional{values.front()} : std::nullopt;
}

}  // namespace

void CommandAdapter::on_request(core::Instant now, std::string_view line, core::Effects& out) {
  const std::optional<WireMessage> request = read_line(line).message;
  if (!request) return;
  const std::string type = type_in(request->body);
  const auto& commands = node_.computer.plan().requests;
  if (type == "init" || type == "topology") return send_answer(*request, {{"type", type + "_ok"}}, out);
  if (!commands.contains(type))
    return send_answer(*request, error_answer(kNotSupported, "`program` has no command for it"), out);
  ServerPlan::Command words = commands.at(type);
  for (std::string& word : words) word = with_fields(word, form_of(node_.site.run.scenario, type), request->body);
  open_.push_back({*request, node_.start(words, now, false), now + kCommandTimeout});
}

void CommandAdapter::after_run(core::Instant now, core::Effects& out) {
  for (Request& request : open_) {
    for (const std::string& line : node_.take_printed(*request.process, out)) {
      request.bytes += NodePrograms::cost_of(line);
      if (line.find_first_not_of(" \t\r") != std::string::npos) request.printed.push_back(plain_text(line));
    }
    if (request.bytes > NodePrograms::kMostOutput)
      return node_.report_flood("a command of `program` had printed 64 MB on " + node_.computer.name(), out);
    for (const LogLine& line : request.process->take_log())
      if (!line.text.empty()) request.complaint = plain_text(line.text);
    const std::optional<NodeProcess::End> end = request.process->ended();
    if (end) send_answer(request.message, result_of(request, *end), out);
    if (end || request.deadline <= now) request.process.reset();
  }
  open_.remove_if([](const Request& request) { return !request.process; });
}

Json CommandAdapter::result_of(const Request& request, const NodeProcess::End& end) const {
  const std::string type = type_in(request.message.body),
                    first = request.printed.empty() ? "" : request.printed.front();
  if (end.code != 0 || end.signal != 0)
    return error_answer(kUnknownResult,
                        "the command " + way_of(end) + ": " + (request.complaint.empty() ? first : request.complaint));
  const sim::RequestForm& form = form_of(node_.site.run.scenario, type);
  Json answer{{"type", type + "_ok"}};
  if (form.answer == Prints::nothing) return answer;
  const bool of_register = sim::has_model(node_.site.run.scenario.test->test, sim::DataModel::registers);
  if (of_register && request.printed.empty()) return error_answer(kNoSuchKey, "the command printed nothing");
  if (const std::optional<Json> value = printed_value(of_register ? Prints::integer : form.answer, request.printed)) {
    answer[std::string{form.result}] = *value;
    return answer;
  }
  const std::string rule = "the command for `" + type + "` must print only " +
                           (has_many_lines(form.answer) ? "one number a line" : "its result, on one line") +
                           ", or fail by its exit code";
  node_.site.run.output.warn(rule);
  return error_answer(kUnknownResult, rule + "; its first line is " + excerpt_of(first));
}

}  // namespace tools::program
