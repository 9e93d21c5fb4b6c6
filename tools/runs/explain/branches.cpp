#include "tools/runs/explain/branches.hpp"

#include <algorithm>
#include <map>
#include <sstream>

#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/message_items.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/runs/explain/causes.hpp"
#include "tools/runs/explain/evidence.hpp"
#include "tools/runs/explain/program_branches.hpp"
#include "tools/runs/explain/step_text.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Member;
using core::Record;
using core::Role;
using Records = std::set<RecordIndex>;

constexpr std::size_t kMostLosses = 6;  // restarts without memory, and damaged disks

// Records that several branches have move to a branch of their own.
std::vector<Branch> share_records(std::vector<Branch> branches) {
  std::map<RecordIndex, int> counts;
  for (const Branch& branch : branches)
    for (const RecordIndex index : branch.records) ++counts[index];
  Branch shared{"Common causes", kNoRecord, {}};
  for (const auto& [index, count] : counts)
    if (count > 1) shared.records.insert(index);
  for (Branch& branch : branches)
    std::erase_if(branch.records, [&](RecordIndex r) { return r != branch.evidence && shared.records.contains(r); });
  for (const Branch& branch : branches) shared.records.erase(branch.evidence);
  std::erase_if(branches, [](const Branch& branch) { return branch.records.empty(); });
  if (!shared.records.empty()) branches.insert(branches.begin(), shared);
  return branches;
}

class BranchFinder {
 public:
  BranchFinder(const CausalGraph& graph, RecordIndex violation, const sim::Scenario& scenario)
      : graph_{graph}, violation_{violation}, scenario_{scenario}, names_{scenario.group}, causes_{graph} {}

  [[nodiscard]] std::vector<Branch> branches() const {
    const std::vector<RecordIndex> evidence = evidence_for(graph_, violation_);
    if (evidence.empty()) return without_evidence();
    std::vector<Branch> branches;
    for (const RecordIndex index : evidence) branches.push_back(branch_to(index));
    if (branches.size() == 2) connect(branches);
    if (branches.size() == 2 && invariant() == "causal")
      branches[0] = missing_delivery(evidence.front(), graph_.at(evidence.back()).node, evidence.back());
    return branches;
  }

 private:
  [[nodiscard]] const std::string& invariant() const { return graph_.at(violation_).more->text; }

  [[nodiscard]] Branch branch_to(RecordIndex index) const {
    return {"Why " + StepText{graph_, scenario_}.of(index), index, causes_.of(index)};
  }

  [[nodiscard]] Branch missing_delivery(RecordIndex submit, Member node, RecordIndex until) const {
    const std::string title =
        "Why " + names_.of(node) + " had not delivered " + StepText{graph_, scenario_}.name(graph_.at(submit).id);
    return {title, kNoRecord, causes_.of_missing_delivery(submit, node, until)};
  }

  // No record contradicts another, as for `bully` and `liveness`: the way of the event that the violation names, and
  // who led since the last disturbance.
  [[nodiscard]] std::vector<Branch> without_evidence() const {
    std::vector<Branch> branches;
    const RecordIndex submit = submission_in_detail();
    if (submit != kNoRecord) {
      const core::EventId id = graph_.at(submit).id;
      const RecordIndex ack = graph_.first([&](const Record& r) { return r.kind == Kind::ack && r.id == id; });
      const bool acknowledged = invariant() == "durability" && ack != kNoRecord;
      const Member named = member_in_detail(), node = named == core::kNobody ? graph_.at(submit).node : named;
      branches.push_back(acknowledged ? branch_to(ack) : missing_delivery(submit, node, violation_));
    }
    branches.push_back(leaders_since_disturbance());
    return branches;
  }

  [[nodiscard]] bool disturbs(const Record& r) const {
    if (r.kind == Kind::fate) return sim::troubles_link(scenario_.messages.at(r.number), r.at);
    const bool of_node = r.kind == Kind::start || r.kind == Kind::restart || r.kind == Kind::crash ||
                         r.kind == Kind::pause || r.kind == Kind::resume || r.kind == Kind::leave;
    return of_node || r.kind == Kind::fault || r.kind == Kind::heal;
  }

  [[nodiscard]] RecordIndex last_disturbance() const {
    const core::Instant found_at = graph_.at(violation_).at;
    const RecordIndex found = graph_.last([&](const Record& r) { return r.at < found_at && disturbs(r); }, violation_);
    return found == kNoRecord ? 0 : found;
  }

  // Who leads at the last disturbance, and each change after it with the suspicions that led to it.
  [[nodiscard]] Branch leaders_since_disturbance() const {
    const RecordIndex disturbance = last_disturbance();
    Branch branch{"Leaders since the last disturbance", kNoRecord, {disturbance}};
    std::map<Member, RecordIndex> leaders;  // and when they began to lead
    for (RecordIndex index = 0; index < violation_; ++index) {
      const Record& r = graph_.at(index);
      if (r.kind != Kind::role && r.kind != Kind::crash) continue;
      const auto led = leaders.find(r.node);
      const bool leads = r.kind == Kind::role && r.role == Role::leader;
      const bool tries = leaders.empty() && (r.role == Role::electing || r.role == Role::claiming);
      const bool changes = leads == (led == leaders.end());
      if (index > disturbance && (changes || tries)) branch.records.insert(index);
      if (leads) leaders.try_emplace(r.node, index);
      if (!leads && led != leaders.end()) {
        if (index > disturbance) branch.records.merge(suspicions(r.node, led->second, index));
        leaders.erase(led);
      }
      if (index < disturbance) continue;
      for (const auto& [leader, since] : leaders) branch.records.insert(since);
    }
    for (const auto& [leader, since] : leaders) branch.records.insert(since);
    return branch;
  }

  // The suspicions by and of the node that began after `since` and were in force at `until`.
  [[nodiscard]] Records suspicions(Member node, RecordIndex since, RecordIndex until) const {
    std::map<core::Link, RecordIndex> suspected;
    for (RecordIndex index = since; index < until; ++index) {
      const Record& r = graph_.at(index);
      if (r.node != node && r.peer != node) continue;
      if (r.kind == Kind::suspect) suspected[{r.peer, r.node}] = index;
      if (r.kind == Kind::trust) suspected.erase({r.peer, r.node});
    }
    Records found;
    for (const auto& [link, index] : suspected) found.insert(index);
    return found;
  }

  // The submission of the first event that the detail of the violation names.
  [[nodiscard]] RecordIndex submission_in_detail() const {
    std::map<std::string, RecordIndex> submissions;
    for (RecordIndex index = 0; index < graph_.size(); ++index)
      if (graph_.at(index).kind == Kind::submit) submissions.try_emplace(names_.of(graph_.at(index).id), index);
    std::istringstream words{graph_.at(violation_).more->detail};
    for (std::string word; words >> word;) {
      if (word.ends_with(',')) word.pop_back();
      if (const auto found = submissions.find(word); found != submissions.end()) return found->second;
    }
    return kNoRecord;
  }

  // The node with which the detail of the violation begins.
  [[nodiscard]] Member member_in_detail() const {
    const std::string& detail = graph_.at(violation_).more->detail;
    const std::string word = detail.substr(0, detail.find(' '));
    for (std::size_t i = 0; i < scenario_.group.size(); ++i)
      if (scenario_.group.members[i].name == word) return static_cast<Member>(i);
    return core::kNobody;
  }

  // Adds why the second branch did not know about the first: a node promised an epoch twice, an ORDER was lost, or
  // state was lost.
  void connect(std::vector<Branch>& branches) const {
    const RecordIndex first = leader_in(branches[0]), second = leader_in(branches[1]);
    if (first != kNoRecord && second != kNoRecord && first != second) {
      add_double_promises(first, second, branches);
      const RecordIndex lost = lost_order(branches[0], std::max(first, second));
      if (lost != kNoRecord) branches[1].records.insert(lost);
    }
    const Branch losses = lost_state(*branches[0].records.begin());
    if (!losses.records.empty()) branches.insert(branches.begin() + 1, losses);
  }

  [[nodiscard]] RecordIndex leader_in(const Branch& branch) const {
    for (auto index = branch.records.rbegin(); index != branch.records.rend(); ++index) {
      const Record& r = graph_.at(*index);
      if (r.kind == Kind::role && r.role == Role::leader) return *index;
    }
    return kNoRecord;
  }

  void add_double_promises(RecordIndex first, RecordIndex second, std::vector<Branch>& branches) const {
    if (graph_.at(first).epoch != graph_.at(second).epoch) return;
    for (const RecordIndex one : causes_.promises(first))
      for (const RecordIndex two : causes_.promises(second))
        if (graph_.at(one).peer == graph_.at(two).peer) {
          branches[0].records.insert(one);
          branches[1].records.insert(two);
        }
  }

  // The first ORDER that is lost between the leader of this branch and the node that becomes the leader at `next`.
  [[nodiscard]] RecordIndex lost_order(const Branch& branch, RecordIndex next) const {
    const RecordIndex order = causes_.order_for(branch.evidence);
    if (order == kNoRecord || order > next) return kNoRecord;
    const Member from = graph_.at(order).node, to = graph_.at(next).node;
    const auto lost = [&](const Record& r) {
      return r.kind == Kind::drop && r.type == core::MessageType::order && r.peer == from && r.node == to;
    };
    const RecordIndex drop = graph_.first(lost, order);
    return drop < next ? drop : kNoRecord;
  }

  // A disk that is slow, full or hangs loses nothing that it has synced.
  [[nodiscard]] bool is_damage(const Record& r) const {
    if (r.kind != Kind::fault) return false;
    const sim::FaultType& type = sim::type_of(r, scenario_);
    return type.has(sim::effect::kDamage) || (type.has(sim::effect::kDisk) && type.has(sim::effect::kLoseWrites));
  }

  [[nodiscard]] Branch lost_state(RecordIndex from) const {
    std::vector<RecordIndex> losses;
    for (RecordIndex index = from; index < violation_; ++index) {
      const Record& r = graph_.at(index);
      const bool empty = r.forgot || scenario_.group.storage == core::Storage::memory;
      if (is_damage(r) || (r.kind == Kind::restart && empty)) losses.push_back(index);
    }
    const std::size_t kept = std::min(losses.size(), kMostLosses);
    return {
        "State that was lost in between", kNoRecord, {losses.end() - static_cast<std::ptrdiff_t>(kept), losses.end()}};
  }

  const CausalGraph& graph_;
  RecordIndex violation_;
  const sim::Scenario& scenario_;
  sim::Names names_;
  Causes causes_;
};

}  // namespace

std::vector<Branch> branches_to(const CausalGraph& graph, RecordIndex violation, const sim::Scenario& scenario) {
  if (!sim::node_traits(scenario).have_roles)
    return program_branches(graph, violation, happened_at(graph.at(violation)), scenario);
  return share_records(BranchFinder{graph, violation, scenario}.branches());
}

}  // namespace tools
