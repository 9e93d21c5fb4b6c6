#include "sim/programs/clients/key_value_service.hpp"

#include <algorithm>
#include <optional>

#include "sim/judge/operations/values.hpp"
#include "sim/judge/operations/wire.hpp"

namespace tools {
namespace {

constexpr std::uint64_t kReadableStates = 32;  // of seq-kv

struct StoreEffect {
  Json answer;
  std::optional<Json> written;
};

std::string key_of(const Json& request) {
  return canonical(request.value("key", Json()));
}

StoreEffect compare_and_set(const Json* current, const Json& request, bool may_create) {
  const Json from = request.value("from", Json());
  if (current == nullptr && !(may_create && request.value("create_if_not_exists", Json()) == true))
    return {service_error(20, "key does not exist"), std::nullopt};
  if (current != nullptr && canonical(*current) != canonical(from))
    return {service_error(22, unmark_long_integers("current value " + current->dump() + " is not " + from.dump())),
            std::nullopt};
  return {Json{{"type", "cas_ok"}}, request.value("to", Json())};
}

// What a request does to the value of its key. `current`: null if there is none.
StoreEffect effect_of(const Json* current, const Json& request, bool may_create = true) {
  const Json type = request.value("type", Json());
  if (type == "write") return {Json{{"type", "write_ok"}}, request.value("value", Json())};
  if (type == "cas") return compare_and_set(current, request, may_create);
  if (type != "read") return {unsupported_request(request), std::nullopt};
  if (current == nullptr) return {service_error(20, "key does not exist"), std::nullopt};
  return {Json{{"type", "read_ok"}, {"value", *current}}, std::nullopt};
}

}  // namespace

Json LinearizableStore::handle(const std::string& /*client*/, const Json& request) {
  const std::string key = key_of(request);
  const auto found = values_.find(key);
  StoreEffect effect = effect_of(found == values_.end() ? nullptr : &found->second, request);
  if (effect.written) values_[key] = std::move(*effect.written);
  return std::move(effect.answer);
}

Json SequentialStore::handle(const std::string& client, const Json& request) {
  const std::string key = key_of(request);
  std::uint64_t& seen = seen_[client];
  const std::uint64_t oldest = std::max(seen, newest_ - std::min(newest_, kReadableStates - 1));
  const std::uint64_t state = oldest + rng_.below(newest_ - oldest + 1);
  const Json* current = read(key, state);
  StoreEffect effect = effect_of(current, request);
  if (!effect.written || (current != nullptr && canonical(*current) == canonical(*effect.written))) {
    seen = state;
    return std::move(effect.answer);
  }
  effect = effect_of(read(key, newest_), request);
  if (effect.written) write(key, *effect.written);
  seen = newest_;
  return std::move(effect.answer);
}

const Json* SequentialStore::read(const std::string& key, std::uint64_t state) const {
  const auto versions = versions_.find(key);
  if (versions == versions_.end()) return nullptr;
  const Json* value = nullptr;
  for (const Version& version : versions->second)
    if (version.state <= state) value = &version.value;
  return value;
}

void SequentialStore::write(const std::string& key, const Json& value) {
  std::vector<Version>& versions = versions_[key];
  versions.push_back({++newest_, value});
  // A version is out of reach when the next one is as old as the oldest state that can be read.
  while (versions.size() > 1 && versions[1].state + kReadableStates <= newest_ + 1) versions.erase(versions.begin());
}

Json LastWriteWinsStore::handle(const std::string& /*client*/, const Json& request) {
  const std::uint64_t from = rng_.below(replicas_.size());
  const std::uint64_t to = rng_.below(replicas_.size());
  if (from != to) merge(replicas_[from], replicas_[to]);

  Replica& replica = replicas_[rng_.below(replicas_.size())];
  const std::string key = key_of(request);
  const auto found = replica.entries.find(key);
  StoreEffect effect = effect_of(found == replica.entries.end() ? nullptr : &found->second.value, request, false);
  if (effect.written) replica.entries[key] = {replica.clock++, std::move(*effect.written)};
  return std::move(effect.answer);
}

void LastWriteWinsStore::merge(const Replica& from, Replica& to) {
  to.clock = std::max(to.clock, from.clock);
  for (const auto& [key, entry] : from.entries) {
    const auto [known, fresh] = to.entries.try_emplace(key, entry);
    if (!fresh && known->second.time <= entry.time) known->second = entry;
  }
}

}  // namespace tools
