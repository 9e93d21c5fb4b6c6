#include "core/library/user_application.hpp"

#include <stdexcept>
#include <utility>

#include "core/app/applications.hpp"
#include "core/group/names.hpp"

namespace core {

bellwether::EventMetadata metadata_of(const Config& group, const Event& event) {
  bellwether::EventMetadata metadata{name_of(group, event.id)};
  metadata.origin = metadata.id.substr(0, metadata.id.rfind(':'));
  for (const EventId cause : event.depends_on) metadata.causes.push_back(name_of(group, cause));
  return metadata;
}

UserApplication::UserApplication(const Config& group, bellwether::AppFactory factory)
    : group_{group}, factory_{std::move(factory)}, app_{make()} {}

UserApplication::UserApplication(const UserApplication& other) : UserApplication{other.group_, other.factory_} {
  if (!app_->restore(other.save()))
    throw std::logic_error("the application's restore() refuses what its save() returns");
}

std::unique_ptr<bellwether::Application> UserApplication::make() const {
  std::unique_ptr<bellwether::Application> made = factory_ ? factory_() : nullptr;
  if (made == nullptr)
    throw std::invalid_argument("bellwether: the factory of the application is empty, or returns null");
  return made;
}

void UserApplication::apply(const Event& event, AppOutput& out) {
  if (is_of_live_group(event.type)) return;
  if (auto result = app_->execute_with_metadata({event.type, event.payload}, metadata_of(group_, event)))
    out.reply(event, std::move(*result));
}

bool UserApplication::restore(std::string_view bytes) {
  std::unique_ptr<bellwether::Application> restored = make();
  if (!restored->restore(bytes)) return false;
  app_ = std::move(restored);
  return true;
}

void UserPlan::add_to(Applications& apps, const Config& config, Member /*self*/) const {
  if (factory) apps.add(std::make_unique<UserApplication>(config, factory));
}

}  // namespace core
