// The calls by which a member changes its files, other than those of SQLite. Each checks its result and throws
// StoreError, so a caller that goes on can rely on it.
//
// A sync that has failed cannot be repeated: Linux keeps the pages in its cache as if they were on the disk, and the
// next sync succeeds without writing them. They have to be written again, also by a later process.
#pragma once

#include <fcntl.h>

#include <filesystem>
#include <functional>
#include <string_view>
#include <utility>

#include "net/store/store_error.hpp"

namespace net {

constexpr mode_t kPrivateFile = 0600, kPublicFile = 0644;

// An open file or folder. Only one that stays open from a write to its sync is sure to learn of a failure in between.
class DiskFile {
 public:
  DiskFile(std::filesystem::path path, int flags, mode_t mode = kPrivateFile);  // as open()
  DiskFile(DiskFile&& other) noexcept
      : path_{std::move(other.path_)}, descriptor_{std::exchange(other.descriptor_, -1)} {}
  ~DiskFile();  // ignores the result, unlike close()

  void write(std::string_view bytes, off_t offset = 0) const;
  void sync() const;
  void sync_data() const;
  void close();
  void require_name() const;  // throws if the file has been deleted
  // For calls on descriptor(): throws "PATH: cannot be WHAT", with errno.
  [[noreturn]] void fail(const char* what) const;
  [[nodiscard]] int descriptor() const { return descriptor_; }
  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

 private:
  std::filesystem::path path_;
  int descriptor_;
};

// What these three do is on the disk when they return.
void replace_file(const std::filesystem::path& file, std::string_view bytes, mode_t mode = kPrivateFile);  // atomic
void make_private_folder(const std::filesystem::path& folder);                                             // if missing
void rewrite_file(const std::filesystem::path& file);  // with the bytes that it has, if it exists

// These do nothing if the path does not exist. Names are on the disk after sync_folder().
void rename_path(const std::filesystem::path& from, const std::filesystem::path& to);
void remove_path(const std::filesystem::path& path);  // with all that is in it
void sync_folder(const std::filesystem::path& folder);

// Is told of a failed write that the member can do without. Empty: it cannot.
using OnFailedWrite = std::function<void(const StoreError&)>;
// False: `write` has thrown StoreError, and `on_failure` has got that. Without `on_failure`, it is thrown on.
bool try_to_write(const std::function<void()>& write, const OnFailedWrite& on_failure);

}  // namespace net
