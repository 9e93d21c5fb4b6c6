// What a server learns about its files: inodes, owners and free space are the same in each run.
#pragma once

#include "sim/kernel/system/server_view.hpp"

namespace tools::program {

class StatusLayer {
 public:
  // REQUIRES: all outlive this.
  StatusLayer(ServerView& view, FileIdentities& identities, const sim::Disk& disk)
      : view_{view}, identities_{identities}, disk_{disk} {}

  CallStep read_status, read_free_space;

 private:
  FileIdentities::Identity identity_of(const std::string& real, const std::string& shown, ino_t inode, mode_t mode);

  ServerView& view_;
  FileIdentities& identities_;
  const sim::Disk& disk_;
};

template <auto Step>
std::optional<Outcome> on_status(const Call& call) {
  return (call.layers().status->*Step)(call);
}

}  // namespace tools::program
