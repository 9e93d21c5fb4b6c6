// The flags of `view`.
#include <memory>

#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/runs/view/make_page.hpp"

namespace tools {

void add_view(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<ViewOptions>();
  options->program = invocation.program;
  command.add_option("TRACE", options->trace, "A trace, as `run --trace` and `live --trace` write it");
  command.add_option("-o,--out", options->out, "The page (default: TRACE with .html added, or stdout for a pipe)")
      ->type_name("OUT.html");
  command.add_option("--compare", options->compare, "Two traces in one page, which shows where they first differ")
      ->type_name("A B")
      ->expected(2);
  command.footer(
      "The page is one file that any browser shows offline: nodes as lanes, messages as arrows, leaders,\n"
      "faults, lamps and ambulances, why an invariant was violated, what caused what. `run FILE --report OUT.html`\n"
      "writes it without a trace file.\n"
      "Examples:\n"
      "  bellwether run scenarios/leader-crash.yaml --trace run.jsonl && bellwether view run.jsonl -o run.html\n"
      "  bellwether view --compare good.jsonl bad.jsonl -o difference.html\n"
      "Exit codes: 0 the page is written, 2 bad usage, or not a trace of this version.");
  command.callback([options, &invocation] { invocation.exit_code = make_page(*options); });
}

}  // namespace tools
