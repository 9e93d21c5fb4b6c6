// Checks `honesty`: only messages of a liar are refused as lies. Where nobody lies, such a refusal means that two
// correct nodes contradict each other, or that a rule in core/node/lies.cpp is too strict.

#include <algorithm>

#include "sim/judge/safety/checkers.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {
namespace {

class HonestyChecker final : public Checker {
 public:
  HonestyChecker(const GroupFacts& run, Findings& findings)
      : Checker{{core::Kind::lie}}, run_{run}, findings_{findings} {}

  // A record may wait for the disk until the fault is over, so a liar of any time counts.
  void on(const core::Record& record) override {
    findings_.exercised(Invariant::honesty);
    const auto made_it_lie = [&](const FaultSpan& fault) {
      return fault.type->has(effect::kLie) && std::ranges::count(fault.nodes, record.peer) > 0;
    };
    if (std::ranges::any_of(run_.faults.all(), made_it_lie) || record.more == nullptr) return;
    findings_.violated(Invariant::honesty, record.at, [&] {
      const Names names{run_.scenario.group};
      return names.of(record.node) + " refused a message of " + names.of(record.peer) +
             ", which is no liar: " + record.more->text;
    });
  }

 private:
  const GroupFacts& run_;
  Findings& findings_;
};

}  // namespace

std::unique_ptr<Checker> check_honesty(const GroupFacts& run, Findings& findings) {
  return std::make_unique<HonestyChecker>(run, findings);
}

}  // namespace sim
