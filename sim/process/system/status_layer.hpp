// What a server learns about its files: inodes, owners, free space and the order in directories are the same in each
// run. Its output looks like a terminal, so that libraries write it line by line.
#pragma once

#include "sim/process/system/file_view.hpp"

namespace tools::program {

class StatusLayer final : public CallLayer {
 public:
  // REQUIRES: all outlive this.
  StatusLayer(const FileView& view, FileIdentities& identities, const sim::Disk& disk)
      : view_{view}, identities_{identities}, disk_{disk} {}

  [[nodiscard]] std::vector<long> numbers() const override;
  std::optional<Outcome> on_call(const Call& call) override;

 private:
  template <class Status>
  std::optional<Outcome> read_status(const Call& call, Named named, int result);
  [[nodiscard]] Outcome read_free_space(const Call& call) const;
  std::optional<Outcome> list_directory(const Call& call);

  const FileView& view_;
  FileIdentities& identities_;
  const sim::Disk& disk_;
};

}  // namespace tools::program
