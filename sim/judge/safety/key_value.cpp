// Checks the key-value store: `linearizable`. The results at every node must be those of one store that applies one
// operation after the other, in the order of the log. If an operation was submitted after another one was acknowledged,
// it must come later in the log. (Herlihy, Wing: "Linearizability", TOPLAS 1990.)
//
// Every result contains the present value of its key. So a store that differs is noticed at the next operation on that
// key.

#include <algorithm>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "sim/judge/safety/checkers.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {
namespace {

using core::Kind;
using core::Record;

class KeyValueChecker final : public Checker {
 public:
  KeyValueChecker(const GroupFacts& run, Findings& findings)
      : Checker{{Kind::submit, Kind::ack, Kind::deliver, Kind::application}},
        findings_{&findings},
        names_{run.scenario.group},
        delivered_(run.scenario.group.size()) {}

  void on(const core::Record& record) override {
    if (record.kind == Kind::deliver) return on_deliver(record);
    if (record.kind == Kind::submit) return on_submit(record);
    if (record.kind == Kind::application) return on_result(record);
    acknowledged_ = std::max(acknowledged_, record.seq);
  }

 private:
  void on_submit(const core::Record& record);
  void on_deliver(const core::Record& record);
  void on_result(const core::Record& record);  // comes right after the delivery of its event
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

void KeyValueChecker::on_submit(const Record& record) {
  if (record.event != nullptr && record.event->type.starts_with("kv."))
    comes_after_.try_emplace(record.id, acknowledged_);
}

void KeyValueChecker::on_deliver(const Record& record) {
  delivered_[record.node] = record.seq;
  const auto submitted = comes_after_.find(record.id);
  if (submitted == comes_after_.end()) return;
  const core::Seq before = submitted->second;
  comes_after_.erase(submitted);
  if (record.seq > before) return;
  findings_->violated(Invariant::linearizable, record.at, [&] {
    return names_.of(record.id) + " has number " + std::to_string(record.seq) + ", though number " +
           std::to_string(before) + " was acknowledged before it was submitted";
  });
}

void KeyValueChecker::on_result(const Record& record) {
  if (record.more == nullptr || !record.more->text.starts_with("kv.")) return;
  findings_->exercised(Invariant::linearizable);
  const core::Seq seq = delivered_[record.node];
  if (seq > applied_) {
    applied_ = seq;
    results_[seq] = record.more->text + ": " + apply(record.more->text);
  }
  const std::string result = record.more->text + ": " + record.more->detail;
  const auto expected = results_.find(seq);
  if (expected != results_.end() && expected->second == result) return;
  findings_->violated(Invariant::linearizable, record.at, [&] {
    return names_.of(record.node) + " has the result \"" + result + "\" at number " + std::to_string(seq) +
           (expected == results_.end() ? ", where another node has no operation"
                                       : ", not \"" + expected->second + "\"");
  });
}

std::string KeyValueChecker::apply(const std::string& operation) {
  std::istringstream words(operation);
  std::string type, key, first, second;
  words >> type >> key >> first >> second;
  std::string& value = model_.try_emplace(key, "none").first->second;
  const bool failed = type == "kv.cas" && value != first;
  if (type == "kv.put") value = first;
  if (type == "kv.delete") value = "none";
  if (type == "kv.cas" && !failed) value = second;
  return key + " = " + value + (failed ? ", not " + first : "");
}

}  // namespace

std::unique_ptr<Checker> check_key_value(const GroupFacts& run, Findings& findings) {
  return std::make_unique<KeyValueChecker>(run, findings);
}

}  // namespace sim
