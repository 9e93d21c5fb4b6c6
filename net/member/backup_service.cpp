#include "net/member/backup_service.hpp"

#include "net/wire/json_value.hpp"

namespace tools {

net::Backup BackupService::delivered_state() const {
  const core::ReplicatedLog& log = runtime_.engine.node().parts().log;
  core::PersistentState state;
  state.snapshot = log.snapshot();
  state.crashes = log.crashes();
  state.log.begin_after(log.entries().base());
  if (const auto entries = log.entries().up_to(log.delivered()); !entries.empty()) state.log.write(entries);
  return net::backup_of(file_, std::move(state));
}

net::BackupPiece BackupService::answer(std::uint64_t piece, const std::shared_ptr<net::ClientConnection>& client) {
  constexpr std::size_t kMostTransfers = 4;
  const auto is_of_client = [&](const Transfer& one) { return one.client.lock() == client; };
  if (piece == 0) {
    transfers_.remove_if(is_of_client);
    if (transfers_.size() == kMostTransfers) transfers_.pop_front();
    transfers_.push_back({client, {delivered_state(), runtime_.delivered.history()}});
  }
  const auto transfer = std::ranges::find_if(transfers_, is_of_client);
  if (transfer == transfers_.end() || transfer->next != piece)
    throw net::BadValue("is not for the next piece of a backup; a node serves " + std::to_string(kMostTransfers) +
                        " at a time");
  ++transfer->next;
  transfers_.splice(transfers_.end(), transfers_, transfer);
  net::BackupWriter& writer = transfer->writer;
  const bool waits = runtime_.delivered.last() < writer.base();  // the history is behind the log while the disk syncs
  net::BackupPiece answer{.bytes = waits ? "" : writer.next(), .is_last = writer.done()};
  if (writer.done()) transfers_.pop_back();
  return answer;
}

}  // namespace tools
