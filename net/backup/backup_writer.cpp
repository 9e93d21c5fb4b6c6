#include "net/backup/backup_writer.hpp"

#include "core/app/payload.hpp"
#include "net/record/format.hpp"
#include "net/wire/json_value.hpp"

namespace net {

std::string BackupWriter::next() {
  constexpr std::size_t kPiece = 128 << 10;
  if (!last_) return std::string{kBackupMagic} + block(BackupBlock::head, head_of(backup_).dump());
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
