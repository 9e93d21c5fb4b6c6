// The last entry that a member has delivered, in a small file beside its store: see core::PersistentState::delivered.
// It is written before each delivery, so it outlives the process, and synced soon after. If the file is lost, damaged
// or old, the member protects fewer entries, but raises no false alarm.
#pragma once

#include <filesystem>
#include <optional>

#include "core/order/log.hpp"
#include "net/store/disk_file.hpp"

namespace net {

class DeliveryMark {
 public:
  explicit DeliveryMark(std::filesystem::path file) : path_{std::move(file)} {}

  // Zero if the file names no entry of this log.
  core::Point load(const core::Log& log);
  // These two throw StoreError. After the first write(), sync() may be called by another thread.
  void write(core::Point delivered);
  void sync();

 private:
  std::filesystem::path path_;
  std::optional<DiskFile> file_;
  core::Seq written_ = 0;  // a new process delivers the entries again
  bool has_name_ = false;  // on the disk
};

}  // namespace net
