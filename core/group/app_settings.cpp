#include "core/group/app_settings.hpp"

namespace core {

AppSettings& AppSettings::operator=(const AppSettings& other) {
  if (this == &other) return *this;
  for (auto& [name, slot] : slots_) {
    const auto found = other.slots_.find(name);
    slot->assign(found == other.slots_.end() ? nullptr : found->second.get());
  }
  for (const auto& [name, slot] : other.slots_)
    if (!slots_.contains(name)) slots_.emplace(name, slot->clone());
  return *this;
}

Settings AppSettings::settings() const {
  Settings all;
  for (const auto& [name, slot] : slots_)
    for (auto& setting : slot->settings()) all.push_back(std::move(setting));
  return all;
}

void AppSettings::add_to(Applications& apps, const Config& config, Member self) const {
  for (const auto& [name, slot] : slots_) slot->add_to(apps, config, self);
}

void AppSettings::set_founders(std::size_t founders) {
  for (auto& [name, slot] : slots_) slot->set_founders(founders);
}

}  // namespace core
