#include "tools/programs/grade/imports.hpp"

#include <algorithm>
#include <sstream>
#include <vector>

#include "core/base/text_input.hpp"
#include "sim/base/text/words.hpp"
#include "tools/programs/grade/handed_in.hpp"
#include "tools/programs/grade/program_file.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;
using Names = std::set<std::string>;

std::vector<std::string> split_at(const std::string& text, std::string_view separators) {
  std::vector<std::string> parts;
  for (std::size_t at = 0; (at = text.find_first_not_of(separators, at)) != std::string::npos;) {
    const std::size_t end = std::min(text.find_first_of(separators, at), text.size());
    parts.push_back(text.substr(at, end - at));
    at = end;
  }
  return parts;
}

// "a.b as c, d". Other words make it prose.
void add_modules(const std::string& list, Names& names) {
  for (const std::string& item : split_at(list, ",()")) {
    const std::vector<std::string> words = split_at(item, " \t");
    if (words.size() != 1 && (words.size() != 3 || words[1] != "as")) return;
    for (const std::string& part : split_at(words.front(), ".:")) names.insert(part);
  }
}

// As in Python, Java and Perl: `import a.b`, `from a import b`, `use A::B`.
void add_statement(const std::string& statement, Names& names) {
  const std::vector<std::string> words = split_at(statement, " \t");
  if (words.size() < 2) return;
  if (words[0] == "import") add_modules(statement.substr(statement.find("import") + words[0].size()), names);
  const bool from = words[0] == "from" && words.size() > 2 && words[2].starts_with("import");
  if (from || (words[0] == "use" && (words.size() == 2 || words[2].starts_with("qw")))) add_modules(words[1], names);
  if (from && words[1] == ".") add_modules(statement.substr(statement.find("import") + words[2].size()), names);
}

// The code before a quoted path, as in JavaScript, Ruby and PHP: `require(`, `import a from`, `require_relative`.
bool loads_what_follows(const std::string& code) {
  std::vector<std::string> words = split_at(code, " \t(),+=}");
  std::erase_if(words, [](const std::string& word) { return is_among(word, " __dirname __DIR__ path.join . "); });
  return !words.empty() && is_among(words.back(),
                                    " require require_relative require_once Code.require_file include include_once "
                                    "import from load-file dofile importlib.import_module import_module __import__ ");
}

void add_quoted_paths(const std::string& line, Names& names) {
  const bool extends_search = sim::trimmed(line).starts_with("sys.path");
  for (std::size_t at = 0, open = 0; (open = line.find_first_of("\"'`", at)) != std::string::npos;) {
    const std::size_t close = std::min(line.find(line[open], open + 1), line.size());
    const std::string code = line.substr(at, open - at);
    if (code.find('#') != std::string::npos || code.find("//") != std::string::npos) return;
    if (extends_search || loads_what_follows(code))
      for (const std::string& part : split_at(line.substr(open + 1, close - open - 1), "/")) names.insert(part);
    at = close + 1;
  }
}

// The files of a shell's line that starts something: `./a`, `. ./a.sh`, `exec python3 "$here/a.py"`.
void add_started_files(const std::string& line, Names& names) {
  const std::vector<std::string> words = split_at(line, " \t\"'();");
  const auto starts = [](const std::string& word) {
    return is_among(word, " . source exec sh bash python python3 node ruby perl java ");
  };
  if (words.empty() || (words.front().find('/') == std::string::npos && std::ranges::none_of(words, starts))) return;
  for (const std::string& word : words)
    if (word.find_first_of("./") != std::string::npos) names.insert(fs::path{word}.filename());
}

}  // namespace

Names imports_in(const fs::path& script) {
  Names names;
  const ProgramFile program{script};
  const bool is_shell = program.is_shell_script();
  std::istringstream text{program.is_binary() ? "" : core::plain_lines(begin_of_file(script))};
  for (std::string line; std::getline(text, line);) {
    if (sim::trimmed(line).starts_with('#')) continue;
    if (is_shell) {
      add_started_files(line, names);
      continue;
    }
    add_quoted_paths(line, names);
    const std::string code = line.substr(0, line.find_first_of("#\"'"));
    for (const std::string& statement : split_at(code.starts_with("try:") ? code.substr(4) : code, ";"))
      add_statement(statement, names);
  }
  return names;
}

}  // namespace tools
