#include "net/store/sync_marks.hpp"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <array>
#include <charconv>
#include <chrono>
#include <string>
#include <string_view>

#include "core/base/check.hpp"
#include "core/order/snapshot.hpp"
#include "net/store/sqlite.hpp"

namespace net {
namespace {

constexpr std::uint64_t kMarkMagic = 0x736B72616D6C6562;  // "belmarks"
constexpr std::uint64_t kMarkVersion = 4;  // raised with each change of the files, so that older programs refuse them
constexpr std::uint64_t kFirstWithRedo = 4;
constexpr off_t kSlotBytes = 4096;  // a sector or more: a torn write does not reach the other slot
constexpr std::string_view kAttribute = "user.bellwether.mark.";

// A change of attributes makes the next sync take twice as long. Nobody copies a folder in less time than this.
constexpr std::chrono::milliseconds kAttributeInterval{10};

std::string attribute_of(std::uint64_t number) {
  return std::string(kAttribute) + std::to_string(number);
}

// ext4 overwrites blocks in place, and each of its syncs flushes the cache of the whole device. Others promise neither.
bool is_on_ext4(int descriptor) {
  struct statfs system {};
  return fstatfs(descriptor, &system) == 0 && system.f_type == EXT4_SUPER_MAGIC;
}

// Hands the changed pages to the device, and does not wait. If that fails, the sync that follows does it.
void begin_writeback(int descriptor) {
  sync_file_range(descriptor, 0, 0, SYNC_FILE_RANGE_WRITE);
}

// True: the device has all changed pages, at least in its cache.
bool finish_writeback(int descriptor) {
  return sync_file_range(descriptor, 0, 0,
                         SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER) == 0;
}

}  // namespace

// As it is in the file. `sum` is as it was in all versions, so that each program can tell a newer one from damage.
struct SyncMarks::Slot {
  std::uint64_t magic = kMarkMagic, version = kMarkVersion, number = 0, born_ns = 0, sum = 0;
  std::uint64_t redo_size = 0, redo_sum = 0;
  std::array<char, kSlotBytes - 7 * sizeof(std::uint64_t)> redo{};

  [[nodiscard]] std::uint64_t sum_of_header() const {
    const std::array counted{magic, version, number, born_ns};
    return core::checksum({reinterpret_cast<const char*>(counted.data()), sizeof counted});
  }
  [[nodiscard]] std::uint64_t sum_of_redo() const { return sum + core::checksum({redo.data(), redo_size}); }
  [[nodiscard]] bool has_header() const { return magic == kMarkMagic && sum == sum_of_header(); }
  // A mark whose redo record is torn is no mark: its batch may never have been synced.
  [[nodiscard]] bool is_whole() const {
    return version < kFirstWithRedo ? redo_size == 0 : redo_size <= kRedoBytes && redo_sum == sum_of_redo();
  }
};

SyncMarks::SyncMarks(const std::string& database) : path_{database + "-marks"}, log_path_{database + "-wal"} {
  require_access(path_);
  if (access(path_.c_str(), F_OK) == 0) open(path_, 0);
}

void SyncMarks::open(const std::filesystem::path& path, int flags) {
  file_.emplace(path, O_RDWR | flags);
  born_ns_ = birth();
  shares_flush_ = is_on_ext4(file_->descriptor());
}

std::uint64_t SyncMarks::birth() const {
  struct statx status {};
  if (statx(file_->descriptor(), "", AT_EMPTY_PATH, STATX_BTIME, &status) != 0 || (status.stx_mask & STATX_BTIME) == 0)
    return 0;
  return static_cast<std::uint64_t>(status.stx_btime.tv_sec) * 1'000'000'000 + status.stx_btime.tv_nsec;
}

void SyncMarks::write_slot(std::size_t index, const Mark& mark) {
  static_assert(sizeof(Slot) == kSlotBytes && kRedoBytes <= sizeof Slot::redo);
  core::check(mark.redo.size() <= kRedoBytes, "a redo record fits into its slot");
  Slot slot{.number = mark.number, .born_ns = born_ns_};
  slot.redo_size = mark.redo.copy(slot.redo.data(), kRedoBytes);
  slot.sum = slot.sum_of_header();
  slot.redo_sum = slot.sum_of_redo();
  file_->write({reinterpret_cast<const char*>(&slot), sizeof slot}, static_cast<off_t>(index) * kSlotBytes);
}

// The file gets its name when it is complete.
void SyncMarks::create(const Mark& mark) {
  const std::filesystem::path fresh = path_.string() + ".new";
  remove_path(fresh);  // what a killed process has left
  open(fresh, O_CREAT);
  for (const std::size_t index : {0U, 1U}) write_slot(index, mark);
  file_->sync();
  file_->close();
  rename_path(fresh, path_);
  sync_folder(path_.parent_path());
  open(path_, 0);
  made_ns_ = born_ns_;
  write_attribute(mark.number);
}

std::optional<Mark> SyncMarks::newest() {
  struct stat status {};
  if (fstat(file_->descriptor(), &status) != 0) file_->fail("read");
  if (status.st_size != 2 * kSlotBytes) return std::nullopt;
  std::optional<Mark> newest;
  for (const std::size_t index : {0U, 1U}) {
    Slot slot;
    if (pread(file_->descriptor(), &slot, sizeof slot, static_cast<off_t>(index) * kSlotBytes) != sizeof slot)
      file_->fail("read");
    if (!slot.has_header() || (newest && slot.number < newest->number)) continue;
    if (slot.version > kMarkVersion)
      throw StoreError(path_.string() + ": was written by a newer bellwether; start the node with that one");
    if (!slot.is_whole()) continue;
    newest = Mark{slot.number, {slot.redo.data(), slot.redo_size}};
    made_ns_ = slot.born_ns;
    next_ = 1 - index;
  }
  if (newest && read_attributes() > newest->number) return Mark{attribute_};
  return newest;
}

bool SyncMarks::copied() const {
  return made_ns_ != 0 && born_ns_ != 0 && made_ns_ != born_ns_;
}

void SyncMarks::write(std::uint64_t number) {
  write_slot(next_, {number});
  file_->sync_data();
  on_synced(number);
}

void SyncMarks::write_with_batch(const Mark& mark, const std::function<void()>& commit) {
  write_slot(next_, mark);
  begin_writeback(file_->descriptor());
  try {
    commit();
  } catch (const StoreError&) {  // as on a full disk: the next start need not redo what has failed
    write_slot(next_, {mark.number - 1});
    throw;
  }
  if (!log_) log_.emplace(log_path_, O_RDWR);
  begin_writeback(log_->descriptor());
  if (!shares_flush_)
    file_->sync_data();
  else if (!finish_writeback(file_->descriptor()))
    file_->fail("synced");
  log_->sync_data();
  on_synced(mark.number);
}

void SyncMarks::on_synced(std::uint64_t number) {
  next_ = 1 - next_;
  const auto now = std::chrono::steady_clock::now();
  if (now - attribute_written_ < kAttributeInterval) return;
  attribute_written_ = now;
  write_attribute(number);
}

// Attributes need no sync: after a power failure an older one is there, or none. That shows less, but nothing wrong.
void SyncMarks::write_attribute(std::uint64_t number) {
  if (fsetxattr(file_->descriptor(), attribute_of(number).c_str(), "", 0, 0) != 0) return;
  if (attribute_ != 0 && attribute_ != number) fremovexattr(file_->descriptor(), attribute_of(attribute_).c_str());
  attribute_ = number;
}

// Returns the highest number and removes the others: a copy over the file may have brought some.
std::uint64_t SyncMarks::read_attributes() {
  std::array<char, 65'536> names{};  // the most that Linux returns
  const ssize_t size = flistxattr(file_->descriptor(), names.data(), names.size());
  for (std::string_view rest(names.data(), size > 0 ? static_cast<std::size_t>(size) : 0); !rest.empty();) {
    const std::string_view name = rest.substr(0, rest.find('\0'));
    rest.remove_prefix(name.size() + 1);
    if (!name.starts_with(kAttribute)) continue;
    std::uint64_t number = 0;
    std::from_chars(name.data() + kAttribute.size(), name.data() + name.size(), number);
    const std::uint64_t older = std::min(number, attribute_);
    attribute_ = std::max(number, attribute_);
    if (older != 0) fremovexattr(file_->descriptor(), attribute_of(older).c_str());
  }
  return attribute_;
}

}  // namespace net
