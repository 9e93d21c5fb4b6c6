// `manual`: man pages, from the texts of --help.
#include <iostream>
#include <map>
#include <memory>
#include <sstream>

#include "tools/base/output_file.hpp"
#include "tools/cli/base/command_tree.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/search/fuzz/saved_failures.hpp"

namespace tools {
namespace {

// One line of text. Dashes and quotes stay those of ASCII, so that commands can be copied; a long list of choices may
// be broken.
std::string roff(const std::string& text) {
  std::string out = text.starts_with('.') ? "\\&" : "";
  const std::map<char, std::string> escapes{
      {'\\', "\\e"}, {'-', "\\-"}, {'\'', "\\(aq"}, {'`', "\\(ga"}, {'|', "|\\:"}};
  for (const char c : text) out += escapes.contains(c) ? escapes.at(c) : std::string{c};
  return out + '\n';
}

std::string roff_item(const std::string& term, const std::string& meaning) {
  return ".TP\n.B\n" + roff(term) + (meaning.empty() ? "" : roff(meaning));
}

// In a footer, an indented line is a command or a term, perhaps with its meaning in a second column. A line that is
// indented far goes on with that meaning.
std::string roff_of_footer(const std::string& footer) {
  std::istringstream lines{footer};
  std::string out;
  bool item = false;
  for (std::string line; std::getline(lines, line);) {
    const std::size_t indent = line.find_first_not_of(' '), gap = line.find("  ", indent);
    if (indent == std::string::npos) continue;
    if (indent > 6) {
      out += roff(line.substr(indent));
    } else if (indent > 0 || gap != std::string::npos) {
      out += roff_item(line.substr(indent, gap - indent),
                       line.substr(std::min(line.find_first_not_of(' ', gap), line.size())));
      item = true;
    } else {
      const bool paragraph = std::exchange(item, false) || line.starts_with("Exit codes") || line.ends_with(':');
      out += (paragraph ? ".PP\n" : "") + roff(line);
    }
  }
  return out;
}

std::string man_page(const CLI::App& command) {
  std::string usage = full_name(command) + (commands_of(command).empty() ? "" : " COMMAND") + " [OPTIONS]", options;
  for (const CLI::Option* option : options_of(command)) {
    const std::string name =
        option->get_name(false, true) + (option->get_items_expected_max() > 1 && option->get_positional() ? "..." : "");
    if (option->get_positional()) usage += option->get_required() ? " " + name : " [" + name + "]";
    options += roff_item(option->get_positional() ? name : name + " " + value_name(*option), option->get_description());
  }
  std::string page = ".TH " + full_name(command, '-') +
                     " 1 \"\" \"bellwether " BELLWETHER_VERSION "\"\n.nh\n.ad l\n.SH NAME\n" +
                     roff(full_name(command, '-') + " - " + command.get_description()) + ".SH SYNOPSIS\n" + roff(usage);
  if (!commands_of(command).empty()) page += ".SH COMMANDS\n";
  std::string group;
  for (const CLI::App* below : commands_of(command)) {
    if (command.get_parent() == nullptr && below->get_group() != group) page += ".SS " + roff(below->get_group());
    group = below->get_group();
    page += roff_item(full_name(*below, '-') + "(1)", below->get_description());
  }
  page += ".SH OPTIONS\n" + options;
  if (!command.get_footer().empty()) page += ".SH DESCRIPTION\n" + roff_of_footer(command.get_footer());
  return page + (command.get_parent() == nullptr ? "" : ".SH SEE ALSO\n.BR bellwether (1)\n");
}

void write_man_pages(const CLI::App& program, const std::string& folder) {
  make_folder(folder);
  for (const CLI::App* command : command_tree(program)) {
    OutputFile file{folder + "/" + full_name(*command, '-') + ".1"};
    file.write(man_page(*command));
    file.commit();
  }
}

}  // namespace

void add_manual(CLI::App& command, Invocation& /*invocation*/) {
  const auto folder = std::make_shared<std::string>("-");
  command.add_option("-o,--out", *folder, "Write a page for each command here (default: print the main page)")
      ->type_name("DIR");
  command.footer(
      "Examples:\n"
      "  bellwether manual | man -l -\n"
      "  bellwether manual -o ~/.local/share/man/man1    then: man bellwether run");
  command.callback([folder, &program = *command.get_parent()] {
    if (*folder != "-") return write_man_pages(program, *folder);
    std::cout << man_page(program);
  });
}

}  // namespace tools
