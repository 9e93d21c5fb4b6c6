#include "tools/base/output_place.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>

#include "sim/scenario/command_words.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/input_place.hpp"
#include "tools/base/output_file.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

fs::path resolved_output(const std::string& path) {
  if (path == "-" || path == "/dev/stdout" || path == "/dev/fd/1") return "-";
  if (OutputFile::is_in_place(path)) return path;
  std::error_code ignored;
  return fs::weakly_canonical(fs::absolute(path, ignored), ignored);
}

// "" if it is no regular file.
std::string beginning_of(const std::string& path) {
  if (OutputFile::is_in_place(path)) return "";
  std::string text(512, '\0');
  std::ifstream file{path, std::ios::binary};
  text.resize(static_cast<std::size_t>(file.read(text.data(), std::ssize(text)).gcount()));
  return text;
}

// Of an earlier command, which may have written it into a directory that is an input.
bool is_result(const std::string& beginning) {
  constexpr std::array kMarks{
      R"("format":"bellwether-)",                        // a trace
      "default-src 'none'; script-src 'unsafe-inline'",  // a page
      "<testsuites>",                                    // JUnit
      "scenario,file,variant,seed,",                     // CSV
      "# Fails by ",                                     // a saved failure
  };
  return std::ranges::any_of(kMarks, [&](const char* mark) { return beginning.find(mark) != std::string::npos; });
}

// By its own name, or by that of a link to it.
bool lies_in(const std::string& path, const std::string& directory) {
  std::error_code ignored;
  for (fs::path above : {fs::absolute(path, ignored).lexically_normal(), resolved_output(path)})
    for (; above.has_relative_path(); above = above.parent_path())
      if (fs::equivalent(above.parent_path(), directory, ignored)) return true;
  return false;
}

void refuse_input(const OutputPlace& output, const Inputs& inputs) {
  const std::string beginning = beginning_of(output.path);
  const bool is_of_user = !beginning.empty() && !is_result(beginning);
  std::error_code ignored;
  for (const std::string& input : inputs.paths) {
    const bool is_it = fs::equivalent(output.path, input_path(input), ignored);
    if (!is_it && !(is_of_user && lies_in(output.path, input))) continue;
    const bool is_first = is_it && &input == &inputs.paths.front();
    throw BadInput(output.flag + ": " + output.path + " is " + inputs.what + " itself" +
                   (is_first ? "" : " or one of its files,") + " and would be overwritten; name another file");
  }
}

// Nothing says which modules and libraries a tested program will load.
void refuse_program(const OutputPlace& output) {
  constexpr std::array kOtherEndings{".c", ".cc", ".class", ".cpp", ".go", ".h", ".hpp", ".jar", ".java", ".rs", ".ts"};
  const std::string beginning = beginning_of(output.path), ending = fs::path{output.path}.extension();
  if (beginning.empty() || is_result(beginning)) return;
  if (beginning.starts_with("#!") || beginning.starts_with("\177ELF") ||
      std::ranges::count(sim::kScriptEndings, ending) + std::ranges::count(kOtherEndings, ending) > 0)
    throw BadInput(output.flag + ": " + output.path + " is a program and would be overwritten; name another file");
}

// `run --report *.yaml` would destroy the first scenario, and `--csv --json` would make a file of a flag.
void refuse_forgotten_name(const OutputPlace& output) {
  const bool scenario = output.flag != "-o" && (output.path.ends_with(".yaml") || output.path.ends_with(".yml"));
  if (scenario || output.path.starts_with("--"))
    throw BadInput(output.flag + ": " + output.path + " looks like a " + (scenario ? "scenario" : "flag") +
                   "; name the file to write first");
}

}  // namespace

void prepare_outputs(std::vector<OutputPlace> outputs, const Inputs& inputs, bool json) {
  if (json) outputs.push_back({"--json", "/dev/stdout"});
  std::map<fs::path, std::string> flags;  // by the file that they name
  for (const OutputPlace& output : outputs) {
    if (output.path.empty() || output.path == "/dev/null") continue;
    refuse_input(output, inputs);
    refuse_program(output);
    refuse_forgotten_name(output);
    check_writable(output.path);
    const auto [first, added] = flags.try_emplace(resolved_output(output.path), output.flag);
    if (!added) throw BadInput(first->second + " and " + output.flag + ": " + output.path + " cannot be both");
  }
  if (!json && flags.contains("-")) std::cout.rdbuf(std::cerr.rdbuf());
}

// Pipes are left alone: their reader would take the end of this test for the end of the results.
void check_writable(const std::string& path) {
  if (!OutputFile::is_in_place(path)) const OutputFile test{path};
}

}  // namespace tools
