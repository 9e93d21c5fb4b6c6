#include "net/store/disk_file.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <string>

namespace net {

namespace fs = std::filesystem;

namespace {

[[noreturn]] void fail_at(const fs::path& path, const char* what, int error) {
  throw StoreError(path.string() + ": cannot be " + what + ": " + std::strerror(error));
}

bool is_missing(const fs::path& path) {
  return access(path.c_str(), F_OK) != 0 && errno == ENOENT;
}

}  // namespace

DiskFile::DiskFile(fs::path path, int flags, mode_t mode)
    : path_{std::move(path)}, descriptor_{::open(path_.c_str(), flags | O_CLOEXEC, mode)} {
  if (descriptor_ < 0) fail((flags & O_CREAT) != 0 ? "made" : "opened");
}

DiskFile::~DiskFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

void DiskFile::fail(const char* what) const {
  fail_at(path_, what, errno);
}

void DiskFile::write(std::string_view bytes, off_t offset) const {
  while (!bytes.empty()) {
    const ssize_t written = pwrite(descriptor_, bytes.data(), bytes.size(), offset);
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) fail_at(path_, "written", written < 0 ? errno : ENOSPC);
    bytes.remove_prefix(static_cast<std::size_t>(written));
    offset += written;
  }
}

void DiskFile::sync() const {
  if (fsync(descriptor_) != 0) fail("synced");
}

void DiskFile::sync_data() const {
  if (fdatasync(descriptor_) != 0) fail("synced");
}

void DiskFile::close() {
  if (::close(std::exchange(descriptor_, -1)) != 0 && errno != EINTR) fail("closed");
}

// Asks for no times: after that, Linux would have to record the time of the next write exactly.
void DiskFile::require_name() const {
  struct statx status {};
  const bool known = statx(descriptor_, "", AT_EMPTY_PATH, STATX_NLINK, &status) == 0;
  if (known && (status.stx_mask & STATX_NLINK) != 0 && status.stx_nlink == 0)
    throw StoreError(path_.string() + ": was deleted while the node used it");
}

void replace_file(const fs::path& file, std::string_view bytes, mode_t mode) {
  DiskFile fresh{file.string() + ".new", O_WRONLY | O_CREAT | O_TRUNC, mode};
  fresh.write(bytes);
  fresh.sync();
  fresh.close();
  if (std::rename(fresh.path().c_str(), file.c_str()) != 0) fail_at(file, "replaced", errno);
  sync_folder(file.parent_path());
}

void make_private_folder(const fs::path& folder) {
  if (!is_missing(folder)) return;
  if (mkdir(folder.c_str(), S_IRWXU) != 0) fail_at(folder, "made", errno);
  sync_folder(folder.parent_path());
}

void rewrite_file(const fs::path& file) {
  if (is_missing(file)) return;
  DiskFile old{file, O_RDWR};
  std::string piece(1 << 20, '\0');
  for (off_t offset = 0;;) {
    const ssize_t size = pread(old.descriptor(), piece.data(), piece.size(), offset);
    if (size < 0) old.fail("read");
    if (size == 0) break;
    old.write({piece.data(), static_cast<std::size_t>(size)}, offset);
    offset += size;
  }
  old.sync();
  old.close();
}

void rename_path(const fs::path& from, const fs::path& to) {
  if (!is_missing(from) && std::rename(from.c_str(), to.c_str()) != 0) fail_at(from, "renamed", errno);
}

void remove_path(const fs::path& path) {
  std::error_code error;
  fs::remove_all(path, error);
  if (error) fail_at(path, "removed", error.value());
}

// EINVAL: the file system cannot sync folders.
void sync_folder(const fs::path& folder) {
  const fs::path name = folder.empty() ? "." : folder;
  if (is_missing(name)) return;
  const DiskFile open{name, O_RDONLY | O_DIRECTORY};
  if (fsync(open.descriptor()) != 0 && errno != EINVAL) open.fail("synced");
}

bool try_to_write(const std::function<void()>& write, const OnFailedWrite& on_failure) {
  try {
    write();
    return true;
  } catch (const StoreError& error) {
    if (!on_failure) throw;
    on_failure(error);
    return false;
  }
}

}  // namespace net
