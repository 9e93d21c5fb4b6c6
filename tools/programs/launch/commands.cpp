#include "tools/programs/launch/commands.hpp"

#include <algorithm>
#include <deque>
#include <filesystem>

#include "core/base/bad_input.hpp"
#include "sim/base/text/words.hpp"
#include "sim/programs/computer/copied_files.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/program_leaders.hpp"
#include "sim/scenario/servers.hpp"
#include "tools/programs/launch/moved_failure.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// A word that names a file becomes its whole path, since each node works in a folder of its own. A program without a
// slash is found as a shell finds it.
std::string whole_path(const std::string& word, bool program, const fs::path& folder) {
  if (word.starts_with('/') || (program && word.find('/') == std::string::npos && !word.ends_with(".so"))) return word;
  std::error_code error;  // it may be any text
  if (const fs::path file = (folder / word).lexically_normal(); fs::is_regular_file(file, error))
    return fs::absolute(file).lexically_normal();
  if (!program && !fs::is_regular_file(word, error)) return word;
  throw BadInput("there is no file " + word + " in " + (folder.empty() ? "this folder" : folder.string()) +
                 ", from which paths count");
}

// `change` gets each word, and whether it is the program.
std::string with_words(const std::string& command, const auto& change) {
  auto words = sim::parse_command(command);
  if (!words.value) throw BadInput("--program: " + words.problem);
  for (std::string& word : *words.value) word = change(word, &word == &words.value->front());
  return command_line(*words.value);
}

std::string with_whole_paths(const std::string& command, const fs::path& folder) {
  return with_words(command, [&](const std::string& word, bool program) {
    if (word.find(sim::kHerePlaceholder) == std::string::npos) return whole_path(word, program, folder);
    const fs::path here = fs::absolute(folder / ".").lexically_normal().parent_path();
    return whole_path(sim::replaced(word, sim::kHerePlaceholder, here.native()), program, folder);
  });
}

// Otherwise the interpreter would end, and the program be blamed for that.
void need_script(const std::string& command, const fs::path& folder) {
  const std::vector<std::string> words = sim::parse_command(command).value.value();
  const auto argument =
      std::find_if(words.begin() + 1, words.end(), [](const auto& one) { return !one.starts_with('-'); });
  if (argument == words.end() || argument[-1] == "-c" || argument[-1] == "-e" || argument[-1] == "-m") return;
  const fs::path script = *argument;
  const bool is_script = std::ranges::count(sim::kScriptEndings, script.extension()) > 0 || argument[-1] == "-jar";
  const bool is_interpreted = words.front().find('/') == std::string::npos || words.front().starts_with("/usr/");
  if (std::error_code any_text; is_script && is_interpreted && !fs::exists(script, any_text))
    throw BadInput("program: there is no file " + *argument + " in " +
                   (folder.empty() ? "this folder" : folder.string()) +
                   ", from which paths count; change that line, or name the program with --program");
}

bool is_set(const sim::Scenario& scenario, const std::string& key) {
  return std::ranges::any_of(scenario.overrides, [&](const std::string& one) { return one.starts_with(key + "="); });
}

// A single word is another build: it replaces the file of its kind, such as the script, and the arguments stay.
std::string with_other_build(const std::string& variant, const std::string& program) {
  const std::vector<std::string> given = sim::parse_command(program).value.value();
  if (given.size() > 1 || program == sim::kBuiltInProgram) return program;
  std::vector<std::string> words = sim::parse_command(variant).value.value();
  const auto same_kind = std::ranges::find_if(
      words, [&](const fs::path& word) { return word.extension() == fs::path{given.front()}.extension(); });
  (same_kind == words.end() ? words.front() : *same_kind) = given.front();
  return command_line(words);
}

// Files are named from {here}, which servers see under a fixed name (sim/kernel/system/here_alias.hpp).
class ServerCommands {
 public:
  ServerCommands(const sim::Scenario& scenario, const fs::path& folder)
      : scenario_{scenario},
        beside_{fs::absolute(folder / ".").lexically_normal().parent_path()},
        here_{(beside_ / scenario.servers->here / "").lexically_normal().parent_path()} {
    if (std::error_code any_text; !fs::is_directory(here_, any_text))
      throw BadInput("here: there is no directory " + here_.native() + "; name the one that has the servers' files");
  }

  [[nodiscard]] const fs::path& here() const { return here_; }

  // A word names one of the node's `files` or copies, or else a file beside the scenario, or else it is any text.
  [[nodiscard]] std::string command(const std::string& given, core::Member member) const {
    const auto meaning = [&](const std::string& word) {
      return fs::path{sim::expand_placeholders(word, scenario_.group, member)}.lexically_normal();
    };
    return with_words(given, [&](const std::string& word, bool program) {
      const auto is_it = [&](const auto& file) { return meaning(file.first) == meaning(word); };
      const sim::ServerSetup& node = scenario_.servers->nodes[member];
      const auto has_it = [&](const std::string& copy) {
        const fs::path inner = meaning(word).lexically_relative(program::name_of_copy(meaning(copy)));
        std::error_code any_text;
        return !inner.empty() && *inner.begin() != ".." &&
               (inner == "." || fs::exists(here_ / meaning(copy) / inner, any_text));
      };
      if (word.starts_with('/') || word.starts_with(sim::kHerePlaceholder) ||
          (program && word.find('/') == std::string::npos) || std::ranges::any_of(node.files, is_it) ||
          std::ranges::any_of(node.copy, has_it))
        return word;
      std::error_code any_text;
      const bool must_be_beside = program && node.setup.empty();
      const bool is_beside = fs::is_regular_file((beside_ / meaning(word)).lexically_normal(), any_text);
      return must_be_beside || is_beside ? from_here(beside_ / word) : word;
    });
  }

  // The value of --program.
  [[nodiscard]] std::string of_caller(const std::string& given) const {
    return with_words(given, [&](const std::string& word, bool program) {
      const std::string whole = whole_path(word, program, {});
      return whole == word ? word : from_here(whole);
    });
  }

  // For a command that runs outside the simulation, and so has no copies.
  [[nodiscard]] std::string with_real_paths(const std::string& given) const {
    return with_words(command(given, 0), [&](const std::string& word, bool program) -> std::string {
      const bool is_path = !program || word.find('/') != std::string::npos;
      if (std::error_code any_text; is_path && fs::is_regular_file(here_ / word, any_text))
        return (here_ / word).lexically_normal();
      const fs::path real = sim::replaced(word, sim::kHerePlaceholder, here_.native());
      return word.starts_with(sim::kHerePlaceholder) ? real.lexically_normal().native() : real.native();
    });
  }

 private:
  [[nodiscard]] std::string from_here(const fs::path& file) const {
    const fs::path whole = file.lexically_normal(), near = whole.lexically_relative(here_);
    return near.native().starts_with("../../../../..") ? whole : sim::kHerePlaceholder / near;
  }

  const sim::Scenario& scenario_;
  fs::path beside_, here_;
};

// False: no command has the placeholder.
bool put_in(sim::Scenario& scenario, sim::Servers& servers, std::string_view placeholder, const std::string& value) {
  bool found = false;
  each_command(scenario, servers, [&](std::string& command, core::Member /*member*/) {
    found = found || command.find(placeholder) != std::string::npos;
    command = sim::replaced(command, placeholder, value);
  });
  return found;
}

void put_in_program(sim::Scenario& scenario, sim::Servers& servers, const std::string& program) {
  bool has_place = put_in(scenario, servers, sim::kProgramPlaceholder, program);
  if (has_place && program.empty())
    throw BadInput("has {program} in a server's command; say what that is, with --program");
  const bool is_own = has_place || program.empty();
  has_place |= put_in(scenario, servers, sim::kOwnPlaceholder,
                      is_own ? command_line({fs::read_symlink("/proc/self/exe")}) : program);
  servers.tested = has_place ? program : "";
  for (sim::ServerSetup& node : servers.nodes)
    if (!has_place && !program.empty() && !node.commands.empty())
      node.commands.front() = is_set(scenario, "server") ? with_other_build(node.commands.front(), program) : program;
}

void complete_servers(sim::Scenario& scenario, const std::string& program, const fs::path& folder) {
  if (const std::string problem = sim::placeholder_problem(program); !problem.empty())
    throw BadInput("--program: " + problem);
  sim::Servers servers = *scenario.servers;
  const ServerCommands complete{scenario, folder};
  servers.here = complete.here();
  std::deque<std::string> written;
  each_command(scenario, servers,
               [&](const std::string& command, core::Member /*member*/) { written.push_back(command); });
  if (!servers.tested.empty()) servers.tested = complete.command(servers.tested, 0);
  put_in_program(scenario, servers, program.empty() ? std::string{servers.tested} : complete.of_caller(program));
  each_command(scenario, servers, [&](std::string& command, core::Member member) {
    command = complete.command(command, member);
    for (const std::string_view placeholder : {sim::kProgramPlaceholder, sim::kOwnPlaceholder})
      if (written.front().find(placeholder) != std::string::npos)
        servers.templates[command] = complete.command(written.front(), member);
    written.pop_front();
  });
  if (!scenario.expect.command.empty()) scenario.expect.command = complete.with_real_paths(scenario.expect.command);
  scenario.servers = std::make_shared<const sim::Servers>(std::move(servers));
}

}  // namespace

void complete_commands(sim::Scenario& scenario, const std::string& program) {
  const std::optional<fs::path> found = folder_of_paths(scenario);
  if (!found && program.empty()) refuse_moved(scenario);
  const fs::path beside = found.value_or(fs::path(scenario.file).parent_path());
  if (scenario.servers) return complete_servers(scenario, program, beside);
  if (std::string& command = scenario.expect.command; !command.empty()) command = with_whole_paths(command, beside);
  if (!scenario.test) return;
  std::vector<std::string>& commands = scenario.test->program;
  if (!program.empty()) {
    const std::string other = program == sim::kBuiltInProgram ? program : with_whole_paths(program, {});
    if (!is_set(scenario, "program") || commands.empty())
      commands = {other};
    else
      for (std::string& command : commands) command = with_whole_paths(with_other_build(command, other), beside);
    return;
  }
  if (commands.empty())
    throw BadInput("has a test and no program; add one, as in `program: python3 mine.py`, or use `run --program`");
  if (sim::names_built_in(*scenario.test)) return;
  for (std::string& command : commands) {
    command = with_whole_paths(command, beside);
    need_script(command, beside);
  }
}

}  // namespace tools
