#include "tools/backup/backup_copy.hpp"

namespace tools {

void BackupCopy::add(std::string_view bytes) {
  reader_.feed(bytes);
  file_.write(bytes);
  bytes_ += bytes.size();
  if (progress_.due()) progress_.show(std::to_string(bytes_ >> 20) + " MB copied");
}

net::Backup BackupCopy::finish() {
  progress_.hide();
  net::Backup backup = reader_.finish();
  file_.commit_durably();
  return backup;
}

std::string BackupCopy::describe(const net::Backup& backup) const {
  std::string text =
      "group " + backup.group + " up to event " + std::to_string(backup.log.size()) + ", from " + backup.member + '\n';
  if (reader_.unbroken_from() > 1)
    text += "Its history is complete from event " + std::to_string(reader_.unbroken_from()) +
            " on. Earlier events count in the state, but `tail` cannot read all of them.\n";
  return text;
}

}  // namespace tools
