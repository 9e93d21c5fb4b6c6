#include "net/record/recording_file.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <bit>
#include <cerrno>
#include <cstring>
#include <system_error>

#include "net/record/format.hpp"

namespace net {
namespace {

[[noreturn]] void fail(int error) {
  throw std::system_error(error, std::generic_category());
}

// Writes zeros in one call, so that the page cache holds the file in large folios: these cost the disk's driver less
// than single pages.
int write_at_once(int file, std::size_t size) {
  const std::string nothing(size, '\0');
  const ssize_t written = ::pwrite(file, nothing.data(), size, 0);
  return written == static_cast<ssize_t>(size) ? 0 : written < 0 ? errno : ENOSPC;
}

// Creates a file of `size` bytes, reserves its room on the disk and maps it.
char* mapped(const std::string& path, std::size_t size) {
  const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (file < 0) fail(errno);
  int error = ::posix_fallocate(file, 0, static_cast<off_t>(size));
  if (error == 0) error = write_at_once(file, size);
  void* memory = error == 0 ? ::mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0) : MAP_FAILED;
  if (error == 0 && memory == MAP_FAILED) error = errno;
  ::close(file);
  if (error == 0) return static_cast<char*>(memory);
  ::unlink(path.c_str());
  fail(error);
}

// Turns O_DIRECT on or off. False: the file system does not support it.
bool set_direct(int file, bool direct) {
  const int flags = ::fcntl(file, F_GETFL);
  return ::fcntl(file, F_SETFL, direct ? flags | O_DIRECT : flags & ~O_DIRECT) == 0;
}

bool is_direct(int file) {
  return (::fcntl(file, F_GETFL) & O_DIRECT) != 0;
}

}  // namespace

RecordingFile::RecordingFile(int file, const std::string& path, std::size_t block)
    : file_{file}, tail_path_{RecordingTail::path_of(path)}, block_{block} {
  try {
    tail_ = mapped(tail_path_, RecordingTail::kHead + 2 * block);
  } catch (const std::system_error&) {
    ::close(file_);
    throw;
  }
  set_direct(file_, true);
  put_fixed(tail_ + RecordingTail::kBlockAt, block_, 8);
  std::copy(RecordingTail::kMagic.begin(), RecordingTail::kMagic.end(), tail_);
}

RecordingFile::~RecordingFile() {
  try {
    set_direct(file_, false);
    if (!broken_) write(end_ / block_ * block_, end_);
    if (!broken_) ::unlink(tail_path_.c_str());
  } catch (const std::system_error&) {  // the rest stays in the tail
  }
  ::munmap(tail_, RecordingTail::kHead + 2 * block_);
  ::close(file_);
}

void RecordingFile::append(std::string_view bytes) {
  std::uint64_t end = end_;
  while (!bytes.empty()) {
    const std::size_t part = std::min<std::size_t>(bytes.size(), block_ - end % block_);
    std::memcpy(place(end), bytes.data(), part);
    bytes.remove_prefix(part);
    end += part;
    if (end % block_ != 0) continue;
    write(end - block_, end);
    advance(end);  // frees the half that the next block will use
  }
  advance(end);
}

// The length is stored atomically, after the bytes that it covers: the process may be killed at any instruction.
void RecordingFile::advance(std::uint64_t end) {
  static_assert(std::endian::native == std::endian::little);
  end_ = end;
  std::atomic_ref(*reinterpret_cast<std::uint64_t*>(tail_ + RecordingTail::kEndAt))
      .store(end, std::memory_order_release);
}

// REQUIRES: both are in one block.
void RecordingFile::write(std::uint64_t from, std::uint64_t to) {
  while (from < to) {
    const ssize_t written = ::pwrite(file_, place(from), to - from, static_cast<off_t>(from));
    if (written > 0) {
      from += static_cast<std::uint64_t>(written);
    } else if (written < 0 && errno == EINVAL && is_direct(file_)) {
      set_direct(file_, false);
    } else if (written == 0 || errno != EINTR) {
      broken_ = true;
      fail(written == 0 ? ENOSPC : errno);
    }
  }
}

}  // namespace net
