#include "core/apps/key_value/on_demand_store.hpp"

namespace core {
namespace {

std::string state_head(std::uint64_t version) {
  return std::string{OnDemandStore::kStateHead} + std::to_string(version) + '\n';
}

}  // namespace

Submission OnDemandStore::opening() {
  return {{}, std::string{kStoreOpened}, std::to_string(kNewest)};
}

void OnDemandStore::apply(const Event& event, AppOutput& out) {
  if (event.type == kStoreOpened) version_ = std::max(version_, event.payload == opening().payload ? kNewest : 1);
  const auto kind = key_value_kind(event.type);
  if (!kind) return;
  if (version_ < (kind == KeyValueOperation::Kind::erase ? kWithDelete : 1)) return out.reply(event, "closed");
  const auto operation = key_value_operation(event.type, event.payload);
  if (!operation) return out.reply(event, "invalid");
  const std::size_t before = values().bytes();
  const auto [ok, value] = store_.execute(*operation);
  out.freed += before - std::min(before, values().bytes());
  if (value == nullptr) return out.reply(event, ok ? "ok" : "missing");
  out.reply(event, ok ? "ok " : "differs ", value);
}

Rope OnDemandStore::share() const {
  if (!is_open()) return {};
  Rope bytes{state_head(version_)};
  bytes.append(store_.share());
  return bytes;
}

bool OnDemandStore::adopt(const Rope& bytes) {
  const std::string head = bytes.substr(0, state_head(kNewest).size());
  std::uint64_t version = kNewest;
  while (version > 0 && head != state_head(version)) --version;
  KeyValueStore restored;
  if (!bytes.empty() && (version == 0 || !restored.adopt(bytes.slice(head.size())))) return false;
  store_ = std::move(restored);
  version_ = version;
  return true;
}

}  // namespace core
