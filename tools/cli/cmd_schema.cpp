// `schema`: prints the JSON Schema of scenario files, or the reference of the format.
#include <iostream>
#include <memory>

#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/runs/schema/reference.hpp"
#include "tools/runs/schema/schema.hpp"

namespace tools {

void add_schema(CLI::App& command, Invocation& /*invocation*/) {
  const auto reference = std::make_shared<bool>();
  command.add_flag("--reference", *reference, "Print all keys and invariants as Markdown");
  command.footer(
      "Examples:\n"
      "  bellwether schema --reference | less\n"
      "  bellwether schema > bellwether.schema.json    then, in the first line of a scenario:\n"
      "  # yaml-language-server: $schema=bellwether.schema.json");
  command.callback([reference] { std::cout << (*reference ? scenario_reference() : scenario_schema()); });
}

}  // namespace tools
