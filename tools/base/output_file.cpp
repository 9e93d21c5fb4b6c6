#include "tools/base/output_file.hpp"

#include <unistd.h>

#include <fcntl.h>
#include <cerrno>
#include <charconv>
#include <cstring>

#include "tools/base/exit_code.hpp"

namespace tools {
namespace fs = std::filesystem;

namespace {

// "/dev/fd/3", "/dev/stdout": a file that is open already. Opened again by its name, it would be written from its start
// again, over what is there.
std::FILE* open_again(const std::string& path) {
  constexpr std::string_view kDescriptors = "/dev/fd/";
  int number = path == "-" || path == "/dev/stdout" ? STDOUT_FILENO : path == "/dev/stderr" ? STDERR_FILENO : -1;
  if (path.starts_with(kDescriptors))
    std::from_chars(path.data() + kDescriptors.size(), path.data() + path.size(), number);
  const int copy = number < 0 ? -1 : dup(number);
  return copy < 0 ? std::fopen(path.c_str(), "wb") : fdopen(copy, "wb");
}

// A file without a name leaves nothing behind, however the program ends. Null where that cannot be had.
std::FILE* open_unnamed(const fs::path& folder) {
  if (access("/proc/self/fd", X_OK) != 0) return nullptr;  // by which it gets its name
  const int number = open((folder / ".").c_str(), O_TMPFILE | O_WRONLY | O_CLOEXEC, 0666);
  return number < 0 ? nullptr : fdopen(number, "wb");
}

bool give_name(std::FILE* file, const fs::path& name) {
  const std::string path = "/proc/self/fd/" + std::to_string(fileno(file));
  return linkat(AT_FDCWD, path.c_str(), AT_FDCWD, name.c_str(), AT_SYMLINK_FOLLOW) == 0;
}

}  // namespace

bool OutputFile::is_in_place(const std::string& path) {
  std::error_code ignored;
  const fs::file_status status = fs::status(path, ignored);
  const bool special = fs::exists(status) && !fs::is_regular_file(status) && !fs::is_directory(status);
  return special || path == "-" || path.starts_with("/dev/std") || path.starts_with("/dev/fd/");
}

OutputFile::OutputFile(const std::string& path) : path_(path), target_(path) {
  std::error_code ignored;
  if (fs::is_directory(target_, ignored)) {
    errno = EISDIR;
    fail();
  }
  if (is_in_place(path)) {
    file_.reset(open_again(path));
  } else {
    if (fs::exists(target_, ignored)) target_ = fs::canonical(target_, ignored);
    temporary_ = target_.string() + ".part" + std::to_string(getpid());
    file_.reset(std::fopen(temporary_.c_str(), "wb"));
  }
  if (file_ == nullptr) fail();
  if (std::FILE* other = temporary_.empty() ? nullptr : open_unnamed(target_.parent_path())) {
    file_.reset(other);
    fs::remove(temporary_, ignored);  // it has shown that the name is possible
    unnamed_ = true;
  }
}

OutputFile::~OutputFile() {
  std::error_code ignored;
  if (file_ != nullptr && !temporary_.empty()) fs::remove(temporary_, ignored);
}

void OutputFile::write(std::string_view bytes) {
  if (error_ == 0 && std::fwrite(bytes.data(), 1, bytes.size(), file_.get()) != bytes.size()) error_ = errno;
}

void OutputFile::commit() {
  errno = error_;
  if (std::fflush(file_.get()) != 0 || std::ferror(file_.get()) != 0) fail();
  if (unnamed_ && !give_name(file_.get(), temporary_)) fail();
  if (!temporary_.empty() && std::rename(temporary_.c_str(), target_.c_str()) != 0) fail();
  file_.reset();
}

void OutputFile::commit_durably() {
  if (temporary_.empty()) return commit();
  if (std::fflush(file_.get()) != 0 || fsync(fileno(file_.get())) != 0) fail();
  commit();
  const std::unique_ptr<std::FILE, Close> folder{std::fopen((target_.parent_path() / ".").c_str(), "r")};
  if (folder != nullptr && fsync(fileno(folder.get())) != 0 && errno != EINVAL) fail();
}

void OutputFile::fail() const {
  throw BadInput(path_ + ": cannot be written: " + std::strerror(errno));
}

}  // namespace tools
