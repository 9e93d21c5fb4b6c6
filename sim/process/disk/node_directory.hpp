// The directory of a node through crashes and disk faults.
#pragma once

#include <filesystem>
#include <optional>

#include "sim/machine/disk.hpp"
#include "sim/process/disk/journal.hpp"
#include "sim/process/kernel/file_times.hpp"
#include "sim/scenario/servers.hpp"

namespace tools::program {

// Both are whole, and have no "." or "..".
inline bool is_within(std::string_view path, std::string_view directory) {
  return path.starts_with(directory) && (path.size() == directory.size() || path[directory.size()] == '/');
}

class NodeDirectory {
 public:
  // `hidden`: another directory, for what the host keeps about the node. `files`: what a new disk has.
  NodeDirectory(const sim::Scenario& scenario, const std::filesystem::path& path, std::filesystem::path hidden,
                sim::NamedTexts files, core::Rng random);
  NodeDirectory(const NodeDirectory&) = delete;
  NodeDirectory& operator=(const NodeDirectory&) = delete;

  void on_start(bool emptied, core::Instant now);  // throws BadInput
  void on_crash(sim::Disk::OnCrash writes, core::Instant now);
  void keep_old_copy();  // see sim::Hardware

  [[nodiscard]] const std::string& path() const { return path_.native(); }
  [[nodiscard]] const std::filesystem::path& hidden() const { return hidden_; }
  [[nodiscard]] FileIdentities& identities() { return identities_; }
  [[nodiscard]] const std::shared_ptr<FileTimes>& times() const { return times_; }
  [[nodiscard]] Journal* journal() { return journal_ ? &*journal_ : nullptr; }  // null: no write can be lost

 private:
  void make_new(core::Instant now);
  void copy(const std::filesystem::path& from, const std::filesystem::path& to);

  std::filesystem::path path_, hidden_;
  sim::NamedTexts files_;
  core::Rng random_;
  core::Duration date_;  // at the start of the run
  bool rolls_back_, up_ = false;
  FileIdentities identities_;
  std::shared_ptr<FileTimes> times_ = std::make_shared<FileTimes>(path_);
  std::optional<Journal> journal_;
};

}  // namespace tools::program
