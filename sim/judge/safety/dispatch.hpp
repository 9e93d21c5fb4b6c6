// Checks emergency dispatch: `no_double_dispatch`, `beds` and `workflow_order`. Each node is judged by its own records.
// When a node starts with a state or receives one, its earlier records do not count any more: a crash that is open in
// that state may be at any step.
//
// `workflow_order`: a crash is reported, gets an ambulance, then a hospital, and then advances one step at a time. Its
// ambulance and hospital stay the same until they are released. It is completed once. The event of each step depends on
// the event of the step before.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/apps/city/facts.hpp"
#include "core/trace/record.hpp"
#include "sim/judge/safety/checkers.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// REQUIRES: all that is given outlives it.
class DispatchChecker final : public Checker {
 public:
  DispatchChecker(const core::Config& group, Findings& findings);

  void on(const core::Record& record) override;

  // The crashes whose report was acknowledged up to `latest`, and those of them that no node has seen completed.
  struct Account {
    std::size_t acknowledged = 0;
    std::vector<std::string> open{};
  };
  [[nodiscard]] Account account(core::Instant latest) const;

 private:
  struct CrashView {
    core::DispatchStep step{};
    std::string ambulance{}, hospital{};
    core::EventId cause{};
  };
  struct View {
    bool whole = true;  // it has written records of its whole state
    std::map<std::string, CrashView> crashes{};
    std::set<std::string> completed{};
    std::map<std::string, std::string> busy{};  // the crash that each busy ambulance serves
    core::EventId event{};                      // the last delivered event
    std::vector<core::EventId> causes{};        // the events on which it depends
  };

  void on_deliver(const core::Record& record);
  void on_step(const core::Record& record);
  // For the expectation that all acknowledged crashes are completed.
  void on_submit(const core::Record& record);
  void on_ack(const core::Record& record);
  void check_ambulance(View& view, const core::Record& record, const core::DispatchFact& fact);
  void check_beds(const core::Record& record, const core::DispatchFact& fact);
  void check_order(View& view, const core::Record& record, const core::DispatchFact& fact);
  void apply(View& view, const core::DispatchFact& fact) const;
  // `line`: of the call, as in Findings::violated().
  void out_of_order(const core::Record& record, const core::DispatchFact& fact, const std::string& why,
                    int line = __builtin_LINE());

  Findings* findings_;
  Names names_;
  std::vector<View> views_;                            // by member
  std::map<core::EventId, std::string> reports_;       // by submitted event: the crash that it reports
  std::map<std::string, core::Instant> acknowledged_;  // by crash: when its report was acknowledged
  std::set<std::string> completed_;                    // at any node
};

}  // namespace sim
