// The directory of a node and its private copies, through crashes and disk faults.
#pragma once

#include <filesystem>
#include <optional>

#include "sim/hardware/machine/disk.hpp"
#include "sim/kernel/disk/disk_image.hpp"
#include "sim/kernel/disk/journal.hpp"
#include "sim/kernel/disk/private_copies.hpp"
#include "sim/kernel/state/boot.hpp"
#include "sim/kernel/state/file_times.hpp"
#include "sim/scenario/servers.hpp"

namespace tools::program {

// What a new disk has.
struct FirstFiles {
  sim::NamedTexts written{};
  sim::NamedTexts copied{};  // files, and directories without their contents, each with its real path
  bool needs_setup = false;
};

class NodeDirectory {
 public:
  // `hidden`: another directory, for what the host keeps about the node.
  NodeDirectory(const sim::Scenario& scenario, const std::filesystem::path& path, std::filesystem::path hidden,
                FirstFiles files, core::Rng random);
  NodeDirectory(const NodeDirectory&) = delete;
  NodeDirectory& operator=(const NodeDirectory&) = delete;

  // `image`: what a new disk has in place of the first files; null: those. Throws BadInput.
  void on_start(bool emptied, core::Instant now, const DiskImage* image = nullptr);
  std::vector<Loss> on_crash(sim::Disk::OnCrash writes, bool power_off, core::Instant now);
  void keep_old_copy();  // see sim::Hardware
  // Until end_setup(), each start finds a new disk. That syncs everything.
  [[nodiscard]] bool needs_setup() const { return needs_setup_; }
  void end_setup();
  [[nodiscard]] DiskImage image();  // REQUIRES: no program runs any more

  [[nodiscard]] const std::string& path() const { return path_.native(); }
  [[nodiscard]] const std::filesystem::path& hidden() const { return hidden_; }
  [[nodiscard]] FileIdentities& identities() { return identities_; }
  [[nodiscard]] const std::shared_ptr<FileTimes>& times() const { return times_; }
  [[nodiscard]] Journal* journal() { return journal_ ? &*journal_ : nullptr; }  // null: no write can be lost
  [[nodiscard]] PrivateCopies& copies() { return copies_; }
  [[nodiscard]] Boot& boot() { return boot_; }
  [[nodiscard]] core::Rng& random() { return random_; }
  [[nodiscard]] bool is_on_disk(const std::string& real) const {
    return is_within(real, path()) || copies_.is_on_disk(real);
  }
  [[nodiscard]] std::string relative(const std::string& real) const {
    return std::filesystem::path{real}.lexically_relative(path_);
  }

  [[nodiscard]] bool fills_up() const { return fills_up_; }  // at some time
  // The bytes of a file that a full disk has space for. Null: it is never full.
  ByteRanges* allocated(const struct stat& file);
  void on_created(const std::string& path, core::Duration date);

 private:
  void make_new(core::Instant now);
  void restore(const DiskImage& image);
  void save(const std::filesystem::path& to);
  void copy(const std::filesystem::path& from, const std::filesystem::path& to, const FileIdentities& known);

  std::filesystem::path path_, hidden_;
  FirstFiles files_;
  core::Rng random_;
  core::Duration date_;  // at the start of the run
  bool has_servers_, rolls_back_, fills_up_, up_ = false;
  bool needs_setup_ = false, needed_setup_at_start_ = false, old_needs_setup_ = false;
  FileIdentities identities_;
  PrivateCopies copies_{hidden_ / "root"};
  PrivateCopies copies_before_start_ = copies_, old_copies_ = copies_;
  std::shared_ptr<FileTimes> times_ = std::make_shared<FileTimes>(path_, copies_.root());
  Boot boot_;
  std::map<ino_t, ByteRanges> allocated_;
  std::optional<Journal> journal_;
};

}  // namespace tools::program
