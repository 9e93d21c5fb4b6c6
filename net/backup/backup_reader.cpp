#include "net/backup/backup_reader.hpp"

#include <cerrno>
#include <cstring>
#include <fstream>

#include "core/app/payload.hpp"
#include "core/message/validate.hpp"
#include "net/record/format.hpp"
#include "net/wire/json_value.hpp"

namespace net {

void BackupReader::damaged(const std::string& what) const {
  throw BadBackup("is damaged at byte " + std::to_string(position_) + ": " + what);
}

bool BackupReader::has_magic() {
  if (position_ > 0 || unread_.size() < kBackupMagic.size()) return position_ > 0;
  const std::string_view name = kBackupMagic.substr(0, kBackupMagic.find(' ') + 1);
  if (!unread_.starts_with(name))
    throw BadBackup("is not a backup of bellwether; if it is compressed, unpack it first");
  if (unread_[kBackupMagic.size() - 1] == '\r') damaged("it was copied as text, which has changed its line ends");
  if (!unread_.starts_with(kBackupMagic) && !unread_.starts_with(kOldBackupMagic))
    throw BadBackup("is damaged, or a backup of a newer bellwether; this one reads the versions 1 and 2");
  unread_.erase(0, position_ = kBackupMagic.size());
  return true;
}

void BackupReader::feed(std::string_view bytes) {
  unread_ += bytes;
  if (!has_magic()) return;
  while (!unread_.empty()) {
    if (last_ == BackupBlock::end) damaged("bytes follow its end");
    if (unread_.size() < kBackupBlockHead) return;
    const auto kind = static_cast<BackupBlock>(unread_[0]);
    const std::size_t size = get_fixed(&unread_[1], 4);
    if (size > kLongestBackupBlock) damaged("a block is too long");
    if (unread_.size() < kBackupBlockHead + size) return;
    const std::string_view content = std::string_view{unread_}.substr(kBackupBlockHead, size);
    checksum_ = block_checksum(checksum_, kind, content);
    if (checksum_ != get_fixed(&unread_[5], 8)) damaged("a checksum is wrong");
    on_block(kind, content);
    unread_.erase(0, kBackupBlockHead + size);
    position_ += kBackupBlockHead + size;
  }
}

void BackupReader::on_block(BackupBlock kind, std::string_view content) {
  if ((kind == BackupBlock::head) == last_.has_value() || kind < last_ || kind > BackupBlock::end)
    damaged("a block is out of order");
  last_ = kind;
  if (kind == BackupBlock::snapshot) snapshot_.append(std::string{content});
  if (kind == BackupBlock::history || kind == BackupBlock::log) on_entries(kind, content);
  try {
    if (kind == BackupBlock::head) backup_ = backup_with_head(parse_received(content));
  } catch (const BadValue& bad) {
    damaged(std::string("its head ") + bad.what());
  }
}

void BackupReader::on_entries(BackupBlock kind, std::string_view content) {
  const auto entries = core::value_in<std::vector<core::Entry>>(content).value_or(std::vector<core::Entry>{});
  if (entries.empty()) damaged("entries cannot be decoded");
  for (const core::Entry& entry : entries)
    if (entry.event != nullptr && entry.event->type == core::kBackupStarted) last_backup_event_ = entry.seq;
  core::Log& log = backup_.log;
  if (kind == BackupBlock::log) {
    if (!core::Log::follow(log.last(), entries) ||
        !core::validate({0, core::Entries{backup_.promised, log.last(), entries}}, backup_.charter.places))
      damaged("entries do not fit the log");
    return log.write(entries);
  }
  if (entries.front().seq > history_end_ + 1) unbroken_from_ = entries.front().seq, history_end_ = unbroken_from_ - 1;
  for (const core::Entry& entry : entries)
    if (entry.seq != ++history_end_ || entry.seq > log.base().seq) damaged("entries do not fit the history");
  if (on_history_) on_history_(entries);
}

Backup BackupReader::finish() {
  if (position_ == 0) throw BadBackup(unread_.empty() ? "is empty" : "is not a backup of bellwether");
  if (last_ != BackupBlock::end) damaged("it is cut short");
  const core::Log& log = backup_.log;
  if (history_end_ != log.base().seq) unbroken_from_ = log.base().seq + 1;
  if (snapshot_.empty() && log.base().seq == 0) return std::move(backup_);
  auto snapshot = core::adopt_snapshot(snapshot_, backup_.charter.places);
  if (!snapshot || snapshot->at.seq < log.base().seq || !log.has(snapshot->at))
    damaged("its snapshot does not fit the log");
  backup_.snapshot = core::keep(std::move(*snapshot));
  return std::move(backup_);
}

void read_in_pieces(const std::filesystem::path& file, const std::function<void(std::string_view)>& use) {
  std::ifstream in(file, std::ios::binary);
  std::string piece(64 << 10, '\0');
  while (in.read(piece.data(), std::ssize(piece)).gcount() > 0)
    use({piece.data(), static_cast<std::size_t>(in.gcount())});
  if (!in.eof()) throw BadBackup(std::string("cannot be read: ") + std::strerror(errno));
}

}  // namespace net
