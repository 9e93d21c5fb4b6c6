#include "tools/cli/base/command_line.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cctype>
#include <filesystem>
#include <iostream>

#include "sim/scenario/suggest.hpp"
#include "tools/base/commit.hpp"
#include "tools/base/terminal.hpp"
#include "tools/cli/base/command_tree.hpp"
#include "tools/cli/base/commands.hpp"
#include "tools/runs/trace/jsonl_trace.hpp"

namespace tools {
namespace {

std::string version_text() {
  return "bellwether " BELLWETHER_VERSION "\ncommit " + std::string{commit_name()} + "\ntrace format " +
         std::to_string(kTraceVersion) + "\ncompiled by " BELLWETHER_COMPILER "\n";
}

sim::Words command_names() {
  sim::Words names;
  for (const Command& command : all_commands()) names.emplace_back(command.name);
  return names;
}

sim::Words flag_names(const CLI::App& command) {
  sim::Words names;
  for (const CLI::Option* option : command.get_options())
    for (const std::string& flag : flags_of(*option)) names.push_back(flag);
  return names;
}

// "-5", the value of a flag.
bool is_number(const std::string& word) {
  return word.size() > 1 && word[0] == '-' &&
         (std::isdigit(static_cast<unsigned char>(word[1])) != 0 || word[1] == '.');
}

// The first flag that the command does not have; "" if there is none.
std::string unknown_flag(const sim::Words& known, const std::vector<std::string>& arguments) {
  const auto is_known = [&](const std::string& flag) { return std::count(known.begin(), known.end(), flag) > 0; };
  for (std::size_t i = 2; i < arguments.size(); ++i) {
    const std::string flag = arguments[i].substr(0, arguments[i].find('='));
    const bool has_value = flag.size() > 2 && flag[1] != '-' && is_known(flag.substr(0, 2));  // as -j2
    if (flag == "--") return "";  // what follows is for another program
    if (flag.starts_with('-') && flag != "-" && !is_number(flag) && !has_value && !is_known(flag)) return flag;
  }
  return "";
}

// Web pages and word processors make one long dash of the two before a flag, or of the first of them. Flags are copied
// from there; Gossip Glomers has `–-nemesis`. What follows `--` is for another program.
std::vector<std::string> with_plain_dashes(std::vector<std::string> arguments) {
  for (std::string& argument : arguments) {
    if (argument == "--") break;
    for (const std::string_view dash : {"\u2013", "\u2014"}) {
      if (!argument.starts_with(dash)) continue;
      const std::string name = argument.substr(std::min(argument.find_first_not_of('-', dash.size()), argument.size()));
      argument = (name.size() == 1 ? "-" : "--") + name;
    }
  }
  return arguments;
}

// `bellwether` and `bellwether help run` mean --help.
std::vector<std::string> with_help_flag(std::vector<std::string> arguments) {
  if (arguments.size() > 1 && arguments[1] != "help") return arguments;
  if (arguments.size() > 1) arguments.erase(arguments.begin() + 1);
  arguments.emplace_back("--help");
  return arguments;
}

// What CLI11 says is wrong, or a better message about an unknown word.
std::string describe(const CLI::ParseError& error, const CLI::App& app, const std::vector<std::string>& arguments) {
  const std::string& name = arguments[1];
  const sim::Words commands = command_names();
  if (std::count(commands.begin(), commands.end(), name) == 0) {
    const bool flag = name.starts_with('-');
    if (!flag && (name.ends_with(".yaml") || name.ends_with(".yml")))
      return sim::quoted(name) + " is no command; to play this scenario: bellwether run " + name;
    if (!flag && name.ends_with(".jsonl"))
      return sim::quoted(name) + " is no command; to look at this trace: bellwether view " + name;
    return (flag ? "unknown flag " : "unknown command ") + sim::quoted(name) +
           sim::hint(name, flag ? flag_names(app) : commands);
  }
  if (name == "maelstrom" && arguments.size() > 2 && arguments[2] == "serve")
    return "there is no `maelstrom serve`: results are files. `maelstrom test --report run.html` writes a page, "
           "--store DIR the logs of the nodes and the history, and --trace FILE what `bellwether view` and `logs` show";
  const CLI::App* command = app.get_subcommand(name);
  std::string words = name;
  while (!command->get_subcommands().empty()) {  // `maelstrom test`
    command = command->get_subcommands().front();
    words += " " + command->get_name();
  }
  const sim::Words flags = flag_names(*command);
  const std::string flag = unknown_flag(flags, arguments);
  if (!flag.empty()) return "unknown flag " + sim::quoted(flag) + sim::hint(flag, flags);
  return std::string(error.what()) + "; see `bellwether " + words + " --help`";
}

// Its arguments are not read here, not even --help.
void add_missing(CLI::App& command, Invocation&) {
  command.set_help_flag();
  command.prefix_command();
  command.callback([name = command.get_name()] { throw NotBuilt("`" + name + "`"); });
}

AddCommand* function_of(const Command& command, const Parts& parts) {
  if (command.add != nullptr) return command.add;
  const auto later = std::ranges::find(parts.commands, std::string_view{command.name}, &LaterCommand::name);
  return later != parts.commands.end() ? later->add : add_missing;
}

// Where it is installed beside the program, or is in the checkout that has built it; empty if it is in neither.
std::string playground_path() {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path prefix = fs::read_symlink("/proc/self/exe", error).parent_path().parent_path();
  for (const fs::path& folder : {prefix / "share/bellwether", prefix.parent_path()})
    if (const fs::path page = folder / "scenarios/playground.html"; fs::exists(page, error)) return page;
  return "";
}

std::string first_steps() {
  const std::string playground = playground_path();
  return "First steps:\n"
         "  1. bellwether init > first.yaml    writes a scenario to start from\n"
         "  2. bellwether run first.yaml       plays it, and tells what happened\n" +
         (playground.empty()
              ? "  3. bellwether run first.yaml --report first.html    writes a page with the playground\n"
              : "  3. Open the playground in a browser: " + playground + "\n") +
         "\n";
}

// Newer versions of CLI11 wrap footers as paragraphs. Ours have examples in columns.
void keep_footers_as_written(auto& formatter) {
  if constexpr (requires { formatter.enable_footer_formatting(false); }) formatter.enable_footer_formatting(false);
}

}  // namespace

ExitCode run_command_line(const std::vector<std::string>& given, const Parts& parts) {
  const std::vector<std::string> arguments = with_help_flag(with_plain_dashes(given));
  CLI::App app("Test distributed protocols under crashes and partitions, in virtual time and live.", "bellwether");
  Invocation invocation{.parts = parts, .program = arguments.front()};
  app.set_version_flag("--version", version_text());
  app.require_subcommand(1);
  app.footer(
      "`bellwether COMMAND --help` shows the flags of a command, with examples.\n"
      "In place of a file, - is stdin or stdout. COLUMNS, NO_COLOR, FORCE_COLOR and TERM=dumb are respected.\n"
      "Exit codes: 0 all passed, 1 something failed or differs, 2 bad usage, bad input or an error, 130 interrupted.");
  keep_footers_as_written(*app.get_formatter());
  for (const Command& command : all_commands()) {
    CLI::App& added = *app.add_subcommand(command.name, command.summary);
    function_of(command, parts)(added, invocation);
    added.group(command.group);  // last, or its own subcommands would inherit the group
  }
  try {
    app.parse(std::vector<std::string>(arguments.rbegin(), arguments.rend() - 1));
  } catch (const CLI::CallForHelp&) {
    print_text(std::cout, (app.get_subcommands().empty() ? first_steps() : "") + app.help());
  } catch (const CLI::CallForVersion& version) {
    std::cout << version.what();
  } catch (const CLI::ParseError& error) {
    throw BadInput("bellwether: " + describe(error, app, arguments));
  }
  return invocation.exit_code;
}

}  // namespace tools
