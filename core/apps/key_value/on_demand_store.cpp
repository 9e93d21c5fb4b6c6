#include "core/apps/key_value/on_demand_store.hpp"

namespace core {

void OnDemandStore::apply(const Event& event, AppOutput& out) {
  if (event.type == kStoreOpened && !store_) store_.emplace();
  if (!key_value_kind(event.type)) return;
  if (!store_) return out.reply(event, "closed");
  const auto operation = key_value_operation(event.type, event.payload);
  if (!operation) return out.reply(event, "invalid");
  const auto [ok, value] = store_->execute(*operation);
  if (value == nullptr) return out.reply(event, ok ? "ok" : "missing");
  out.reply(event, ok ? "ok " : "differs ", value);
}

Rope OnDemandStore::share() const {
  if (!store_) return {};
  Rope bytes{std::string{kStateHead}};
  bytes.append(store_->share());
  return bytes;
}

bool OnDemandStore::adopt(const Rope& bytes) {
  const std::string head = bytes.substr(0, kStateHead.size());
  std::optional<KeyValueStore> restored;
  if (!bytes.empty() && !(head == kStateHead && restored.emplace().adopt(bytes.slice(head.size())))) return false;
  store_ = std::move(restored);
  return true;
}

}  // namespace core
