// The part of a check between members (net/discovery/peer_check.hpp) that finds a disk that was emptied or has gone
// back in time, whatever carries the check.
#pragma once

#include "core/node/node.hpp"
#include "net/discovery/peer_check.hpp"
#include "net/member/data_directory.hpp"

namespace tools {

// The node has to start again: its data directory says by now that its memory is lost.
struct RolledBack : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class DiskChecks {
 public:
  // REQUIRES: all outlive this.
  DiskChecks(const core::Config& config, const core::Node& node, const RecoveredState& recovered,
             const net::SeenPeers& seen, DataDirectory& data)
      : config_{config}, node_{node}, recovered_{recovered}, seen_{seen}, data_{data} {}

  void on(const core::Record& record);
  // For CHECK: adds what this node has seen of the disk of `check.to`.
  void add_seen(net::PeerCheck& check) const;
  // Throws RolledBack, net::StoreReplaced or BadInput if the sender has seen more than this node's disk has.
  void check_own_disk(const net::PeerCheck& check);
  // For CHECKED.
  [[nodiscard]] net::SeenPeer own_disk() const { return {recovered_.memory, data_.file.starts.back(), synced_}; }

 private:
  [[nodiscard]] net::PeerCheck what_counts_of(net::PeerCheck check) const;

  const core::Config& config_;
  const core::Node& node_;
  const RecoveredState& recovered_;
  const net::SeenPeers& seen_;
  DataDirectory& data_;
  core::DiskPosition synced_;  // by the node's records, which wait for the disk
};

}  // namespace tools
