// Which applications a group runs, and their settings. All members agree on them before they start.
//
// An application registers by having its plan here. A plan is a copyable type with
//   static constexpr std::string_view kName                 unique; applications run in the order of these names
//   Settings settings() const                               what all members must share; empty if it is off
//   void add_to(Applications&, const Config&, Member) const adds the application of that member, unless it is off
//   void set_founders(std::size_t)                          optional: a live group was founded by so many members
// A plan that is default-constructed is off.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/ids.hpp"

namespace core {

class Applications;
struct Config;

using Settings = std::vector<std::pair<std::string, std::string>>;  // by the keys of scenario and configuration files

class AppSettings {
 public:
  AppSettings() = default;
  AppSettings(const AppSettings& other) { *this = other; }
  AppSettings(AppSettings&&) noexcept = default;
  // References to plans stay valid, as those to data members would.
  AppSettings& operator=(const AppSettings& other);
  ~AppSettings() = default;

  // The plan of this type; it is added if there is none.
  template <class Plan>
  Plan& of() {
    std::unique_ptr<Slot>& slot = slots_[Plan::kName];
    if (slot == nullptr) slot = std::make_unique<SlotOf<Plan>>();
    return static_cast<SlotOf<Plan>&>(*slot).plan;
  }
  // One that is off if there is none.
  template <class Plan>
  [[nodiscard]] const Plan& of() const {
    static const Plan off{};
    const auto found = slots_.find(Plan::kName);
    return found == slots_.end() ? off : static_cast<const SlotOf<Plan>&>(*found->second).plan;
  }

  // Each calls the function of that name of all plans.
  [[nodiscard]] Settings settings() const;
  void add_to(Applications& apps, const Config& config, Member self) const;
  void set_founders(std::size_t founders);

 private:
  struct Slot {
    virtual ~Slot() = default;
    [[nodiscard]] virtual std::unique_ptr<Slot> clone() const = 0;
    virtual void assign(const Slot* other) = 0;  // of the same type; null: off
    [[nodiscard]] virtual Settings settings() const = 0;
    virtual void add_to(Applications& apps, const Config& config, Member self) const = 0;
    virtual void set_founders(std::size_t founders) = 0;
  };

  template <class Plan>
  struct SlotOf final : Slot {
    [[nodiscard]] std::unique_ptr<Slot> clone() const override { return std::make_unique<SlotOf>(*this); }
    void assign(const Slot* other) override {
      plan = other == nullptr ? Plan{} : static_cast<const SlotOf*>(other)->plan;
    }
    [[nodiscard]] Settings settings() const override { return plan.settings(); }
    void add_to(Applications& apps, const Config& config, Member self) const override {
      plan.add_to(apps, config, self);
    }
    void set_founders([[maybe_unused]] std::size_t founders) override {
      if constexpr (requires { plan.set_founders(founders); }) plan.set_founders(founders);
    }

    Plan plan{};
  };

  std::map<std::string_view, std::unique_ptr<Slot>> slots_;
};

}  // namespace core
