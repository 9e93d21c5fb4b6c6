#include "sim/scenario/request_commands.hpp"

#include <algorithm>

#include "sim/scenario/command_words.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/workloads.hpp"

namespace sim {
namespace {

void check_request_command(const yaml::Node& command, const RequestForm& form, Problems& problems) {
  const std::string key{form.type};
  if (!read(command, key, parse_command, problems)) return;
  if (const std::string problem = placeholder_problem(command.text); !problem.empty())
    problems.add(command, key + ": " + problem);
  std::string missing;
  for (const RequestField& field : form.fields)
    if (command.text.find('{' + field.name + '}') == std::string::npos) missing += " {" + field.name + '}';
  if (!missing.empty()) problems.add(command, key + ": the command does not get all of the request; add" + missing);
}

}  // namespace

NamedTexts decode_request_commands(const yaml::Node& map, const std::string& test, Problems& problems) {
  if (!workload_named(test).fits_commands) {
    problems.add(map, "program: the requests of " + test +
                          " do not fit on a command line; write an adapter, as in `program: python3 adapter.py`");
    return {};
  }
  NamedTexts commands;
  Fields fields(map, "program", problems);
  for (const RequestForm& form : workload_named(test).requests) {
    if (form.sets_up) continue;
    const yaml::Node* command = form.type == "cas" ? fields.find(form.type) : fields.need(form.type);
    if (command == nullptr) continue;
    check_request_command(*command, form, problems);
    commands.emplace_back(form.type, command->text);
  }
  fields.finish();
  return commands;
}

bool lacks_cas(const Scenario& scenario) {
  if (!scenario.servers || scenario.servers->requests.empty()) return false;
  return std::ranges::count(scenario.servers->requests, "cas", &NamedTexts::value_type::first) == 0;
}

}  // namespace sim
