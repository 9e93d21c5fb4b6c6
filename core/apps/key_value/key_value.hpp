// A replicated key-value store.
//
// A client submits an event at any node. The group puts all events into one order, the log, and every node applies them
// in that order. So all nodes hold the same values, and the store is linearizable (Herlihy, Wing: "Linearizability: a
// correctness condition for concurrent objects", TOPLAS 1990): a read sees every write that was acknowledged before the
// read was submitted, at whichever nodes.
//
//   event type  payload             what it does
//   kv.put      KEY VALUE           sets the key
//   kv.get      KEY                 reads it: through the log, too, so never an old value
//   kv.cas      KEY EXPECTED VALUE  compare-and-set: sets the key if it has the expected value
//   kv.delete   KEY                 removes the key
//
// A key that was never set has the value "none". operation.hpp has a second form, for text that is no single word.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/app/application.hpp"
#include "core/apps/key_value/key_value_plan.hpp"
#include "core/apps/key_value/operation.hpp"
#include "core/apps/key_value/paged_map.hpp"
#include "core/event/submission.hpp"

namespace core {

class KeyValueStore final : public Application {
 public:
  [[nodiscard]] std::unique_ptr<Application> clone() const override { return std::make_unique<KeyValueStore>(*this); }
  [[nodiscard]] std::string_view name() const override { return "kv"; }

  void apply(const Event& event, AppOutput& out) override;
  [[nodiscard]] std::string save() const override { return share().substr(); }
  bool restore(std::string_view bytes) override { return adopt(std::string{bytes}); }
  [[nodiscard]] Rope share() const override;
  bool adopt(const Rope& bytes) override;
  void hash(Hasher& out) const override;

  using Value = PagedMap::Value;
  struct Outcome {
    bool ok = false;
    Value value{};  // that a get, or a cas that fails, has found
  };
  Outcome execute(const KeyValueOperation& operation);

  // What this node has applied so far. Another node may be ahead: to be sure, submit a kv.get.
  [[nodiscard]] std::string value_of(const std::string& key) const;
  [[nodiscard]] const PagedMap& values() const { return values_; }

 private:
  PagedMap values_;  // sorted: every node saves and hashes the same bytes
};

}  // namespace core
