#include "tools/programs/grade/prepare.hpp"

#include <algorithm>
#include <tuple>

#include "core/base/text_input.hpp"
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
  Rank rank{};
};
using Starts = std::vector<Start>;

// An archive in a copy is unpacked beside itself, under a name that the search for programs skips.
constexpr std::string_view kUnpacked = "__";

void mend_all(const fs::path& folder) {
  for (const fs::path& file : files_below(folder))
    if (const ProgramFile one{file}; one.is_program()) one.mend();
}

Start start_of_file(const fs::path& file, const fs::path& home, Rank rank = {}) {
  return {home, {ProgramFile{file}.command(), {file}, file}, rank};
}

Starts starts_in(const fs::path& folder, const Rubric& rubric) {
  Starts starts;
  if (rubric.program.empty()) {
    for (const auto& [file, rank] : possible_programs(folder))
      starts.push_back(start_of_file(file, file.parent_path(), rank));
  } else if (const std::optional<fs::path> home = home_in(folder, rubric)) {
    if (const auto command = command_in(*home, rubric.program)) starts.push_back({*home, *command});
  }
  return starts;
}

Start start_of_single(const fs::path& file) {
  if (const ProgramFile one{file}; !one.is_program() && (!one.is_executable() || is_document(file)))
    throw NotStarted("it is no script, executable file, folder or archive");
  return start_of_file(file, {});
}

// Learning platforms put the archive of each student into a folder, with whatever else was uploaded. None if the folder
// itself has what the rubric starts, or a file named main.
Paths archives_to_open(const fs::path& folder, const Rubric& rubric) {
  Paths archives = files_below(folder);
  std::erase_if(archives, [](const fs::path& file) { return !is_archive(file); });
  if (archives.empty()) return {};
  if (!rubric.program.empty()) return home_in(folder, rubric) ? Paths{} : archives;
  const std::vector<PossibleProgram> programs = possible_programs(folder);
  return !programs.empty() && is_main(programs.front().file) ? Paths{} : archives;
}

bool must_be_mended(const Start& start) {
  const auto needs_mending = [](const fs::path& file) { return ProgramFile{file}.needs_mending(); };
  const auto is_script = [](const fs::path& file) { return ProgramFile{file}.is_shell_script(); };
  // A shell script may start any other file.
  const bool wraps = !start.home.empty() && std::ranges::any_of(start.command.files, is_script);
  const auto cannot_start = [](const fs::path& file) {
    const ProgramFile one{file};
    return one.needs_mending() || (one.has_shebang() && one.command().size() > 1);
  };
  return std::ranges::any_of(start.command.files, needs_mending) ||
         (wraps && std::ranges::any_of(files_in({start.home}), cannot_start));
}

// No value: it needs a copy.
std::optional<Starts> starts_in_place(const fs::path& place, const Rubric& rubric) {
  const bool single = !fs::is_directory(place);
  if (!rubric.build.empty() || (single ? is_archive(place) : !archives_to_open(place, rubric).empty()))
    return std::nullopt;
  Starts starts = single ? Starts{start_of_single(place)} : starts_in(place, rubric);
  if (std::ranges::any_of(starts, must_be_mended)) return std::nullopt;
  return starts;
}

struct Unpacked {
  Paths folders;        // the copy, and then one for each archive in it
  std::string problem;  // of an archive that cannot be opened; "": there is none
};

Unpacked open_archives(const fs::path& copy, const Rubric& rubric) {
  constexpr int kMostArchives = 5;
  Unpacked unpacked{{copy}, ""};
  int opened = 0;
  for (std::size_t i = 0; i < unpacked.folders.size(); ++i)
    for (const fs::path& archive : archives_to_open(unpacked.folders[i], rubric)) try {
        if (++opened > kMostArchives) throw NotStarted("there are more than 5 archives; hand in only the program");
        const fs::path folder = archive.parent_path() / std::string{kUnpacked}.append(archive.filename());
        copy_submission(archive, folder);
        unpacked.folders.push_back(folder);
      } catch (const NotStarted& why) {
        unpacked.problem = archive.filename().string() + ": " + why.what();
      }
  return unpacked;
}

// If several have what the rubric names, there is no telling which is meant.
fs::path folder_for_rubric(const Unpacked& unpacked, const Rubric& rubric) {
  Paths with_home = unpacked.folders;
  std::erase_if(with_home, [&](const fs::path& folder) { return !home_in(folder, rubric); });
  const auto name = [&](std::size_t i) { return with_home[i].filename().string().substr(kUnpacked.size()); };
  if (with_home.size() > 1)
    throw NotStarted("both " + name(0) + " and " + name(1) + " have the program; hand in only one");
  if (with_home.empty() && !unpacked.problem.empty()) throw NotStarted(unpacked.problem);
  return with_home.empty() ? unpacked.folders.back() : with_home.front();
}

Starts starts_in_copy(const Submission& submission, const Rubric& rubric) {
  const fs::path &place = submission.place, &copy = submission.copy;
  copy_submission(place, copy);
  const Unpacked unpacked = open_archives(copy, rubric);
  for (const fs::path& folder : unpacked.folders) mend_all(folder);
  if (rubric.build.empty() && !fs::is_directory(place) && !is_archive(place))
    return {start_of_file(copy / place.filename(), {})};
  if (!rubric.program.empty()) {
    const fs::path folder = folder_for_rubric(unpacked, rubric);
    if (!rubric.build.empty()) run_build(rubric, home_in(folder, rubric).value_or(folder), submission.scratch);
    return starts_in(folder, rubric);
  }
  Starts starts;
  for (const fs::path& folder : unpacked.folders)
    for (Start& start : starts_in(folder, rubric)) {
      start.rank.is_packed = folder != copy;
      starts.push_back(std::move(start));
    }
  if (starts.empty() && !unpacked.problem.empty()) throw NotStarted(unpacked.problem);
  std::ranges::sort(starts, {}, [](const Start& one) { return std::tie(one.rank, one.command.started); });
  return starts;
}

std::string why_no_start(const fs::path& folder, const Rubric& rubric) {
  if (!rubric.program.empty()) return "the folder lacks the file that the rubric starts: " + rubric.program;
  if (entries_of(folder).empty()) return "the folder is empty";
  const Paths files = files_below(folder);
  const std::string example = files.empty() ? "" : ", only files such as " + files.front().filename().string();
  return "it has no script and no executable file" + example + "; sources need `build` and `program` in the rubric";
}

// "lab.zip/src/main.py"
std::string name_for_author(const Start& start, const fs::path& root) {
  if (start.home.empty()) return start.command.started.filename();
  fs::path name;
  for (const fs::path& part : start.command.started.lexically_normal().lexically_relative(root.lexically_normal())) {
    const bool is_unpacked = is_hidden(part) && part.native().starts_with(kUnpacked);
    name /= part.native().substr(is_unpacked ? kUnpacked.size() : 0);
  }
  return name;
}

// The files that the program may open by a relative path: for a shell script all, else the data that its code names.
Paths files_to_bring(const Start& start) {
  constexpr std::size_t kMostFiles = 500, kMostCode = 16 << 20, kLargestFile = 16 << 20;
  Paths files = files_below(start.home);
  std::erase_if(files, [](const fs::path& file) { return is_document(file) || fs::file_size(file) > kLargestFile; });
  files.resize(std::min(files.size(), kMostFiles));
  std::erase_if(files, is_withheld);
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
  std::optional<Starts> starts = starts_in_place(submission.place, rubric);
  if (!starts) {
    submission.copy = copy;
    starts = starts_in_copy(submission, rubric);
  }
  const fs::path& root = submission.copy.empty() ? submission.place : copy;
  if (starts->empty()) throw NotStarted(why_no_start(root, rubric));
  const auto is_wide = [](const Start& start) { return ProgramFile{start.command.started}.is_wide_script(); };
  if (std::ranges::all_of(*starts, is_wide))
    throw NotStarted(name_for_author(starts->front(), root) + ": " + core::kNotUtf8);
  std::vector<Candidate> candidates;
  for (const Start& start : *starts)
    candidates.push_back({name_for_author(start, root), command_of(start), start.rank});
  submission.program = candidates.front();
  submission.candidates = std::move(candidates);
} catch (const NotStarted& why) {
  submission.problem = why.what();
} catch (const fs::filesystem_error& error) {
  submission.problem = sim::quoted(error.path1().filename().string()) + " cannot be used: " + error.code().message();
}

}  // namespace tools
