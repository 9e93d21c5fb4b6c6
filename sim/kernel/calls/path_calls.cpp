// Calls that name a file: opening, looking at and changing files. The kernel makes them. The host translates the
// process ids in paths below /proc, and keeps the times of the program's files virtual (file_times.hpp).
#include <fcntl.h>
#include <linux/seccomp.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <cerrno>
#include <filesystem>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/files/fifo.hpp"

namespace tools::program {
namespace {

void note_with_folder(const Call& call, const std::string& path) {
  note_file(call, path);
  note_file(call, path.substr(0, path.rfind('/')));
}

bool changes_unwatched(const Call& call) {
  return !call.process().lookups_seen && call.machine.file_times->any_noted();
}

// The host cannot set all times of a file. Those that are still real read as the time of its last change.
void hide_real_times(const FileTimes& times, struct stat& file) {
  for (timespec* time : {&file.st_atim, &file.st_ctim})
    if (times.is_real(time->tv_sec, time->tv_nsec)) *time = file.st_mtim;
}

void hide_real_times(const FileTimes& times, struct statx& file) {
  for (statx_timestamp* time : {&file.stx_atime, &file.stx_btime, &file.stx_ctime})
    if (times.is_real(time->tv_sec, time->tv_nsec)) *time = file.stx_mtime;
}

}  // namespace

bool must_watch_lookups(const Call& call) {
  if (call.process().lookups_seen) return false;
  if (call.machine.has_fifo || !call.process().polled_files.empty() || call.program().streams.has_printed())
    return true;
  if (call.thread.call.orig_rax != SYS_getpid) return false;
  // Every shell asks for its id, and version managers start dozens of them before the program.
  const std::filesystem::path program = std::filesystem::path{proc_link(call, "exe")}.filename();
  return program != "bash" && program != "dash";
}

Outcome watch_lookups(const Call& call) {
  const std::span<const sock_filter> filter = call.machine.lookup_filter;
  const std::size_t size = filter.size() * sizeof(sock_filter);
  Thread& thread = call.thread;
  const Address at = push_text(thread.id, thread.call, std::string(sizeof(sock_fprog) + size, '\0'));
  write_value(thread.id, at, std::array<Address, 2>{filter.size(), at + sizeof(sock_fprog)});
  write_memory(thread.id, at + sizeof(sock_fprog), filter.data(), size);
  call.change_to(SYS_seccomp);
  call.argument(0) = SECCOMP_SET_MODE_FILTER, call.argument(1) = SECCOMP_FILTER_FLAG_TSYNC, call.argument(2) = at;
  call.process().lookups_seen = true;
  thread.on_return = [&thread](long /*result*/) { write_registers(thread.id, before_call(thread.stopped)); };
  return MakeCall{};
}

Outcome change_names(const Call& call) {
  call.machine.file_times->apply();  // while the old names are there
  for (int argument = 0; argument < Roles::kArguments; ++argument)
    if (call.roles().is_path(argument)) note_with_folder(call, resolve(call, named_at(call, argument)));
  return changes_unwatched(call) ? watch_lookups(call) : MakeCall{};
}

Outcome look_up(const Call& call) {
  if (call.layers().view != nullptr) return MakeCall{};
  const int path = first_named(call).path;
  translate_ids(call, path, read_text(call.thread.id, call.argument(path)));
  return MakeCall{};
}

Outcome read_link(const Call& call) {
  const int path = first_named(call).path;
  if (read_text(call.thread.id, call.argument(path)) != "/proc/self") return look_up(call);
  const std::string id = std::to_string(call.process().shown_id).substr(0, call.argument(path + 2));
  if (!write_memory(call.thread.id, call.argument(path + 1), id.data(), id.size())) return Answer{-EFAULT};
  return Answer{static_cast<long>(id.size())};
}

Outcome open_file(const Call& call) {
  if (std::optional<Outcome> outcome = open_fifo(call)) return std::move(*outcome);
  const int flags = open_flags(call);
  if ((flags & (O_ACCMODE | O_CREAT | O_TRUNC | O_NOFOLLOW)) == 0) return look_up(call);
  const std::string path = resolve(call, first_named(call));
  if (path.starts_with(kJavaCountersPrefix)) return Answer{-EACCES};
  Machine& machine = call.machine;
  machine.file_times->apply();
  note_with_folder(call, path);
  if (changes_unwatched(call)) return watch_lookups(call);
  if (machine.is_server() && !path.starts_with("/proc/")) return MakeCall{};
  // It may be stderr under another name, which is a file that has to behave as a pipe does.
  if ((flags & O_TRUNC) != 0) call.program().streams.read_log(machine.clock.now(), false);
  after_call(call, [&process = call.process()](long opened) {
    const Descriptor file = copy_file(process, static_cast<int>(opened));
    struct stat about {};
    if (!file || fstat(file.get(), &about) != 0) return;
    if (process.program->streams.is_log(about)) fcntl(file.get(), F_SETFL, O_APPEND);
  });
  return MakeCall{};
}

Outcome read_status(const Call& call) {
  FileTimes& times = *call.machine.file_times;
  const std::string path = resolve(call, first_named(call));
  if (!times.covers(path)) return MakeCall{};
  times.apply();
  note_file(call, path);  // it may have changed unseen, through shared memory
  times.apply();
  change_status(call, [&times](auto& status) { hide_real_times(times, status); });
  return MakeCall{};
}

// The folder does not outlive the run, so nothing has to reach the real disk.
Outcome sync_file(const Call& call) {
  if (call.machine.file_times->covers(resolve(call, kByDescriptor))) return Answer{};
  return MakeCall{};
}

Outcome set_times(const Call& call) {
  for (const timespec& time : read_value<std::array<timespec, 2>>(call.thread.id, call.argument(2)))
    call.machine.file_times->keep(time);
  return change_names(call);
}

Outcome make_node(const Call& call) {
  call.machine.has_fifo = true;
  return change_names(call);
}

}  // namespace tools::program
