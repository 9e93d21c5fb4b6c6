// Grades as text for a terminal: a table, and what is wrong with each program.
#pragma once

#include <string>
#include <vector>

#include "tools/programs/grade/grading.hpp"

namespace tools {

class GradeTable {
 public:
  // REQUIRES: the rubric outlives it.
  GradeTable(const Rubric& rubric, const std::vector<Submission>& submissions, Style style);

  // The scenarios with their points, and the names of the columns.
  [[nodiscard]] std::string head() const;
  [[nodiscard]] std::string row(const Grade& grade) const;
  // Which file of each directory and archive has run; "" if there is none.
  [[nodiscard]] std::string files(const std::vector<Grade>& grades) const;

 private:
  const Rubric& rubric_;
  Style style_;
  std::size_t width_ = 0;  // of the names
};

// Why a program lost points: for each scenario the first run that failed. "" if it has all points.
std::string lost_points_text(const Rubric& rubric, const Grade& grade, const Style& style);

}  // namespace tools
