#include "net/city/bed_count.hpp"

#include <algorithm>

namespace net {

BedCount::BedCount(const core::Dispatch& dispatch, const std::string& hospital) {
  if (const core::Unit* const unit = dispatch.unit(core::UnitKind::hospital, hospital)) at_first_ = unit->beds;
  for (const auto& [age, id] : dispatch.by_age()) {
    const core::CarCrash& crash = *dispatch.crash(id);
    const bool coming = crash.step >= core::DispatchStep::dispatched && crash.step < core::DispatchStep::at_hospital;
    if (coming && crash.hospital == hospital) unsure_.push_back(id);
  }
}

bool BedCount::tell(const std::string& crash) {
  constexpr std::size_t kMostTold = 1'000;  // a hospital may never lower its count
  if (counted_.contains(crash) || std::ranges::find(unsure_, crash) != unsure_.end()) return false;
  told_.push_back(crash);
  if (told_.size() > kMostTold) told_.pop_front();
  return true;
}

std::int64_t BedCount::on_count(std::int64_t count, const core::Dispatch& dispatch) {
  std::int64_t before = last_.value_or(at_first_);
  for (auto* const crashes : {&told_, &unsure_})
    for (; before > count && !crashes->empty(); --before, crashes->pop_front()) counted_.insert(crashes->front());
  unsure_.clear();
  last_ = count;
  std::erase_if(counted_, [&](const std::string& id) {
    const core::CarCrash* const crash = dispatch.crash(id);
    return crash == nullptr || crash->step == core::DispatchStep::at_hospital;
  });
  return std::min<std::int64_t>(count, INT32_MAX) + std::ssize(counted_);
}

}  // namespace net
