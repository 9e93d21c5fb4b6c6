// The key-value store of `bellwether node`. It is closed until an event of the type kStoreOpened is delivered.
//
// Release c8f2b2e2 ordered kv events without applying them, and its snapshots have no values. Members that are upgraded
// therefore hold different parts of those events; the opening gives all of them the same place to begin.
//
// In the same way, stored logs may have an opening of version 1, in which kv.delete has no effect.
//
// Results: "ok"; "ok VALUE" of a get; "missing"; "differs VALUE" of a cas; "invalid"; "closed".
#pragma once

#include "core/apps/key_value/key_value.hpp"

namespace core {

class OnDemandStore final : public Application {
 public:
  static constexpr std::string_view kName = "kv on demand";
  static constexpr std::string_view kStateHead = "bellwether-kv ";  // the version and a line end follow
  static constexpr std::uint64_t kWithDelete = 2, kNewest = 2;

  static Submission opening();  // of the newest version

  [[nodiscard]] std::unique_ptr<Application> clone() const override { return std::make_unique<OnDemandStore>(*this); }
  [[nodiscard]] std::string_view name() const override { return kName; }
  void apply(const Event& event, AppOutput& out) override;
  [[nodiscard]] std::string save() const override { return share().substr(); }
  bool restore(std::string_view bytes) override { return adopt(std::string{bytes}); }
  [[nodiscard]] Rope share() const override;
  bool adopt(const Rope& bytes) override;
  void hash(Hasher& out) const override { out.text(save()); }
  [[nodiscard]] bool is_optional() const override { return true; }

  [[nodiscard]] bool is_open() const { return version_ > 0; }
  [[nodiscard]] std::uint64_t version() const { return version_; }
  [[nodiscard]] const PagedMap& values() const { return store_.values(); }

 private:
  KeyValueStore store_;
  std::uint64_t version_ = 0;
};

}  // namespace core
