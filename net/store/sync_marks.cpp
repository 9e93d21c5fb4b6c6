#include "net/store/sync_marks.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <cstring>
#include <string>
#include <string_view>
#include <utility>

#include "core/order/snapshot.hpp"
#include "net/store/sqlite.hpp"
#include "net/store/sync_path.hpp"

namespace net {
namespace {

constexpr std::uint64_t kMarkMagic = 0x736B72616D6C6562;  // "belmarks"
constexpr std::uint64_t kMarkVersion = 3;  // raised with each version of the store, so that older programs refuse it
constexpr std::string_view kAttribute = "user.bellwether.mark.";

// A change of attributes makes the next sync take twice as long. Nobody copies a folder in less time than this.
constexpr std::chrono::milliseconds kAttributeInterval{10};

std::string attribute_of(std::uint64_t number) {
  return std::string(kAttribute) + std::to_string(number);
}

}  // namespace

SyncMarks::SyncMarks(std::filesystem::path file) : file_{std::move(file)} {
  open();
}

SyncMarks::~SyncMarks() {
  close();
}

void SyncMarks::open() {
  descriptor_ = ::open(file_.c_str(), O_RDWR | O_CLOEXEC);
  if (descriptor_ < 0 && errno != ENOENT) fail("opened");
  if (descriptor_ >= 0) born_ns_ = birth();
}

void SyncMarks::close() {
  if (descriptor_ >= 0) ::close(descriptor_);
  descriptor_ = -1;
}

void SyncMarks::fail(const char* what) const {
  throw StoreError(file_.string() + ": cannot be " + what + ": " + std::strerror(errno));
}

std::uint64_t SyncMarks::birth() const {
  struct statx status {};
  if (statx(descriptor_, "", AT_EMPTY_PATH, STATX_BTIME, &status) != 0 || (status.stx_mask & STATX_BTIME) == 0)
    return 0;
  return static_cast<std::uint64_t>(status.stx_btime.tv_sec) * 1'000'000'000 + status.stx_btime.tv_nsec;
}

std::uint64_t SyncMarks::sum_of(const Slot& slot) {
  const std::array<std::uint64_t, 4> counted{slot.magic, slot.version, slot.number, slot.born_ns};
  return core::checksum({reinterpret_cast<const char*>(counted.data()), sizeof counted});
}

SyncMarks::Slot SyncMarks::slot_of(std::uint64_t number) const {
  Slot slot{kMarkMagic, kMarkVersion, number, born_ns_, 0};
  slot.sum = sum_of(slot);
  return slot;
}

void SyncMarks::write_slot(std::size_t index, const Slot& slot) {
  std::array<char, kSlotBytes> block{};
  std::memcpy(block.data(), &slot, sizeof slot);
  if (pwrite(descriptor_, block.data(), block.size(), static_cast<off_t>(index) * kSlotBytes) != kSlotBytes)
    fail("written");
}

// The file gets its name when it is complete.
void SyncMarks::create(std::uint64_t number) {
  close();
  const std::filesystem::path name = std::exchange(file_, file_.string() + ".new");
  ::unlink(file_.c_str());  // what a killed process has left
  if (const int made = ::open(file_.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644); made < 0)
    fail("made");
  else
    ::close(made);
  open();
  for (const std::size_t index : {0U, 1U}) write_slot(index, slot_of(number));
  if (fsync(descriptor_) != 0) fail("written");
  if (std::rename(file_.c_str(), name.c_str()) != 0) fail("renamed");
  file_ = name;
  sync_path(file_.parent_path());
  made_ns_ = born_ns_;
  write_attribute(number);
}

std::optional<std::uint64_t> SyncMarks::newest() {
  if (fdatasync(descriptor_) != 0)
    fail("written");  // a killed process may have left a mark that is not on the disk yet
  struct stat status {};
  if (fstat(descriptor_, &status) != 0) fail("read");
  if (status.st_size != 2 * kSlotBytes) return std::nullopt;
  std::optional<std::uint64_t> newest;
  for (const std::size_t index : {0U, 1U}) {
    Slot slot;
    if (pread(descriptor_, &slot, sizeof slot, static_cast<off_t>(index) * kSlotBytes) != sizeof slot) fail("read");
    if (slot.magic != kMarkMagic || slot.sum != sum_of(slot) || (newest && slot.number < *newest)) continue;
    if (slot.version > kMarkVersion) throw StoreError(file_.string() + ": was written by a newer bellwether");
    newest = slot.number;
    made_ns_ = slot.born_ns;
    next_ = 1 - index;
  }
  if (newest) newest = std::max(*newest, read_attributes());
  return newest;
}

bool SyncMarks::copied() const {
  return made_ns_ != 0 && born_ns_ != 0 && made_ns_ != born_ns_;
}

void SyncMarks::write(std::uint64_t number) {
  write_slot(std::exchange(next_, 1 - next_), slot_of(number));
  if (fdatasync(descriptor_) != 0) fail("written");
  const auto now = std::chrono::steady_clock::now();
  if (now - attribute_written_ < kAttributeInterval) return;
  attribute_written_ = now;
  write_attribute(number);
}

// Attributes need no sync: after a power failure an older one is there, or none. That shows less, but nothing wrong.
void SyncMarks::write_attribute(std::uint64_t number) {
  if (fsetxattr(descriptor_, attribute_of(number).c_str(), "", 0, 0) != 0) return;
  if (attribute_ != 0 && attribute_ != number) fremovexattr(descriptor_, attribute_of(attribute_).c_str());
  attribute_ = number;
}

// Returns the highest number and removes the others: a copy over the file may have brought some.
std::uint64_t SyncMarks::read_attributes() {
  std::array<char, 65'536> names{};  // the most that Linux returns
  const ssize_t size = flistxattr(descriptor_, names.data(), names.size());
  for (std::string_view rest(names.data(), size > 0 ? static_cast<std::size_t>(size) : 0); !rest.empty();) {
    const std::string_view name = rest.substr(0, rest.find('\0'));
    rest.remove_prefix(name.size() + 1);
    if (!name.starts_with(kAttribute)) continue;
    std::uint64_t number = 0;
    std::from_chars(name.data() + kAttribute.size(), name.data() + name.size(), number);
    const std::uint64_t older = std::min(number, attribute_);
    attribute_ = std::max(number, attribute_);
    if (older != 0) fremovexattr(descriptor_, attribute_of(older).c_str());
  }
  return attribute_;
}

}  // namespace net
