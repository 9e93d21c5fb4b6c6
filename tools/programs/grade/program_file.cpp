#include "tools/programs/grade/program_file.hpp"

#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <sstream>

#include "core/base/text_input.hpp"
#include "sim/base/text/words.hpp"
#include "sim/scenario/text_check.hpp"
#include "tools/base/terminal.hpp"
#include "tools/programs/grade/handed_in.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

std::vector<std::string> interpreter_by_extension(const fs::path& file) {
  constexpr std::pair<std::string_view, const char*> kInterpreters[]{
      {" .py .pyz ", "python3"}, {" .js .mjs .cjs ", "node"}, {" .rb ", "ruby"}, {" .pl ", "perl"},
      {" .sh .bash ", "bash"},   {" .php ", "php"},           {" .lua ", "lua"}, {" .clj .bb ", "bb"},
      {" .exs ", "elixir"},      {" .java ", "java"},         {" .jar ", "java"}};
  for (const auto& [extensions, command] : kInterpreters)
    if (is_among(sim::lower(file.extension().string()), extensions))
      return extensions == " .jar " ? std::vector<std::string>{"java", "-jar"} : std::vector<std::string>{command};
  return {};
}

// For "python3.13" or "python" also "python3"; "": there is nothing of that kind.
std::string installed_relative(const std::string& name) {
  const std::string bare = name.substr(0, name.find_last_not_of("0123456789.") + 1);
  for (const std::string& one : {name, bare + "3", bare})
    if (is_installed(one)) return one;
  return "";
}

}  // namespace

bool is_installed(const std::string& name) {
  std::istringstream folders{std::string{environment_variable("PATH")}};
  std::error_code ignored;
  for (std::string folder; std::getline(folders, folder, ':');) {
    // pyenv and asdf have a stand-in for each version, which fails unless that version is chosen.
    if (folder.ends_with("/shims") && name.find('.') != std::string::npos) continue;
    const fs::path file = fs::path{folder} / name;
    if (fs::is_regular_file(file, ignored) && access(file.c_str(), X_OK) == 0) return true;
  }
  return false;
}

ProgramFile::ProgramFile(fs::path path)
    : path_{std::move(path)},
      begin_{begin_of_file(path_, 1 << 12)},
      executable_{access(path_.c_str(), X_OK) == 0},
      binary_{begin_.starts_with("\177ELF")} {
  const std::string text = core::plain_lines(begin_);
  const std::size_t line = std::min(text.find('\n'), text.size() - 1) + 1;
  foreign_ = !binary_ && !begin_.starts_with("PK") && begin_.compare(0, line, text, 0, line) != 0;
  std::istringstream words{text.starts_with("#!") ? text.substr(2, line - 2) : ""};
  for (std::string word; words >> word;) shebang_.push_back(word);
}

bool ProgramFile::is_program() const {
  if (is_document(path_) || is_among(path_.extension(), " .o .so .a ")) return false;
  return binary_ || has_shebang() || !interpreter_by_extension(path_).empty() ||
         (executable_ && !path_.has_extension());
}

bool ProgramFile::is_shell_script() const {
  const std::vector<std::string> words = interpreter();
  return !words.empty() && is_among(words.front(), " sh bash dash zsh ");
}

bool ProgramFile::has_odd_extension() const {
  return path_.has_extension() && interpreter_by_extension(path_).empty();
}

std::vector<std::string> ProgramFile::interpreter() const {
  std::vector<std::string> words = shebang_;
  if (!words.empty() && words.front().ends_with("/env"))
    words.erase(words.begin(), std::find_if(words.begin() + 1, words.end(), [](const std::string& word) {
                  return !word.starts_with('-') && word.find('=') == std::string::npos;
                }));
  if (!words.empty()) words.front() = installed_relative(fs::path{words.front()}.filename());
  return words.empty() || words.front().empty() ? interpreter_by_extension(path_) : words;
}

std::vector<std::string> ProgramFile::command() const {
  // With a slash, since a program without one would be looked for in PATH.
  const std::string file = path_.has_parent_path() ? path_.string() : "./" + path_.string();
  const bool by_env = shebang_.size() > 1 && shebang_[0].ends_with("/env") && shebang_[1] != "-S";
  const bool starts = has_shebang() && !foreign_ && access(shebang_[0].c_str(), X_OK) == 0 &&
                      (!by_env || (shebang_.size() == 2 && is_installed(shebang_[1])));
  std::vector<std::string> words = binary_ || (executable_ && starts) ? std::vector<std::string>{} : interpreter();
  words.push_back(file);
  return words;
}

bool ProgramFile::needs_mending() const {
  if (binary_) return !executable_;
  return foreign_ && is_shell_script();
}

bool ProgramFile::is_wide_script() const {
  return !binary_ && !interpreter_by_extension(path_).empty() && sim::yaml::is_wide(begin_);
}

void ProgramFile::mend() const {
  constexpr std::size_t kLargestScript = 16 << 20;
  if (foreign_ && fs::file_size(path_) <= kLargestScript) {
    const std::string text = core::plain_lines(begin_of_file(path_, kLargestScript));
    std::ofstream{path_, std::ios::binary} << text;
  }
  if (binary_ || has_shebang()) fs::permissions(path_, fs::perms::owner_exec, fs::perm_options::add);
}

}  // namespace tools
