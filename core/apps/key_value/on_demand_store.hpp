// The key-value store of `bellwether node`. It is closed until an event of the type kStoreOpened is delivered.
//
// Release c8f2b2e2 ordered kv events without applying them, and its snapshots have no values. Members that are upgraded
// therefore hold different parts of those events; the opening gives all of them the same place to begin. While the
// store is closed, snapshots are those of that release, so both can be in one group.
//
// Results: "ok"; "ok VALUE" of a get; "missing"; "differs VALUE" of a cas; "invalid"; "closed".
#pragma once

#include "core/apps/key_value/key_value.hpp"

namespace core {

class OnDemandStore final : public Application {
 public:
  static constexpr std::string_view kName = "kv on demand";
  static constexpr std::string_view kStateHead = "bellwether-kv 1\n";

  [[nodiscard]] std::unique_ptr<Application> clone() const override { return std::make_unique<OnDemandStore>(*this); }
  [[nodiscard]] std::string_view name() const override { return kName; }
  void apply(const Event& event, AppOutput& out) override;
  [[nodiscard]] std::string save() const override { return share().substr(); }
  bool restore(std::string_view bytes) override { return adopt(std::string{bytes}); }
  [[nodiscard]] Rope share() const override;
  bool adopt(const Rope& bytes) override;
  void hash(Hasher& out) const override { out.text(save()); }
  [[nodiscard]] bool is_optional() const override { return true; }

  [[nodiscard]] bool is_open() const { return store_.has_value(); }

 private:
  std::optional<KeyValueStore> store_;
};

}  // namespace core
