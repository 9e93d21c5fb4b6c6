// Who is graded: makes each submission ready to run, and finds out which of them are modules of the course, and whether
// a single one is a whole class.
#pragma once

#include <optional>

#include "tools/base/run_folder.hpp"
#include "tools/programs/grade/grading_options.hpp"
#include "tools/programs/grade/seclusion.hpp"
#include "tools/programs/grade/submissions.hpp"

namespace tools {

class Roster {
 public:
  // REQUIRES: both outlive it. Throws BadInput.
  Roster(const Rubric& rubric, const GradingOptions& options);
  ~Roster();
  Roster(const Roster&) = delete;
  Roster& operator=(const Roster&) = delete;

  // False: Ctrl-C came. Throws BadInput.
  bool prepare(Submissions found);

  // These need prepare().
  [[nodiscard]] const std::vector<Submission>& programs() const { return found_.programs; }
  [[nodiscard]] const std::vector<std::string>& left_out() const { return found_.left_out; }
  [[nodiscard]] const std::vector<std::string>& notes() const { return notes_; }  // for the teacher
  [[nodiscard]] const Seclusion& seclusion() const { return *seclusion_; }

 private:
  enum class Trial : bool { where_in_doubt, of_all };

  bool prepare_as_class(const Submission& only);
  void prepare_all(Submissions& found, Trial trial);
  void prepare_each(const std::vector<Submission*>& submissions, Trial trial);
  void prepare_one(Submission& submission, Trial trial) const;
  void seclude(const std::vector<Submission>& submissions);

  const Rubric& rubric_;
  const GradingOptions& options_;
  RunFolder copies_, scratch_;
  std::size_t scratch_folders_ = 0;
  Paths hidden_, open_;  // whichever the submissions are
  std::optional<Seclusion> seclusion_;
  Submissions found_;
  std::vector<std::string> notes_;
};

}  // namespace tools
