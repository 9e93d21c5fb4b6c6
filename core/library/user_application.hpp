// Runs a bellwether::Application, which users of the library write, as an application of a node.
#pragma once

#include <bellwether/application.hpp>

#include "core/app/application.hpp"
#include "core/group/app_settings.hpp"

namespace core {

bellwether::EventMetadata metadata_of(const Config& group, const Event& event);

class UserApplication : public Application {
 public:
  static constexpr std::string_view kName = "user";

  // Throws std::invalid_argument if the factory makes nothing. REQUIRES: the group outlives this.
  UserApplication(const Config& group, bellwether::AppFactory factory);
  UserApplication(const UserApplication& other);  // by save() and restore()
  UserApplication& operator=(const UserApplication&) = delete;
  ~UserApplication() override = default;

  [[nodiscard]] std::unique_ptr<Application> clone() const override { return std::make_unique<UserApplication>(*this); }
  [[nodiscard]] std::string_view name() const override { return kName; }
  void apply(const Event& event, AppOutput& out) override;
  [[nodiscard]] std::string save() const override { return app_->save(); }
  bool restore(std::string_view bytes) override;
  void hash(Hasher& out) const override { out.text(save()); }

  [[nodiscard]] const bellwether::Application& instance() const { return *app_; }

 private:
  [[nodiscard]] std::unique_ptr<bellwether::Application> make() const;

  const Config& group_;
  bellwether::AppFactory factory_;
  std::unique_ptr<bellwether::Application> app_;
};

// See core/group/app_settings.hpp.
struct UserPlan {
  static constexpr std::string_view kName = UserApplication::kName;
  std::string name;  // members whose applications have other names stay apart
  bellwether::AppFactory factory;

  [[nodiscard]] Settings settings() const { return factory ? Settings{{"application", name}} : Settings{}; }
  void add_to(Applications& apps, const Config& config, Member self) const;
};

}  // namespace core
