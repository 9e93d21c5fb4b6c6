// What a member has seen of the others' disks, in a file of its own. If that file is lost, damaged or old, the member
// notices fewer old copies, but raises no false alarm.
#pragma once

#include <filesystem>
#include <optional>
#include <span>
#include <vector>

#include "core/store/disk_position.hpp"
#include "net/store/disk_file.hpp"

namespace net {

struct SeenPeer {
  std::uint64_t memory = 0;  // the incarnation with which its memory begins: see core::crash_count()
  std::uint64_t start = 0;   // of its process: see GroupFile::starts; 0: nothing was seen
  core::DiskPosition position{};

  static void fields(auto& m, auto&& visit) {
    visit("memory", m.memory), visit("start", m.start), visit("promised", m.position.promised),
        visit("entries", m.position.entries);
  }
};

class SeenPeers {
 public:
  // `starts`: of this member, not empty. A file that none of them has written is of another group, and is ignored.
  SeenPeers(std::filesystem::path file, std::size_t members, std::span<const std::uint64_t> starts,
            OnFailedWrite on_failure = {});

  [[nodiscard]] const SeenPeer& of(core::Member peer) const { return peers_[peer]; }
  // A new start is on the disk when this returns.
  void on_report(core::Member peer, const SeenPeer& report);
  // Of the process that has reported last.
  void on_position(core::Member peer, core::DiskPosition position) {
    if (position > peers_[peer].position) peers_[peer].position = position, changed_ = true;
  }
  // Without a sync, the positions survive the process, but no power failure.
  void save(bool sync = false);

 private:
  std::filesystem::path file_;
  std::optional<DiskFile> open_;
  OnFailedWrite on_failure_;
  std::uint64_t own_start_;
  std::vector<SeenPeer> peers_;
  bool changed_ = true;
};

}  // namespace net
