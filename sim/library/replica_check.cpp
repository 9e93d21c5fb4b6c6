#include "sim/library/replica_check.hpp"

#include <utility>

#include "core/app/applications.hpp"
#include "core/group/names.hpp"

namespace sim {
namespace {

core::Digest digest_of(std::string_view bytes, std::string_view type = "", std::string_view payload = "") {
  core::Hasher hasher;
  hasher.text(bytes), hasher.text(type), hasher.text(payload);
  return hasher.digest();
}

}  // namespace

std::string shown(std::string_view bytes) {
  constexpr std::size_t kEachEnd = 60;
  if (bytes.size() > 2 * kEachEnd)
    return shown(bytes.substr(0, kEachEnd)) + "..." + shown(bytes.substr(bytes.size() - kEachEnd)) + " (" +
           std::to_string(bytes.size()) + " bytes)";
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text = "\"";
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= ' ' && byte <= '~' && c != '"' && c != '\\')
      text += c;
    else
      text += {'\\', 'x', kDigits[byte / 16], kDigits[byte % 16]};
  }
  return text + '"';
}

class ReplicaCheck::Replica final : public core::UserApplication {
 public:
  Replica(ReplicaCheck& check, core::Member self)
      : UserApplication{check.group_, check.factory_}, check_{check}, self_{self} {}

  [[nodiscard]] std::unique_ptr<Application> clone() const override { return std::make_unique<Replica>(*this); }
  void apply(const core::Event& event, core::AppOutput& out) override {
    const std::string before = save();
    const std::size_t facts = out.facts.size();
    try {
      UserApplication::apply(event, out);
    } catch (const std::exception& error) {
      throw ApplicationFailure{"exception", "apply() at " + core::name_of(check_.group_, self_) + " throws \"" +
                                                error.what() + "\" for " + check_.event_text(event)};
    }
    const std::string reply = out.facts.size() > facts ? out.facts.back().details.detail : "";
    check_.require_invariant(self_, *this, &event);
    check_.on_applied(self_, before, event, save(), reply);
    check_.on_reply(self_, before, event, reply);
  }

 private:
  ReplicaCheck& check_;
  core::Member self_;
};

std::unique_ptr<core::Application> ReplicaCheck::make_replica(core::Member self) {
  auto replica = std::make_unique<Replica>(*this, self);
  require_invariant(self, *replica, nullptr);
  on_start(self, replica->save());
  return replica;
}

void ReplicaCheck::on_start(core::Member member, const std::string& state) {
  if (!initial_) {
    initial_ = {member, digest_of(state), shown(state)};
    core::UserApplication fresh{group_, factory_};
    require_restorable(member, state, fresh);
  }
  if (initial_->digest == digest_of(state)) return;
  throw ApplicationFailure{"replicas_diverge", core::name_of(group_, initial_->at) + " began with the state " +
                                                   initial_->excerpt + ", but " + core::name_of(group_, member) +
                                                   " begins with " + shown(state)};
}

void ReplicaCheck::on_applied(core::Member member, const std::string& before, const core::Event& event,
                              const std::string& after, const std::string& reply) {
  ++applied_;
  changed_ = changed_ || before != after;
  const core::Digest from = digest_of(before, event.type, event.payload);
  const auto [next, first] = next_.try_emplace({from.high, from.low, event.id});
  if (first) {
    next->second = {member, digest_of(after), shown(after)};
    return apply_to_restored(member, before, event, after, reply);
  }
  if (next->second.digest == digest_of(after)) return;
  throw ApplicationFailure{"replicas_diverge", "from the state " + shown(before) + ", " + event_text(event) +
                                                   " gives " + next->second.excerpt + " at " +
                                                   core::name_of(group_, next->second.at) + ", but " + shown(after) +
                                                   " at " + core::name_of(group_, member) +
                                                   "; apply() depends on more than the state and the event"};
}

void ReplicaCheck::on_reply(core::Member member, const std::string& before, const core::Event& event,
                            const std::string& reply) {
  const core::Digest from = digest_of(before, event.type, event.payload);
  const Seen now{member, digest_of(reply), shown(reply)};
  const Seen& first = replies_.try_emplace({from.high, from.low, event.id}, now).first->second;
  if (first.digest == now.digest) return;
  throw ApplicationFailure{"replicas_diverge", "in the state " + shown(before) + ", the reply to " + event_text(event) +
                                                   " is " + first.excerpt + " at " + core::name_of(group_, first.at) +
                                                   ", but " + now.excerpt + " at " + core::name_of(group_, member)};
}

// Any state may become a snapshot, and a member may begin from that. So each is tried, also where the run takes none.
void ReplicaCheck::apply_to_restored(core::Member member, const std::string& before, const core::Event& event,
                                     const std::string& after, const std::string& reply) const {
  core::UserApplication restored{group_, factory_};
  require_restorable(member, before, restored);
  core::AppOutput output;
  restored.apply(event, output);
  if (const std::string again = restored.save(); again != after)
    throw ApplicationFailure{"replicas_diverge",
                             "from the state " + shown(before) + ", " + event_text(event) + " gives " + shown(after) +
                                 " at " + core::name_of(group_, member) + ", but " + shown(again) +
                                 " at a replica that has restored that state; apply() is not deterministic, or "
                                 "depends on something that save() leaves out"};
  if (const std::string again = output.facts.empty() ? "" : output.facts.back().details.detail; again != reply)
    throw ApplicationFailure{"replicas_diverge",
                             "in the state " + shown(before) + ", the reply to " + event_text(event) + " is " +
                                 shown(reply) + " at " + core::name_of(group_, member) + ", but " + shown(again) +
                                 " at a replica that has restored that state; it depends on something that save() "
                                 "leaves out"};
  require_restorable(member, after, restored);
}

void ReplicaCheck::require_invariant(core::Member member, const core::UserApplication& replica,
                                     const core::Event* event) const {
  if (!invariant_ || invariant_(replica.instance())) return;
  throw ApplicationFailure{"invariant",
                           "the invariant is false at " + core::name_of(group_, member) + " in the state " +
                               shown(replica.save()) +
                               (event == nullptr ? ", before any event" : ", after " + event_text(*event))};
}

void ReplicaCheck::require_restorable(core::Member member, const std::string& state,
                                      core::UserApplication& fresh) const {
  const auto saved = [&] {
    return "the state " + shown(state) + " that " + core::name_of(group_, member) + " has saved";
  };
  if (!fresh.restore(state)) throw ApplicationFailure{"bad_snapshot", "restore() refuses " + saved()};
  if (const std::string again = fresh.save(); again != state)
    throw ApplicationFailure{"bad_snapshot", "after restore() of " + saved() + ", save() returns " + shown(again)};
}

std::string ReplicaCheck::event_text(const core::Event& event) const {
  return "event " + core::name_of(group_, event.id) + " (type " + shown(event.type) + ", payload " +
         shown(event.payload) + ")";
}

void CheckedPlan::add_to(core::Applications& apps, const core::Config& /*config*/, core::Member self) const {
  if (check != nullptr) apps.add(check->make_replica(self));
}

}  // namespace sim
