// Checks `honesty`: only messages of a liar are refused as lies. Where nobody lies, such a refusal means that two
// correct nodes contradict each other, or that a rule in core/node/lies.cpp is too strict.
#pragma once

#include "core/trace/record.hpp"
#include "sim/judge/verdict/bit_set.hpp"
#include "sim/judge/verdict/findings.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/faults.hpp"

namespace sim {

class HonestyChecker {
 public:
  // REQUIRES: both outlive it.
  HonestyChecker(const core::Config& group, Findings& findings) : names_{group}, findings_{&findings} {}

  void on_fault(const core::Record& record) {
    if (!type_of(record).has(effect::kLie)) return;
    for (const core::Member member : record.more->nodes) liars_.insert(member);
  }

  void on_lie(const core::Record& record) {
    findings_->exercised(Invariant::honesty);
    if (liars_.has(record.peer) || record.more == nullptr) return;
    findings_->violated(Invariant::honesty, record.at, [&] {
      return names_.of(record.node) + " refused a message of " + names_.of(record.peer) +
             ", which is no liar: " + record.more->text;
    });
  }

 private:
  Names names_;
  Findings* findings_;
  BitSet liars_;  // at any time so far: a record may wait for the disk until the fault is over
};

}  // namespace sim
