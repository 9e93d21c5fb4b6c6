#include "sim/programs/clients/read_back.hpp"

#include <algorithm>

#include "sim/judge/operations/values.hpp"
#include "sim/judge/operations/wire.hpp"
#include "sim/programs/clients/answers.hpp"

namespace tools {

using enum sim::DataModel;

ReadBack::ReadBack(const TestPlan& plan)
    : model_{sim::workload_named(plan.workload).model},
      keys_in_request_{sim::workload_named(plan.workload).has_transactions() ? plan.max_txn_length : 1} {}

// A lock is read by an acquire that it must refuse.
bool ReadBack::on_result(const Operation& operation) {
  if (model_ == txn_lists || model_ == txn_registers) return on_transaction(operation);
  if (model_ != registers && model_ != locks) return false;
  const Json& key = operation.request["key"];
  const Json& type = operation.request["type"];
  const bool is_news = (type == "read" || type == "acquire") && on_read(key, operation);
  if (type == "read" || operation.result == Operation::Result::failed) return is_news;
  if (model_ == registers) {
    on_write(key, operation);
  } else if (type == "acquire" && operation.result == Operation::Result::ok) {
    written_[canonical(key)] = {key, operation.end, operation.request["owner"]};
  } else if (const auto held = written_.find(canonical(key));
             type == "release" && held != written_.end() && held->second.owner == operation.request["owner"]) {
    unread_.erase(held->first);
    written_.erase(held);
  }
  return is_news;
}

// A read after the transaction's own write shows nothing of a register, but then before() has replaced it.
bool ReadBack::on_transaction(const Operation& operation) {
  bool is_news = false;
  for (const Json& step : operation.request["txn"]) {
    if (step[0] == "r")
      is_news = on_read(step[1], operation) || is_news;
    else if (operation.result != Operation::Result::failed)
      on_write(step[1], operation);
  }
  return is_news;
}

void ReadBack::on_write(const Json& key, const Operation& operation) {
  written_.try_emplace(canonical(key), Written{key, operation.begin});
}

bool ReadBack::on_read(const Json& key, const Operation& operation) {
  if (!tells_state(operation)) return false;
  has_served_read_ = true;
  return any_unread() && operation.begin >= doubted_ && unread_.erase(canonical(key)) > 0;
}

void ReadBack::doubt(core::Instant now, core::Instant fault) {
  doubted_ = now;
  for (const auto& [text, written] : written_)
    if (model_ != locks || written.at <= fault) unread_.insert(text);
}

// An append hides nothing, and neither does a cas.
Json ReadBack::before(Json request) {
  if (!any_unread()) return request;
  std::vector<Json> keys;
  const auto add = [&](const Json& key) {
    if (unread_.contains(canonical(key))) keys.push_back(key);
  };
  const std::string type = type_in(request);
  if (type == "write" || type == "release") add(request["key"]);
  if (model_ == txn_registers)
    for (const Json& step : request["txn"])
      if (step[0] == "w") add(step[1]);
  return keys.empty() ? request : read_of(keys);
}

Json ReadBack::next() {
  std::vector<Json> keys;
  auto key = unread_.upper_bound(last_asked_);
  for (; keys.size() < std::min(keys_in_request_, unread_.size()); ++key) {
    if (key == unread_.end()) key = unread_.begin();
    keys.push_back(written_.at(*key).key);
    last_asked_ = *key;
  }
  return read_of(keys);
}

Json ReadBack::read_of(const std::vector<Json>& keys) {
  constexpr std::uint64_t kFirstOwner = 2'000'000;  // beyond those of other requests
  if (model_ == registers) return {{"type", "read"}, {"key", keys.front()}};
  if (model_ == locks) return {{"type", "acquire"}, {"key", keys.front()}, {"owner", kFirstOwner + ++last_owner_}};
  Json steps = Json::array();
  for (const Json& key : keys) steps.push_back(Json::array({"r", key, nullptr}));
  return {{"type", "txn"}, {"txn", std::move(steps)}};
}

std::string ReadBack::first_unread() const {
  if (!any_unread() || !has_served_read_) return "";
  return (model_ == locks ? "lock " : "key ") + *unread_.begin();
}

}  // namespace tools
