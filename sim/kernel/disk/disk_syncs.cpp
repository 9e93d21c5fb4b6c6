// The part of the DiskLayer for syncs and mappings. No sync reaches the real disk.
#include <sys/mman.h>

#include "sim/kernel/disk/disk_layer.hpp"
#include "sim/kernel/disk/file_pattern.hpp"
#include "sim/kernel/disk/write_errors.hpp"
#include "sim/kernel/tracee/memory_map.hpp"

namespace tools::program {

std::optional<Outcome> DiskLayer::wait_while_hung(const Call& call) {
  if (!disk_.hangs()) return std::nullopt;
  return Wait{.what = SyncWait{},
              .until = call.machine.clock.now() + kLookAgain,
              .at_end = Resume::handle_again,
              .interruptible = false};
}

std::optional<Outcome> DiskLayer::sync(const Call& call) {
  SyncWait sync;
  if (call.which() == SYS_sync || call.which() == SYS_syncfs) {
    sync.parts.push_back({.what = SyncWait::Of::all});
  } else if (const OpenFile& open = file_of(call); S_ISDIR(open.about.st_mode) || S_ISREG(open.about.st_mode)) {
    add_to_sync(sync, open, {}, call.which() == SYS_fdatasync);
  } else {
    return std::nullopt;
  }
  if (!sync.parts.empty()) record_call(call, "sync", sync.parts.front().path);
  return begin_sync(call, std::move(sync), 0);
}

std::optional<Outcome> DiskLayer::sync_mapping(const Call& call) {
  const ByteRange wanted = range_of(call.argument(0), call.argument(1)).whole_blocks();
  if ((call.number(2) & ~MS_INVALIDATE) != MS_SYNC || call.argument(0) % kBlockSize != 0) return std::nullopt;
  SyncWait sync;
  off_t mapped = 0;
  for (const Mapping& one : read_mappings(call.thread.id)) {
    const ByteRange part = wanted.within(range_of(one.begin, one.end - one.begin));
    mapped += part.size();
    if (part.empty() || !one.rights.ends_with('s') || !has(one.path)) continue;
    const auto shift = static_cast<off_t>(one.offset - one.begin);
    sync.parts.push_back({one.path, std::stoul(one.inode), part.from + shift, part.to + shift, true});
  }
  if (!sync.parts.empty()) record_call(call, "sync", sync.parts.front().path);
  return begin_sync(call, std::move(sync), mapped == wanted.size() ? 0 : -ENOMEM);
}

void DiskLayer::add_to_sync(SyncWait& sync, const OpenFile& open, ByteRange range, bool only_data) const {
  std::string path = real_path(open);
  if (S_ISDIR(open.about.st_mode)) {
    if (!has(path)) path.insert(0, directory_.copies().root());  // its new names are there
    if (struct stat about{}; has(path) && stat(path.c_str(), &about) == 0)
      sync.parts.push_back({.path = path, .inode = about.st_ino, .what = SyncWait::Of::names});
  } else if (has(path)) {
    sync.parts.push_back({std::move(path), open.about.st_ino, range.from, range.to, only_data});
  }
}

Outcome DiskLayer::begin_sync(const Call& call, SyncWait sync, long result) {
  if (sync.parts.empty()) return Answer{result};
  const std::optional<core::Duration> latency = start_sync(sync);
  if (!latency) return *wait_while_hung(call);
  if (disk_.instant()) return Answer{end_sync(call, sync, result)};
  return Wait{
      .what = std::move(sync), .until = call.machine.clock.now() + *latency, .answer = result, .interruptible = false};
}

long DiskLayer::end_sync(const Call& call, const SyncWait& sync, long result) {
  if (sync.parts.empty()) return result;
  bool failed = !finish_sync(call.machine, sync);
  if (!failed_patterns_.empty() && call.roles()[0] == Role::descriptor) failed |= take_write_error(file_of(call).file);
  return failed && call.which() != SYS_sync ? -EIO : result;
}

std::optional<core::Duration> DiskLayer::start_sync(SyncWait& sync) {
  if (disk_.hangs()) return std::nullopt;
  if (const JournalInUse own = journal()) {
    for (const SyncWait::Part& part : sync.parts) {
      if (part.what == SyncWait::Of::all) own->find_mapped_writes();
      own->find_mapped_writes(part.inode, {part.from, part.to});
    }
    sync.until = own->mark();
  }
  return disk_.begin_sync();
}

bool DiskLayer::finish_sync(const Machine& machine, const SyncWait& sync) {
  const JournalInUse own = journal();
  if (!own) return true;
  bool succeeded = true;
  for (const SyncWait::Part& part : sync.parts) succeeded &= sync_part(machine, sync, part);
  return succeeded;
}

std::vector<sim::Disk::SyncError> DiskLayer::errors_of(const std::string& path) const {
  std::vector<sim::Disk::SyncError> errors = disk_.failing();
  std::erase_if(errors, [&](const sim::Disk::SyncError& error) {
    return spent_errors_.contains(error.injection) ||
           (!path.empty() && !file_matches(error.file, records_.name_of(path)));
  });
  return errors;
}

bool DiskLayer::sync_part(const Machine& machine, const SyncWait& sync, const SyncWait::Part& part) {
  Journal& own = *directory_.journal();
  if (const auto errors = errors_of(part.path); !errors.empty()) {
    const std::optional<Loss> loss = own.fail_sync(part.inode, {part.from, part.to}, sync.until);
    if (loss) report_write_error(machine, part.inode);
    if (loss || part.what != SyncWait::Of::files) {
      for (const sim::Disk::SyncError& error : errors) {
        failed_patterns_.insert(error.file);
        if (error.once) spent_errors_.insert(error.injection);
      }
      records_.on_failed_sync(part.path, loss);
      return false;
    }
  }
  if (part.what == SyncWait::Of::all) own.sync_all(sync.until);
  if (part.what == SyncWait::Of::names) own.sync_directory(part.inode, sync.until);
  if (part.what == SyncWait::Of::files) own.sync_file(part.inode, {part.from, part.to}, part.only_data, sync.until);
  return true;
}

// --- Mappings.

std::optional<Outcome> DiskLayer::watch_mapping(const Call& call) {
  if (!journal() || (call.number(3) & MAP_SHARED) == 0 || (call.number(2) & PROT_WRITE) == 0) return std::nullopt;
  if (const SharedFile open = file_at(call, call.number(4)); has(*open)) {
    if (journal()->watched_files() == Journal::kMostFiles) check_mappings(call.machine);
    journal()->watch(path_in_host(open->file), open->about.st_ino);
  }
  return std::nullopt;
}

// So a write through a mapping is dated less than a second too early.
void DiskLayer::before_step(Machine& machine) {
  if (directory_.journal() == nullptr || records_.now() < next_check_) return;
  next_check_ = records_.now() + core::Duration::s(1);
  if (journal()->watched_files() > 0) check_mappings(machine);
  for (const std::string& path : journal()->take_unwatched())
    machine.warnings->add({.what = "maps more than 256 MiB of data or 256 files, so its writes to " +
                                   records_.name_of(path) + " through mmap are never lost",
                           .nodes = {machine.name},
                           .first = records_.now()});
}

void DiskLayer::check_mappings(Machine& machine) {
  std::set<ino_t> mapped;
  std::set<const Process*> seen;
  for (const auto& thread : machine.threads.all())
    if (seen.insert(thread->process).second)
      for (const Mapping& one : read_mappings(thread->id))
        if (one.rights.ends_with('s') && has(one.path)) mapped.insert(std::stoul(one.inode));
  journal()->find_mapped_writes();
  journal()->watch_only(mapped);
}

}  // namespace tools::program
