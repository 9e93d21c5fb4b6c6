#include "tools/base/output_place.hpp"

#include <filesystem>
#include <iostream>
#include <map>

#include "tools/base/exit_code.hpp"
#include "tools/base/input_place.hpp"
#include "tools/base/output_file.hpp"

namespace tools {
namespace {

std::filesystem::path resolved_output(const std::string& path) {
  if (path == "-" || path == "/dev/stdout" || path == "/dev/fd/1") return "-";
  if (OutputFile::is_in_place(path)) return path;
  std::error_code ignored;
  return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored);
}

void refuse_input(const OutputPlace& output, const Inputs& inputs) {
  std::error_code ignored;
  for (const std::string& input : inputs.paths)
    if (std::filesystem::equivalent(output.path, input_path(input), ignored))
      throw BadInput(output.flag + ": " + output.path + " is " + inputs.what + " itself and would be overwritten");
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
  std::map<std::filesystem::path, std::string> flags;  // by the file that they name
  for (const OutputPlace& output : outputs) {
    if (output.path.empty() || output.path == "/dev/null") continue;
    refuse_input(output, inputs);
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
