#include "net/backup/backup_format.hpp"

#include <algorithm>
#include <ctime>

#include "core/base/digest.hpp"
#include "net/wire/json_value.hpp"

namespace net {

Backup backup_of(const GroupFile& file, core::PersistentState state) {
  const Membership& membership = file.membership.value();
  std::uint64_t last = file.boots;
  for (const auto& [member, incarnation] : state.crashes) last = std::max(last, incarnation);
  for (std::size_t i = 0; i < membership.peers().size(); ++i)
    last =
        std::max({last, membership.peers()[i].address.boot, membership.tenure_of(static_cast<core::Member>(i)).after});
  return {.group = file.group,
          .member = file.self.name,
          .time = static_cast<std::uint64_t>(std::time(nullptr)),
          .charter = membership.config(),
          .promised = std::max(state.promised, state.log.last().epoch),
          .last_incarnation = last,
          .snapshot = std::move(state.snapshot),
          .log = std::move(state.log)};
}

Json head_of(const Backup& backup) {
  return {{"group", backup.group},
          {"member", backup.member},
          {"time", backup.time},
          {"charter", to_json(backup.charter)},
          {"promised", backup.promised},
          {"last_incarnation", backup.last_incarnation},
          {"base_epoch", backup.log.base().epoch},
          {"base_seq", backup.log.base().seq},
          {"keeps_large_events", backup.keeps_large_events}};
}

Backup backup_with_head(const Json& head) {
  constexpr std::uint64_t most = core::kCounterLimit / 4;
  Backup backup;
  backup.group = name_at(head, "group");
  backup.member = name_at(head, "member");
  backup.time = number_at(head, "time", most);
  backup.charter = bootstrap_config_in(field_at(head, "charter"));
  backup.promised = number_at(head, "promised", most);
  backup.last_incarnation = number_at(head, "last_incarnation", most);
  backup.log.begin_after({number_at(head, "base_epoch", backup.promised), number_at(head, "base_seq", most)});
  backup.keeps_large_events = head.value("keeps_large_events", Json()) == true;
  return backup;
}

std::uint64_t block_checksum(std::uint64_t before, BackupBlock kind, std::string_view content) {
  core::Hasher hasher;
  hasher.word(before), hasher.word(static_cast<std::uint64_t>(kind)), hasher.text(content);
  return hasher.digest().high;
}

}  // namespace net
