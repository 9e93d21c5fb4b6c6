#include "core/apps/key_value/key_value.hpp"

#include <utility>

#include "core/app/applications.hpp"
#include "core/apps/key_value/on_demand_store.hpp"

namespace core {

// This must be a pure function of the state and the event: no clock, no random number, nothing of this node alone.
// Otherwise the nodes come to hold different values.
KeyValueStore::Outcome KeyValueStore::execute(const KeyValueOperation& operation) {
  using enum KeyValueOperation::Kind;
  if (operation.kind == erase) return {values_.erase(operation.key)};
  const Value value = operation.kind == put ? nullptr : values_.find(operation.key);
  if (operation.kind == get) return {value != nullptr, value};
  const bool as_expected = value == nullptr ? operation.if_missing : *value == operation.expected;
  if (operation.kind == cas && !as_expected) return {false, value};
  values_.put(operation.key, operation.value);
  return {true, nullptr};
}

void KeyValueStore::apply(const Event& event, AppOutput& out) {
  const auto operation = key_value_operation(event.type, event.payload);
  if (!operation) return;  // clients can submit anything: what is not valid changes nothing, at any node
  const bool ok = execute(*operation).ok;
  // The result, for the trace: "kv.cas x 1 2" gives "x = 2"; or "x = 7, not 1", and x is still 7.
  std::string result = operation->key + " = " + value_of(operation->key);
  if (!ok && operation->expected) result += ", not " + *operation->expected;
  out.facts.push_back({Kind::application, Details{.text = event.type + " " + event.payload, .detail = result}});
}

// A snapshot replaces the beginning of the log. A node that restarts or has fallen far behind gets the state from these
// bytes, and then only the events that came after them.
Rope KeyValueStore::share() const {
  return values_.share();
}

bool KeyValueStore::adopt(const Rope& bytes) {
  auto values = PagedMap::adopt(bytes);
  if (values) values_ = std::move(*values);
  return values.has_value();
}

void KeyValueStore::hash(Hasher& out) const {
  out.text(save());
}

std::string KeyValueStore::value_of(const std::string& key) const {
  const auto found = values_.find(key);
  return found == nullptr ? std::string{kNoValue} : *found;
}

void KeyValuePlan::add_to(Applications& apps, const Config& /*config*/, Member /*self*/) const {
  if (on)
    apps.add(std::make_unique<KeyValueStore>());
  else if (on_demand)
    apps.add(std::make_unique<OnDemandStore>());
}

}  // namespace core
