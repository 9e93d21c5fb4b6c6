#include "tools/programs/grade/prepare.hpp"

#include <algorithm>

#include "sim/scenario/suggest.hpp"
#include "tools/base/style.hpp"
#include "tools/programs/grade/build_step.hpp"
#include "tools/programs/grade/choose_program.hpp"
#include "tools/programs/grade/not_started.hpp"
#include "tools/programs/grade/program_file.hpp"
#include "tools/programs/grade/rubric_command.hpp"
#include "tools/programs/grade/unpack.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

struct Start {
  fs::path home;  // where its author would start it; empty: it is a single file
  RubricCommand command;
};

Paths files_below(const fs::path& folder) {
  Paths files;
  for (const Paths& level : levels_of(folder))
    for (fs::path& file : files_in(level)) files.push_back(std::move(file));
  return files;
}

void mend_all(const fs::path& folder) {
  for (const fs::path& file : files_below(folder))
    if (const ProgramFile one{file}; one.is_program()) one.mend();
}

Start start_of_file(const fs::path& file, const fs::path& home) {
  return {home, {ProgramFile{file}.command(), {file}}};
}

Start start_by_rubric(const fs::path& folder, const Rubric& rubric) {
  const std::optional<fs::path> home = home_in(folder, rubric);
  const std::optional<RubricCommand> command = home ? command_in(*home, rubric.program) : std::nullopt;
  if (!command) throw NotStarted("the folder lacks the file that the rubric starts: " + rubric.program);
  return {*home, *command};
}

Start start_in(const fs::path& folder, const Rubric& rubric) {
  if (!rubric.program.empty()) return start_by_rubric(folder, rubric);
  const fs::path file = choose_program(folder);
  return start_of_file(file, file.parent_path());
}

Start start_of_single(const fs::path& file) {
  if (const ProgramFile one{file}; !one.is_program() && (!one.is_executable() || is_document(file)))
    throw NotStarted("it is no script, executable file, folder or archive");
  return start_of_file(file, {});
}

// Learning platforms put the archive of each student into a folder.
std::optional<fs::path> only_archive_in(const fs::path& folder) {
  Paths files = files_below(folder);
  std::erase_if(files, [](const fs::path& file) { return is_document(file) || file.extension() == ".txt"; });
  return files.size() == 1 && is_archive(files.front()) ? std::optional{files.front()} : std::nullopt;
}

// No value: it needs a copy.
std::optional<Start> start_in_place(const fs::path& place, const Rubric& rubric) {
  const bool single = !fs::is_directory(place);
  if (!rubric.build.empty() || (single ? is_archive(place) : only_archive_in(place).has_value())) return std::nullopt;
  Start start = single ? start_of_single(place) : start_in(place, rubric);
  const auto needs_mending = [](const fs::path& file) { return ProgramFile{file}.needs_mending(); };
  const auto is_script = [](const fs::path& file) { return ProgramFile{file}.is_shell_script(); };
  // A shell script may start any other file.
  const bool wraps = !single && std::ranges::any_of(start.command.files, is_script);
  const auto cannot_start = [](const fs::path& file) {
    const ProgramFile one{file};
    return one.needs_mending() || (one.has_shebang() && one.command().size() > 1);
  };
  if (std::ranges::any_of(start.command.files, needs_mending)) return std::nullopt;
  if (wraps && std::ranges::any_of(files_in({start.home}), cannot_start)) return std::nullopt;
  return start;
}

Start start_in_copy(const fs::path& place, const Rubric& rubric, fs::path copy) {
  const bool folder = fs::is_directory(place);
  copy_submission(folder ? only_archive_in(place).value_or(place) : place, copy);
  if (const auto inner = only_archive_in(copy)) {
    copy /= "unpacked";
    copy_submission(*inner, copy);
  }
  if (!rubric.build.empty()) {
    mend_all(copy);
    run_build(rubric.build, home_in(copy, rubric).value_or(copy), rubric.build_timeout);
    return start_by_rubric(copy, rubric);
  }
  const bool single = !folder && !is_archive(place);
  const fs::path file = single ? copy / place.filename() : rubric.program.empty() ? choose_program(copy) : fs::path{};
  mend_all(copy);  // after the choice, which looks at permissions
  return file.empty() ? start_by_rubric(copy, rubric) : start_of_file(file, single ? fs::path{} : file.parent_path());
}

// The files that the program may open by a relative path: for a shell script all, else the data that its code names.
Paths files_to_bring(const Start& start) {
  constexpr std::size_t kMostFiles = 500, kMostCode = 16 << 20, kLargestFile = 16 << 20;
  Paths files = files_below(start.home);
  std::erase_if(files, [](const fs::path& file) { return is_document(file) || fs::file_size(file) > kLargestFile; });
  files.resize(std::min(files.size(), kMostFiles));
  const auto is_code = [](const fs::path& file) {
    return ProgramFile{file}.is_program() || is_among(file.extension(), " .class .c .cc .cpp .h .hpp .go .rs .o ");
  };
  if (std::ranges::any_of(start.command.files,
                          [](const fs::path& file) { return ProgramFile{file}.is_shell_script(); }))
    return files.size() > 1 ? files : Paths{};
  std::string code;
  for (const fs::path& file : files)
    if (code.size() < kMostCode && is_code(file)) code += begin_of_file(file) + '\n';
  std::erase_if(files, [&](const fs::path& file) { return is_code(file) || !mentions(code, file.filename()); });
  return files;
}

// Each node has a folder of its own, which a fault may empty. So the files are copied at each start, where they lack.
std::string command_of(Start start) {
  std::string files;
  for (const fs::path& file : start.home.empty() ? Paths{} : files_to_bring(start))
    files += ' ' + shell_word(file.lexically_relative(start.home));
  std::vector<std::string>& words = start.command.words;
  if (!files.empty())
    words.insert(words.begin(), {"sh", "-c", R"((cd "$0" && cp -n --parents --)" + files + R"( "$OLDPWD"); exec "$@")",
                                 fs::absolute(start.home)});
  return command_line(words);
}

}  // namespace

void prepare(Submission& submission, const Rubric& rubric, const fs::path& copy) try {
  std::optional<Start> start = start_in_place(submission.place, rubric);
  if (!start) submission.copy = copy;
  submission.command = command_of(start ? *start : start_in_copy(submission.place, rubric, copy));
} catch (const NotStarted& why) {
  submission.problem = why.what();
} catch (const fs::filesystem_error& error) {
  submission.problem = sim::quoted(error.path1().filename().string()) + " cannot be used: " + error.code().message();
}

}  // namespace tools
