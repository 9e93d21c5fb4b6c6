// Translates the count of an original hospital. Such a hospital takes a bed off its count each time that it is told of
// a patient; the group does so when the patient arrives. So a bed that the hospital has taken off is added again while
// its patient is on the way, and the hospital is not told of that patient a second time.
#pragma once

#include <deque>
#include <optional>
#include <set>
#include <string>

#include "core/apps/city/dispatch.hpp"

namespace net {

class BedCount {
 public:
  BedCount() = default;
  // The hospital has registered. Whether another server has told it of the patients on their way, its next count shows.
  BedCount(const core::Dispatch& dispatch, const std::string& hospital);

  // Whether the hospital is to be told of this patient now; if so, it counts as told.
  bool tell(const std::string& crash);
  // It reports this count. Returns its beds without a patient.
  std::int64_t on_count(std::int64_t count, const core::Dispatch& dispatch);
  // The last count since it has registered.
  [[nodiscard]] std::optional<std::int64_t> last() const { return last_; }

 private:
  std::optional<std::int64_t> last_;
  std::int64_t at_first_ = 0;       // beds without a patient when it registered
  std::deque<std::string> unsure_;  // crashes that it may have been told of before
  std::deque<std::string> told_;    // and that no count has included yet, the oldest first
  std::set<std::string> counted_;
};

}  // namespace net
