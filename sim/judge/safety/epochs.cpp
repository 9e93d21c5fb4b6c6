// Checks `epoch_leader` (an epoch has one leader) and `monotone` (epochs and commit numbers never go back).

#include <algorithm>
#include <map>
#include <vector>

#include "sim/judge/safety/checkers.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {
namespace {

using core::Kind;
using core::Record;

class EpochChecker final : public Checker {
 public:
  EpochChecker(const GroupFacts& run, Findings& findings)
      : Checker{{Kind::role, Kind::leader, Kind::order, Kind::commit, Kind::start, Kind::restart}},
        electorate_{&run.electorate},
        findings_{&findings},
        names_{run.scenario.group},
        nodes_(run.scenario.group.size()) {}

  void on(const core::Record& record) override;

 private:
  struct Node {
    core::Epoch promised = 0;  // highest epoch in its `role` records since it last lost its memory
    core::Epoch followed = 0;  // highest epoch in its `leader` records that name a leader, likewise
    core::Seq committed = 0;   // in this incarnation
  };

  // A node leads an epoch if it says so or if it orders entries in it.
  void check_leader(const core::Record& record);
  void check_epoch(const core::Record& record, core::Epoch& highest, const char* what);
  void check_commit(const core::Record& record);

  const Electorate* electorate_;
  Findings* findings_;
  Names names_;
  std::vector<Node> nodes_;
  std::map<core::Epoch, core::Member> leader_of_;
};

void EpochChecker::on(const Record& record) {
  Node& node = nodes_[record.node];
  switch (record.kind) {
    case Kind::role:
      check_epoch(record, node.promised, "is in epoch ");
      if (record.role == core::Role::leader) check_leader(record);
      break;
    case Kind::leader:
      if (record.peer != core::kNobody) check_epoch(record, node.followed, "follows a leader of epoch ");
      break;
    case Kind::order:
      check_leader(record);
      break;
    case Kind::commit:
      check_commit(record);
      break;
    case Kind::start:
    case Kind::restart:
      node.committed = 0;
      if (electorate_->forgets(record)) node = {};  // its epochs start again from 0
      break;
    default:
      break;
  }
}

void EpochChecker::check_leader(const Record& record) {
  findings_->exercised(Invariant::epoch_leader);
  const auto [known, fresh] = leader_of_.try_emplace(record.epoch, record.node);
  if (fresh || known->second == record.node) return;
  findings_->violated(Invariant::epoch_leader, record.at, [&] {
    return "epoch " + std::to_string(record.epoch) + " is led by " + names_.of(known->second) + " and by " +
           names_.of(record.node);
  });
}

void EpochChecker::check_epoch(const Record& record, core::Epoch& highest, const char* what) {
  findings_->exercised(Invariant::monotone);
  if (record.epoch < highest) {
    findings_->violated(Invariant::monotone, record.at, [&] {
      return names_.of(record.node) + " " + what + std::to_string(record.epoch) + ", after epoch " +
             std::to_string(highest);
    });
  }
  highest = std::max(highest, record.epoch);
}

void EpochChecker::check_commit(const Record& record) {
  findings_->exercised(Invariant::monotone);
  core::Seq& committed = nodes_[record.node].committed;
  if (record.seq < committed) {
    findings_->violated(Invariant::monotone, record.at, [&] {
      return names_.of(record.node) + " commits up to " + std::to_string(record.seq) + ", after " +
             std::to_string(committed);
    });
  }
  committed = std::max(committed, record.seq);
}

}  // namespace

std::unique_ptr<Checker> check_epochs(const GroupFacts& run, Findings& findings) {
  return std::make_unique<EpochChecker>(run, findings);
}

}  // namespace sim
