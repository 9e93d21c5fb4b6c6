#include "sim/kernel/state/file_times.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <array>
#include <ctime>

namespace tools::program {
namespace {

constexpr std::int64_t kWeek = std::int64_t{7} * 86'400;

}  // namespace

FileTimes::FileTimes(const std::filesystem::path& folder, std::string other) : other_{std::move(other)} {
  std::error_code error;  // the program will fail to start in it
  folder_ = std::filesystem::weakly_canonical(std::filesystem::absolute(folder, error), error);
}

bool FileTimes::covers(const std::string& path) const {
  return is_within(path, folder_) || (!other_.empty() && is_within(path, other_));
}

void FileTimes::note(const std::string& path, core::Duration date) {
  if (covers(path)) noted_[path] = date;
}

void FileTimes::apply() {
  if (noted_.empty()) return;
  const Watchers::Hidden hidden{watchers_};
  for (const auto& [path, date] : noted_) {
    struct stat file {};
    if (lstat(path.c_str(), &file) != 0 || !is_real(file.st_mtim.tv_sec, file.st_mtim.tv_nsec)) continue;
    const timespec time{date.ns / 1'000'000'000, date.ns % 1'000'000'000};
    keep(time);
    utimensat(AT_FDCWD, path.c_str(), std::array{time, time}.data(), AT_SYMLINK_NOFOLLOW);
  }
  noted_.clear();
}

bool FileTimes::is_real(std::int64_t seconds, std::int64_t nanoseconds) const {
  const std::int64_t now = std::time(nullptr);
  return now - kWeek < seconds && seconds <= now + 1 && !kept_.contains({seconds, nanoseconds});
}

void FileTimes::keep(const timespec& time) {
  const std::int64_t now = std::time(nullptr);
  if (now - kWeek < time.tv_sec && time.tv_sec < now + kWeek) kept_.emplace(time.tv_sec, time.tv_nsec);
}

}  // namespace tools::program
