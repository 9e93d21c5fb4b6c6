// Checks that the replicas of a user's application stay equal in one run. The judge sees to it that all get the same
// events in the same order. What is left to show is that all begin alike, that a state and an event always give the
// same next state, and that a snapshot has all of a state.
#pragma once

#include <bellwether/simulate.hpp>
#include <map>
#include <optional>
#include <string>
#include <tuple>

#include "core/group/config.hpp"
#include "core/library/user_application.hpp"

namespace sim {

// Ends the run. See bellwether::Verdict for the names.
struct ApplicationFailure {
  std::string name, detail;
};

// In quotes, all of it printable. Of many bytes the first and the last ones.
std::string shown(std::string_view bytes);

class ReplicaCheck final : public core::RecordSink {
 public:
  // REQUIRES: the group outlives this.
  ReplicaCheck(const core::Config& group, bellwether::AppFactory factory, bellwether::StateInvariant invariant)
      : group_{group}, factory_{std::move(factory)}, invariant_{std::move(invariant)} {}

  // An application that reports to this check. It, and this function, throw ApplicationFailure.
  [[nodiscard]] std::unique_ptr<core::Application> make_replica(core::Member self);

  void on(const core::Record& record) override { now_ = record.at; }
  [[nodiscard]] core::Instant now() const { return now_; }
  [[nodiscard]] std::uint64_t applied() const { return applied_; }
  [[nodiscard]] bool state_has_changed() const { return changed_; }

 private:
  class Replica;
  // A saved state, of any size.
  struct Seen {
    core::Member at = core::kNobody;
    core::Digest digest;
    std::string excerpt;
  };

  // Each gets saved states.
  void on_start(core::Member member, const std::string& state);
  void on_applied(core::Member member, const std::string& before, const core::Event& event, const std::string& after,
                  const std::string& reply);
  void on_reply(core::Member member, const std::string& before, const core::Event& event, const std::string& reply);
  void apply_to_restored(core::Member member, const std::string& before, const core::Event& event,
                         const std::string& after, const std::string& reply) const;
  // `event`: the last that it has applied; null: none.
  void require_invariant(core::Member member, const core::UserApplication& replica, const core::Event* event) const;
  void require_restorable(core::Member member, const std::string& state, core::UserApplication& fresh) const;
  [[nodiscard]] std::string event_text(const core::Event& event) const;

  const core::Config& group_;
  bellwether::AppFactory factory_;
  bellwether::StateInvariant invariant_;
  core::Instant now_;
  std::optional<Seen> initial_;
  std::map<std::tuple<std::uint64_t, std::uint64_t, core::EventId>, Seen> next_;  // by digest of state and event
  decltype(next_) replies_;
  std::uint64_t applied_ = 0;
  bool changed_ = false;
};

// See core/group/app_settings.hpp.
struct CheckedPlan {
  static constexpr std::string_view kName = "user, checked";
  ReplicaCheck* check = nullptr;

  // None, so that messages are the same as without the application.
  [[nodiscard]] static core::Settings settings() { return {}; }
  void add_to(core::Applications& apps, const core::Config& config, core::Member self) const;
};

}  // namespace sim
