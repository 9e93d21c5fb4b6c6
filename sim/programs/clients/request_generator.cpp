#include "sim/programs/clients/request_generator.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "sim/programs/clients/lock_requests.hpp"
#include "sim/programs/clients/log_requests.hpp"
#include "sim/programs/clients/moving_keys.hpp"
#include "sim/programs/clients/scattered_values.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {
namespace {

class EchoRequests final : public RequestGenerator {
  Json next(std::uint32_t /*client*/, core::Rng& rng) override {
    return {{"type", "echo"}, {"echo", "Please echo " + std::to_string(rng.below(128))}};
  }
};

class IdRequests final : public RequestGenerator {
  Json next(std::uint32_t /*client*/, core::Rng& /*rng*/) override { return {{"type", "generate"}}; }
};

// Half of the requests add a new element to a set, the others read it.
class SetRequests final : public RequestGenerator {
 public:
  SetRequests(std::string type, std::string field, ScatteredValues values)
      : type_{std::move(type)}, field_{std::move(field)}, values_{values} {}

 private:
  Json next(std::uint32_t /*client*/, core::Rng& rng) override {
    if (rng.below(2) == 0) return {{"type", "read"}};
    return {{"type", type_}, {field_, values_.next()}};
  }

  std::string type_, field_;
  ScatteredValues values_;
};

class CounterRequests final : public RequestGenerator {
 public:
  CounterRequests(std::int64_t lowest, std::int64_t highest) : lowest_{lowest}, highest_{highest} {}

 private:
  Json next(std::uint32_t /*client*/, core::Rng& rng) override {
    if (rng.below(2) == 0) return {{"type", "read"}};
    const auto range = static_cast<std::uint64_t>(highest_ - lowest_ + 1);
    return {{"type", "add"}, {"delta", lowest_ + static_cast<std::int64_t>(rng.below(range))}};
  }

  std::int64_t lowest_, highest_;
};

// Two clients a node share a key and move on to the next after about 120 operations, which keeps the search for a
// linear order short. There are so few values that compare-and-set often finds the expected one.
class RegisterRequests final : public RequestGenerator {
 public:
  explicit RegisterRequests(const TestPlan& plan)
      : concurrency_{plan.concurrency},
        group_size_{2 * static_cast<std::uint32_t>(plan.node_names.size())},
        groups_((concurrency_ + group_size_ - 1) / group_size_),
        lacks_cas_{plan.lacks_cas} {}

 private:
  struct Group {
    std::uint64_t key = 0;
    std::uint64_t requests_left = 0;
  };

  Json next(std::uint32_t client, core::Rng& rng) override {
    Group& group = groups_[(client - 1) % concurrency_ / group_size_];
    if (group.requests_left == 0) group = {next_key_++, 115 + rng.below(14)};
    --group.requests_left;
    const auto value = [&] { return rng.below(5); };
    if (rng.below(2) == 0) return {{"type", "read"}, {"key", group.key}};
    if (rng.below(3) == 0 || lacks_cas_) return {{"type", "write"}, {"key", group.key}, {"value", value()}};
    const std::uint64_t from = value();
    return {{"type", "cas"}, {"key", group.key}, {"from", from}, {"to", value()}};
  }

  Json harmless(std::uint32_t /*client*/, core::Rng& /*rng*/) override {
    return {{"type", "write"}, {"key", 0}, {"value", 0}};
  }

  std::uint32_t concurrency_, group_size_;
  std::vector<Group> groups_;
  bool lacks_cas_;
  std::uint64_t next_key_ = 0;
};

class TxnRequests final : public RequestGenerator {
 public:
  TxnRequests(const TestPlan& plan, std::string write, ScatteredValues values)
      : write_{std::move(write)},
        max_length_{plan.max_txn_length},
        keys_{plan.key_count, plan.max_writes_per_key},
        values_{values} {}

 private:
  Json next(std::uint32_t /*client*/, core::Rng& rng) override {
    Json txn = Json::array();
    for (std::uint64_t left = 1 + rng.below(max_length_); left > 0; --left) {
      if (rng.below(2) == 0) {
        txn.push_back(Json::array({"r", keys_.read(rng), nullptr}));
      } else {
        txn.push_back(Json::array({write_, keys_.write(rng), values_.next()}));
      }
    }
    return {{"type", "txn"}, {"txn", std::move(txn)}};
  }

  Json harmless(std::uint32_t /*client*/, core::Rng& /*rng*/) override {
    Json txn = Json::array();
    txn.push_back(Json::array({"r", 0, nullptr}));
    return {{"type", "txn"}, {"txn", std::move(txn)}};
  }

  std::string write_;
  std::uint32_t max_length_;
  MovingKeys keys_;
  ScatteredValues values_;
};

// The amounts are so high that an account often cannot pay.
class BankRequests final : public RequestGenerator {
  Json next(std::uint32_t /*client*/, core::Rng& rng) override {
    if (rng.below(2) == 0) return {{"type", "read"}};
    const std::uint64_t from = rng.below(sim::kBankAccounts);
    const std::uint64_t to = (from + 1 + rng.below(sim::kBankAccounts - 1)) % sim::kBankAccounts;
    return {{"type", "transfer"}, {"from", from}, {"to", to}, {"amount", 1 + rng.below(sim::kFirstBalance)}};
  }
};

// Events with the names of their requests. Most depend on one or two that were acknowledged lately, by any node.
class EventRequests final : public RequestGenerator {
  Json next(std::uint32_t client, core::Rng& rng) override {
    Json causes = Json::array();
    const std::size_t count = std::min<std::size_t>(rng.below(3), acknowledged_.size());
    for (std::size_t i = 0, first = rng.below(kRemembered); i < count; ++i)
      causes.push_back(acknowledged_[(first + i) % acknowledged_.size()]);
    return submit(next_name(client), std::move(causes));
  }

  Json next_read(std::uint32_t /*client*/, core::Rng& /*rng*/) override { return nullptr; }

  // In a plan, events have any names, and each may depend on those that come before it.
  Json planned(std::uint32_t client, Json body) override {
    Json causes = Json::array();
    for (const Json& cause : body["depends_on"])
      if (const auto known = names_.find(cause.get<std::string>()); known != names_.end())
        causes.push_back(known->second);
    std::string name = next_name(client);
    names_[body["event"].get<std::string>()] = name;
    return submit(name, std::move(causes));
  }

  Json on_result(const Operation& operation) override {
    if (operation.result != Operation::Result::ok) return nullptr;
    acknowledged_.push_back(operation.name());
    if (acknowledged_.size() > kRemembered) acknowledged_.pop_front();
    return nullptr;
  }

  std::string next_name(std::uint32_t client) {
    return "c" + std::to_string(client) + ":" + std::to_string(++submitted_[client]);
  }
  static Json submit(const std::string& name, Json causes) {
    return {{"type", "submit"}, {"event", name}, {"depends_on", std::move(causes)}};
  }

  static constexpr std::size_t kRemembered = 8;
  std::deque<std::string> acknowledged_;  // the newest ones
  std::map<std::uint32_t, std::uint64_t> submitted_;  // by client
  std::map<std::string, std::string> names_;          // of planned events, by their names in the plan
};

}  // namespace

std::unique_ptr<RequestGenerator> make_generator(const TestPlan& plan, std::uint64_t seed) {
  const ScatteredValues values{seed};
  const sim::TestWorkload& workload = sim::workload_named(plan.workload);
  const sim::RequestForm& first = workload.requests.at(0);
  switch (workload.model) {
    case sim::DataModel::echo:
      return std::make_unique<EchoRequests>();
    case sim::DataModel::ids:
      return std::make_unique<IdRequests>();
    case sim::DataModel::broadcast:
    case sim::DataModel::set:
      return std::make_unique<SetRequests>(std::string{first.type}, first.fields.front().name, values);
    case sim::DataModel::counter:
      return std::make_unique<CounterRequests>(first.fields.front().type == sim::FieldType::amount ? 0 : -5, 4);
    case sim::DataModel::registers:
      return std::make_unique<RegisterRequests>(plan);
    case sim::DataModel::logs:
      return std::make_unique<LogRequests>(plan, values);
    case sim::DataModel::txn_lists:
      return std::make_unique<TxnRequests>(plan, "append", values);
    case sim::DataModel::txn_registers:
      return std::make_unique<TxnRequests>(plan, "w", values);
    case sim::DataModel::events:
      return std::make_unique<EventRequests>();
    case sim::DataModel::locks:
      return std::make_unique<LockRequests>(plan);
    case sim::DataModel::accounts:
      return std::make_unique<BankRequests>();
    case sim::DataModel::none:
      break;
  }
  return nullptr;
}

}  // namespace tools
