#include "tools/programs/launch/judging_command.hpp"

#include <sstream>

#include "core/group/names.hpp"
#include "sim/base/text/excerpt.hpp"
#include "sim/programs/computer/computers.hpp"
#include "sim/programs/computer/terminal_text.hpp"
#include "sim/run/record/trace_command.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/rules.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/run_folder.hpp"
#include "tools/runs/trace/jsonl_trace.hpp"

namespace tools {
namespace {

constexpr const char* kTraceForCommand = "trace.jsonl";

// The words of a line that a smaller run would give, too: no numbers, nodes, lists or quotations.
std::string wording_of(const std::string& line, const core::Config& group) {
  std::istringstream words{line};
  std::string wording;
  for (std::string word; words >> word && word.find_first_of("[{\"") == std::string::npos && word[0] != '\'';) {
    word.erase(word.find_last_not_of(",.:;") + 1);
    if (word.find_first_of("0123456789") == std::string::npos && !core::member_named(group, word))
      wording += ' ' + word;
  }
  return wording;
}

// A shell or an interpreter has started, but not what it was to run.
bool has_not_started(int code, const std::vector<std::string>& lines) {
  const auto says_so = [](const std::string& line) {
    return std::ranges::any_of(std::array{"SyntaxError: ", "IndentationError: ", "TabError: ", "ModuleNotFoundError: ",
                                          "ImportError: ", "Error: Cannot find module"},
                               [&](const char* error) { return line.starts_with(error); });
  };
  return code == 126 || code == 127 || std::ranges::any_of(lines, says_so);
}

core::Details complaint_in(const CommandResult& result, const core::Config& group) {
  constexpr std::size_t kMostLines = 12;
  std::vector<std::string> lines;
  std::istringstream output{result.output};
  for (std::string line; std::getline(output, line);) lines.push_back(cut(program::plain_text(line), 300));

  core::Details details{sim::kCommandRule, "it ends with exit code " + std::to_string(result.code)};
  for (std::size_t i = 0; i < std::min(lines.size(), kMostLines); ++i)
    details.detail += (i == 0 ? ": " : "\n  ") + lines[i];
  if (has_not_started(result.code, lines))
    throw BadInput("bellwether: expect.command cannot be started; " + details.detail);
  details.fact = std::to_string(result.code);
  if (!lines.empty()) details.fact += wording_of(lines.front(), group) + " |" + wording_of(lines.back(), group);
  return details;
}

class JudgingCommand final : public sim::TraceCommand {
 public:
  JudgingCommand(const sim::Scenario& scenario, std::uint64_t seed, const std::filesystem::path& directory, Mode mode)
      : scenario_{scenario},
        own_directory_{directory.empty() ? std::make_unique<RunFolder>("command") : nullptr},
        directory_{own_directory_ ? own_directory_->path() : directory},
        file_{directory_ / kTraceForCommand},
        trace_{std::in_place, file_, scenario, seed, mode} {}

  void on(const core::Record& record) override {
    if (trace_) trace_->on(record);
  }

  // Its arguments are relative paths, so that what it prints is the same in each run.
  std::optional<core::Details> judge() override {
    trace_->flush();
    trace_.reset();
    file_.commit();
    std::vector<std::string> words = sim::parse_command(scenario_.expect.command).value.value();
    words.emplace_back(kTraceForCommand);
    for (const core::MemberInfo& member : scenario_.group.members) words.push_back(member.name);
    const CommandResult result = run_command(words, directory_, [] {
      if (interrupted()) throw CutShort{};
    });
    if (result.code == 0) return std::nullopt;
    return complaint_in(result, scenario_.group);
  }

 private:
  const sim::Scenario& scenario_;
  std::unique_ptr<RunFolder> own_directory_;
  std::filesystem::path directory_;
  OutputFile file_;
  std::optional<JsonlTrace> trace_;
};

class JudgingLauncher final : public sim::CommandLauncher {
 public:
  explicit JudgingLauncher(Mode mode) : mode_{mode} {}
  [[nodiscard]] std::unique_ptr<sim::TraceCommand> begin(const sim::Scenario& scenario, std::uint64_t seed,
                                                         const std::string& directory) const override {
    return std::make_unique<JudgingCommand>(scenario, seed, directory, mode_);
  }

 private:
  Mode mode_;
};

// An interpreter would report a missing script by an ordinary exit code. One in a node's directory comes with the run.
void check_script(const std::vector<std::string>& words, const core::Config& group) {
  const auto script =
      std::find_if(words.begin() + 1, words.end(), [](const auto& word) { return !word.starts_with('-'); });
  if (script == words.end() || script->find_first_of(" \n*") != std::string::npos) return;
  const std::filesystem::path path = std::filesystem::path{*script}.lexically_normal();
  if (std::ranges::count(sim::kScriptEndings, path.extension().native()) == 0) return;
  if (std::error_code unreadable; path.is_absolute() && std::filesystem::exists(path, unreadable)) return;
  if (core::member_named(group, path.begin()->native())) return;
  throw BadInput("expect.command: there is no file " + *script + "; paths count from the scenario's directory");
}

}  // namespace

void attach_command(sim::Scenario& scenario, Mode mode) {
  check_script(sim::parse_command(scenario.expect.command).value.value(), scenario.group);
  scenario.command_launcher = std::make_shared<JudgingLauncher>(mode);
}

}  // namespace tools
