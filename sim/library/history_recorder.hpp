// Makes the history that a user's property and source see, from the records of a run.
#pragma once

#include <bellwether/simulate.hpp>

#include "core/group/config.hpp"
#include "core/trace/record.hpp"

namespace sim {

class HistoryRecorder final : public core::RecordSink {
 public:
  // REQUIRES: both outlive this.
  HistoryRecorder(const core::Config& group, bellwether::RunHistory& history) : group_{group}, history_{history} {}

  void on(const core::Record& record) override;

 private:
  const core::Config& group_;
  bellwether::RunHistory& history_;
};

// For people: a line for each of the first events.
std::string history_text(const bellwether::RunHistory& history);

}  // namespace sim
