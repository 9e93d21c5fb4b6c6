#include "tools/live/backup/restore.hpp"

#include <sys/file.h>
#include <sys/stat.h>

#include <ctime>
#include <iomanip>
#include <iostream>

#include "net/backup/restored_group.hpp"
#include "net/member/data_directory.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/live/backup/surviving_folder.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// An empty folder, or one with the remains of a `restore` that was interrupted. What was made for it is removed again
// unless it has got a file.
class RestoreTarget {
 public:
  explicit RestoreTarget(const fs::path& folder) : scratch_{folder / net::kRestoreScratch} {
    for (fs::path next = fs::absolute(folder); !fs::exists(fs::symlink_status(next)); next = next.parent_path())
      made_.push_back(next);
    make_folders(folder);
    const FolderLock unused{folder};
    if (flock(lock_.emplace(folder, O_RDONLY | O_DIRECTORY).descriptor(), LOCK_EX | LOCK_NB) != 0 &&
        errno == EWOULDBLOCK)
      throw BadInput("bellwether: " + folder.string() + ": another `restore` writes to it. Nothing was changed");
    if (fs::exists(folder / net::kRestoreFile))
      throw BadInput("bellwether: " + folder.string() +
                     ": is not empty: an earlier `restore` has prepared it. Start a node " +
                     "with it, or empty it first. Nothing was changed");
    std::vector<fs::path> remains;
    for (const fs::directory_entry& entry : fs::directory_iterator(folder))
      if (net::is_of_unfinished_restore(entry.path().filename()))
        remains.push_back(entry);
      else if (entry.path().filename() != "lost+found" && entry.path().filename() != "lock")
        throw BadInput("bellwether: " + folder.string() +
                       ": is not empty; give a new folder with --data. Nothing was changed");
    for (const fs::path& one : remains) fs::remove_all(one);
  }
  ~RestoreTarget() {
    std::error_code ignored;
    fs::remove_all(scratch_, ignored);
    for (const fs::path& folder : made_) fs::remove(folder, ignored);
  }
  RestoreTarget(const RestoreTarget&) = delete;
  RestoreTarget& operator=(const RestoreTarget&) = delete;

  [[nodiscard]] const fs::path& scratch() const { return scratch_; }

 private:
  fs::path scratch_;
  std::optional<net::DiskFile> lock_;
  std::vector<fs::path> made_;  // the innermost first
};

void print_loss(const net::Backup& backup, bool from_folder) {
  if (from_folder) {
    std::cout << "May be lost: events that the others acknowledged without " << inert_text(backup.member)
              << ", which was perhaps behind, cut off or down.\n"
              << "Its last entries are kept, also those that were never acknowledged.\n";
    return;
  }
  const auto time = static_cast<std::time_t>(backup.time);
  std::tm utc{};
  gmtime_r(&time, &utc);
  std::cout << "May be lost: all events that were acknowledged after the backup began, at "
            << std::put_time(&utc, "%F %T") << " UTC.\n";
}

void prepare_folder(const RestoreOptions& options) {
  const bool from_folder = fs::is_directory(options.source);
  const RestoreTarget target{options.data};
  BackupCopy copy{fs::path(options.data) / net::kRestoreFile};
  if (from_folder)
    copy_surviving_folder(options.source, target.scratch(), copy);
  else
    net::read_in_pieces(options.source == "-" ? "/dev/stdin" : options.source,
                        [&](std::string_view bytes) { copy.add(bytes); });
  const net::Backup backup = copy.finish();
  std::cout << inert_text(options.data + ": " + copy.describe(backup));
  print_loss(backup, from_folder);
  std::cout << "Start the first member with this --data, --group " << inert_text(backup.group)
            << " and the group's settings. It founds a group with a\n"
            << "new id, which refuses the old members. Further members join it with empty folders.\n";
  std::cerr << copy.truncation_warning(backup);
}

}  // namespace

void restore(const RestoreOptions& options) {
  umask(077);
  try {
    prepare_folder(options);
  } catch (const net::BadBackup& bad) {
    throw BadInput("bellwether: " + options.source + ": " + bad.what() +
                   ". Nothing was changed; use another backup or member");
  } catch (const net::StoreError& error) {
    throw BadInput(std::string("bellwether: ") + error.what());
  } catch (const fs::filesystem_error& error) {
    throw BadInput("bellwether: " + error.path1().string() + ": " + error.code().message() + ". Nothing was changed");
  }
}

}  // namespace tools
