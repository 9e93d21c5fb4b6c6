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

std::string OnDemandStore::save() const {
  return store_ ? std::string{kStateHead} + store_->save() : "";
}

bool OnDemandStore::restore(std::string_view bytes) {
  std::optional<KeyValueStore> restored;
  if (!bytes.empty() && !(bytes.starts_with(kStateHead) && restored.emplace().restore(bytes.substr(kStateHead.size()))))
    return false;
  store_ = std::move(restored);
  return true;
}

}  // namespace core
