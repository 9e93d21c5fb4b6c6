// Checks the key-value store: `linearizable`. The results at every node must be those of one store that applies one
// operation after the other, in the order of the log. If an operation was submitted after another one was acknowledged,
// it must come later in the log. (Herlihy, Wing: "Linearizability", TOPLAS 1990.)
//
// Every result contains the present value of its key. So a store that differs is noticed at the next operation on that
// key.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/verdict/findings.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// REQUIRES: all that is given outlives it.
class KeyValueChecker {
 public:
  KeyValueChecker(const core::Config& group, Findings& findings)
      : findings_{&findings}, names_{group}, delivered_(group.size()) {}

  void on_submit(const core::Record& record);
  void on_ack(const core::Record& record);
  void on_deliver(const core::Record& record);
  void on(const core::Record& record);  // Kind::application: comes right after the delivery of its event

 private:
  // Applies the operation, such as "kv.cas x 1 2", to the model. Returns the result: "x = 2".
  std::string apply(const std::string& operation);

  Findings* findings_;
  Names names_;
  std::map<std::string, std::string> model_;  // values by key, after the operation at `applied_`
  core::Seq applied_ = 0;
  std::map<core::Seq, std::string> results_;        // of the model: "kv.get x: x = 2"
  std::vector<core::Seq> delivered_;                // by member: the last event delivered there
  core::Seq acknowledged_ = 0;                      // the highest
  std::map<core::EventId, core::Seq> comes_after_;  // operations in progress: `acknowledged_` when they were submitted
};

}  // namespace sim
