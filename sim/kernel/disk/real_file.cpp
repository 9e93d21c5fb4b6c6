#include "sim/kernel/disk/real_file.hpp"

#include <cstring>
#include <filesystem>

#include "core/base/bad_input.hpp"
#include "sim/kernel/state/file.hpp"

namespace tools::program {

void need_real_disk(bool worked) {
  if (!worked)
    throw BadInput("bellwether: the files of a node cannot be kept or restored (" + std::string{std::strerror(errno)} +
                   "); set TMPDIR to a local file system with free space");
}

RealFile::RealFile(const std::string& path, int mode) : file_{open(path.c_str(), mode | O_CLOEXEC)} {
  struct stat about {};
  if (!file_ && stat(path.c_str(), &about) == 0) {
    chmod(path.c_str(), S_IRUSR | S_IWUSR);
    file_ = Descriptor{open(path.c_str(), mode | O_CLOEXEC)};
    chmod(path.c_str(), about.st_mode);
  }
  need_real_disk(static_cast<bool>(file_));
}

RealFile RealFile::reopened(int mode) const {
  return RealFile{path_in_host(file_), mode};
}

struct stat RealFile::status() const {
  struct stat about {};
  need_real_disk(fstat(file_.get(), &about) == 0);
  return about;
}

std::string RealFile::path() const {
  constexpr std::string_view kRemoved = " (deleted)";
  std::error_code too_long;
  std::string path = std::filesystem::read_symlink(path_in_host(file_), too_long);
  if (path.ends_with(kRemoved)) path.resize(path.size() - kRemoved.size());
  return path;
}

std::string RealFile::read(ByteRange range) const {
  std::string bytes(static_cast<std::size_t>(range.size()), '\0');
  need_real_disk(bytes.empty() || pread(file_.get(), bytes.data(), bytes.size(), range.from) >= 0);
  return bytes;
}

off_t RealFile::end_of_hole(off_t from) const {
  const off_t data = lseek(file_.get(), from, SEEK_DATA);
  return data < 0 && errno == ENXIO ? kLargestFile : std::max(data, from);
}

void RealFile::write(off_t at, std::string_view bytes) const {
  need_real_disk(pwrite(file_.get(), bytes.data(), bytes.size(), at) == std::ssize(bytes));
}

void RealFile::resize(off_t size) const {
  need_real_disk(ftruncate(file_.get(), size) == 0);
}

}  // namespace tools::program
