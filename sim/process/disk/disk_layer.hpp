// The system calls that change or sync the files in a node's directory: they fill its journal, and meet its faults.
#pragma once

#include "sim/process/calls/calls.hpp"
#include "sim/process/disk/node_directory.hpp"
#include "sim/record/timeline.hpp"

namespace tools::program {

class DiskLayer final : public CallLayer {
 public:
  // `disk` has the faults in force. REQUIRES: all outlive this.
  DiskLayer(NodeDirectory& directory, sim::Disk& disk, const sim::Timeline& timeline)
      : directory_{directory}, disk_{disk}, timeline_{timeline} {}

  [[nodiscard]] std::vector<long> numbers() const override;
  std::optional<Outcome> on_call(const Call& call) override;

 private:
  [[nodiscard]] bool has(const std::string& path) const { return is_within(path, directory_.path()); }
  Journal* journal();

  std::optional<Outcome> write(const Call& call);
  std::optional<Outcome> resize(const Call& call, const std::string& path, off_t size);
  std::optional<Outcome> open(const Call& call, Named named, int flags);
  std::optional<Outcome> create(const Call& call, const std::string& path, bool new_file);
  std::optional<Outcome> rename(const Call& call, Named from, Named to);
  void change_name(const Call& call, const std::string& path, const std::string& moved_from = "");
  std::optional<Outcome> sync(const Call& call);
  Wait wait_for_disk(const Call& call, Resume then, std::function<void()> done);
  void check_mapping(const Call& call);

  NodeDirectory& directory_;
  sim::Disk& disk_;
  const sim::Timeline& timeline_;
};

}  // namespace tools::program
