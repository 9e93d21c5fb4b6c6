#include "net/backup/backup_writer.hpp"

#include "core/app/payload.hpp"
#include "core/apps/key_value/on_demand_store.hpp"
#include "net/record/format.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

// The `backup` commands of releases take only version 1, so a node sends that unless release 54085717 would misread it.
// That release refuses a snapshot in which deletes are enabled, but skips the same in the log.
std::string_view oldest_safe_magic(const Backup& backup) {
  const core::Submission opening = core::OnDemandStore::opening(core::OnDemandStore::kWithDelete);
  const core::Seq covered = backup.snapshot == nullptr ? backup.log.base().seq : backup.snapshot->state.at.seq;
  bool enabled = false;
  for (core::Seq seq = covered + 1; seq <= backup.log.size(); ++seq) {
    const core::Event& event = *backup.log.at(seq).event;
    enabled = enabled || (event.type == opening.type && event.payload == opening.payload);
    if (enabled && core::key_value_kind(event.type) == core::KeyValueOperation::Kind::erase) return kBackupMagic;
  }
  return kOldBackupMagic;
}

}  // namespace

std::string BackupWriter::next() {
  constexpr std::size_t kPiece = 128 << 10;
  if (!last_) return std::string{oldest_safe_magic(backup_)} + block(BackupBlock::head, head_of(backup_).dump());
  if (const auto entries = next_of_history(); !entries.empty())
    return block(BackupBlock::history, core::bytes_of(entries));
  if (backup_.snapshot != nullptr && snapshot_bytes_ < backup_.snapshot->bytes.size()) {
    const std::string piece = backup_.snapshot->bytes.substr(snapshot_bytes_, kPiece);
    snapshot_bytes_ += piece.size();
    return block(BackupBlock::snapshot, piece);
  }
  if (logged_ == backup_.log.size()) return block(BackupBlock::end, "");
  const auto entries = backup_.log.piece(logged_, backup_.log.size(), kPiece);
  logged_ = entries.back().seq;
  return block(BackupBlock::log, core::bytes_of(entries));
}

std::vector<core::Entry> BackupWriter::next_of_history() {
  for (; older_ <= base(); older_ = history_.next_after(older_)) {
    std::vector<core::Entry> entries = history_.read(older_);
    if (entries.empty()) continue;
    entries.resize(std::min<std::size_t>(entries.size(), base() - older_ + 1));
    older_ += entries.size();
    return entries;
  }
  return {};
}

std::string BackupWriter::block(BackupBlock kind, std::string_view content) {
  last_ = kind;
  checksum_ = block_checksum(checksum_, kind, content);
  std::string bytes(kBackupBlockHead, static_cast<char>(kind));
  put_fixed(&bytes[1], content.size(), 4);
  put_fixed(&bytes[5], checksum_, 8);
  return bytes += content;
}

}  // namespace net
