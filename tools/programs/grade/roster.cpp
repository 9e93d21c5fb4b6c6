#include "tools/programs/grade/roster.hpp"

#include <algorithm>

#include "sim/base/text/group_text.hpp"
#include "sim/kernel/tracee/confinement.hpp"
#include "sim/scenario/command_words.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/in_order.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/status_line.hpp"
#include "tools/programs/grade/canvas_uploads.hpp"
#include "tools/programs/grade/packed_class.hpp"
#include "tools/programs/grade/prepare.hpp"
#include "tools/programs/grade/program_file.hpp"
#include "tools/programs/grade/remove_tree.hpp"
#include "tools/programs/grade/trial.hpp"
#include "tools/programs/grade/unpack.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// Programs and servers write to simulated disks. Nothing but Landlock stops a build or a shared object.
void refuse_unconfined(const Rubric& rubric, const std::vector<Submission>& submissions) {
  const auto is_object = [](const Submission& one) { return one.name.ends_with(".so"); };
  const bool has_objects =
      std::ranges::any_of(submissions, is_object) ||
      (!rubric.program.empty() && sim::parse_command(rubric.program).value->front().ends_with(".so"));
  if (rubric.build.empty() && !has_objects) return;
  throw BadInput(rubric.file + ": " + (rubric.build.empty() ? "a shared object" : "a build") +
                 " could change your files and the other submissions, since this machine has no Landlock (Linux "
                 "5.19); grade on another machine, or accept the risk with --allow-unconfined");
}

// What solves the exercise by itself is somebody's work, whoever imports it.
bool is_readable_for_all(const Submission& one, const Rubric& rubric) {
  if (one.is_used) return one.trial.results.passed == 0;
  std::error_code ignored;
  const bool is_data = fs::is_regular_file(one.place, ignored) && !one.name.ends_with(".so") &&
                       !ProgramFile{one.place}.is_program() && !is_archive(one.place);
  return is_data && rubric.build.empty();
}

void leave_out_modules(Submissions& found) {
  const auto is_module = [](const Submission& one) { return one.is_used && !one.trial.started; };
  if (std::ranges::all_of(found.programs, is_module)) return;
  for (const Submission& one : found.programs)
    if (is_module(one)) found.left_out.push_back(one.name);
  std::ranges::sort(found.left_out);
  std::erase_if(found.programs, is_module);
}

}  // namespace

Roster::Roster(const Rubric& rubric, const GradingOptions& options)
    : rubric_{rubric},
      options_{options},
      copies_{"submissions", options.keep},
      scratch_{"grade"},
      hidden_{options.secrets} {
  hidden_.insert(hidden_.end(), {copies_.path(), scratch_.path()});
}

Roster::~Roster() {
  remove_tree(scratch_.path());
  if (options_.keep.empty()) remove_tree(copies_.path());
}

bool Roster::prepare(Submissions found) {
  found_ = std::move(found);
  if (found_.programs.size() != 1 || !prepare_as_class(Submission{found_.programs.front()}))
    prepare_all(found_, Trial::where_in_doubt);
  if (interrupted()) return false;
  leave_out_modules(found_);
  if (!program::has_landlock())
    notes_.emplace_back(
        "this machine has no Landlock (Linux 5.19), so the submissions can read each other, the rubric "
        "and the results");
  return true;
}

// False: it is the work of one author.
bool Roster::prepare_as_class(const Submission& only) {
  const fs::path unpacked = fs::absolute(copies_.path()) / ("__" + only.name);
  Submissions parts = parts_of(only, rubric_, unpacked);
  if (!parts.programs.empty()) {
    hidden_.push_back(only.place);
    open_ = {parts.programs.front().place.parent_path()};
    prepare_all(parts, Trial::of_all);
  }
  if (is_class(parts.programs)) {
    found_.programs = std::move(parts.programs);
    found_.left_out.insert(found_.left_out.end(), parts.left_out.begin(), parts.left_out.end());
    return true;
  }
  std::vector<std::string> with_programs;
  for (const Submission& part : parts.programs) {
    if (!part.candidates.empty() && !part.is_used) with_programs.push_back(part.name);
    if (!part.copy.empty()) remove_tree(part.copy);
  }
  if (with_programs.size() > 1)
    notes_.push_back(only.name + " is graded as one submission; if " + list_text(with_programs) +
                     " are of different authors, grade a directory that has them");
  remove_tree(unpacked);
  open_.clear();
  return false;
}

// What others use comes first, since its trial decides whether they may read it.
void Roster::prepare_all(Submissions& found, Trial trial) {
  if (!program::has_landlock() && !options_.allow_unconfined) refuse_unconfined(rubric_, found.programs);
  std::ranges::copy(gather_uploads(found, fs::absolute(copies_.path()) / "__uploads"), std::back_inserter(hidden_));
  std::vector<Submission*> used, others;
  for (Submission& one : found.programs) {
    one.scratch = fs::canonical(scratch_.path()) / std::to_string(scratch_folders_++);
    (one.is_used ? used : others).push_back(&one);
  }
  if (!used.empty()) {
    seclude(found.programs);
    prepare_each(used, Trial::of_all);
  }
  seclude(found.programs);
  prepare_each(others, trial);
}

void Roster::prepare_each(const std::vector<Submission*>& submissions, Trial trial) {
  StatusLine line{std::chrono::seconds(30)};
  std::size_t done = 0;
  Work<bool> work;
  work.job = [&](std::size_t index) {
    if (!interrupted()) prepare_one(*submissions[index], trial);
    return interrupted() ? std::nullopt : std::optional{true};
  };
  work.use = [&](bool) { return ++done, true; };
  work.meanwhile = [&] {
    if (line.due())
      line.show(std::to_string(done) + " of " + std::to_string(submissions.size()) + " submissions prepared");
  };
  in_order(submissions.size(), options_.threads, work);
}

// It is copied under confinement too, or a link in it would fetch the work of another.
void Roster::prepare_one(Submission& submission, Trial trial) const {
  const fs::path copy = fs::absolute(copies_.path()) / submission.name;
  for (const fs::path& folder : {copy, submission.scratch}) fs::create_directory(folder);
  seclusion_->call({submission.place}, {copy, submission.scratch}, [&] { tools::prepare(submission, rubric_, copy); });
  if (submission.copy.empty()) fs::remove(copy);
  if (trial == Trial::of_all || submission.candidates.size() > 1)
    try_candidates(submission, rubric_, *seclusion_, options_);
}

void Roster::seclude(const std::vector<Submission>& submissions) {
  Paths hidden = hidden_, open = open_;
  for (const Submission& one : submissions) (is_readable_for_all(one, rubric_) ? open : hidden).push_back(one.place);
  seclusion_.emplace(hidden, open);
}

}  // namespace tools
