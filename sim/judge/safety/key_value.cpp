#include "sim/judge/safety/key_value.hpp"

#include <algorithm>
#include <sstream>

namespace sim {

using core::Record;

void KeyValueChecker::on_submit(const Record& record) {
  if (record.event != nullptr && record.event->type.starts_with("kv."))
    comes_after_.try_emplace(record.id, acknowledged_);
}

void KeyValueChecker::on_ack(const Record& record) {
  acknowledged_ = std::max(acknowledged_, record.seq);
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

void KeyValueChecker::on(const Record& record) {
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

}  // namespace sim
