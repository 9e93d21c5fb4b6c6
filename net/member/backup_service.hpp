// Answers BACKUP. Piece 0 fixes what the backup has: all that the node has delivered by then. The client asks for the
// further pieces on the same connection.
#pragma once

#include <list>

#include "net/api/client_api.hpp"
#include "net/backup/backup_writer.hpp"
#include "net/member/node_runtime.hpp"

namespace tools {

class BackupService {
 public:
  // REQUIRES: both outlive this.
  BackupService(const NodeRuntime& runtime, const net::GroupFile& file) : runtime_{runtime}, file_{file} {}

  // Throws net::BadValue.
  net::BackupPiece answer(std::uint64_t piece, const std::shared_ptr<net::ClientConnection>& client);
  // Each backup keeps a log and a snapshot in memory.
  void drop_abandoned() {
    if (!transfers_.empty()) transfers_.remove_if([](const Transfer& one) { return one.client.expired(); });
  }

 private:
  struct Transfer {
    std::weak_ptr<net::ClientConnection> client;
    net::BackupWriter writer;
    std::uint64_t next = 0;  // piece
  };

  [[nodiscard]] net::Backup delivered_state() const;

  const NodeRuntime& runtime_;
  const net::GroupFile& file_;
  std::list<Transfer> transfers_;  // the one that was served last comes last
};

}  // namespace tools
