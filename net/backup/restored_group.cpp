#include "net/backup/restored_group.hpp"

#include "core/group/voters.hpp"

namespace net {

void found_restored_group(const Backup& backup, GroupFile& file) {
  BootstrapConfig charter = backup.charter;
  charter.id = make_group_id();
  ++charter.restores;
  file.bootstrap = {.config = charter, .founded = true};
  file.membership = Membership::restored(charter, file.self, {backup.log.size() + 1, backup.last_incarnation});
}

core::PersistentState restored_state(Backup backup, core::Member self, std::uint64_t incarnation) {
  core::PersistentState state;
  state.promised = backup.promised + 1;
  state.snapshot = std::move(backup.snapshot);
  state.log = std::move(backup.log);
  state.crashes[self] = incarnation;
  core::MemberSet voters{backup.charter.places};
  voters.insert(self);
  core::Event change;
  change.id = core::EventId::made_in(state.promised, 1);
  change.type = core::kVotersChanged;
  change.payload = core::to_text(voters, backup.charter.places, state.crashes);
  state.apply(core::LogWritten{
      {{state.log.size() + 1, state.promised, std::make_shared<const core::Event>(std::move(change))}}});
  return state;
}

}  // namespace net
