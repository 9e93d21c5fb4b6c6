// Calls that name a file: opening, looking at and changing files. The kernel makes them. The host translates the
// process ids in paths below /proc, and keeps the times of the program's files virtual (file_times.hpp).
#include <fcntl.h>
#include <linux/seccomp.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <cerrno>
#include <charconv>
#include <filesystem>

#include "sim/process/calls/calls.hpp"
#include "sim/process/tracee/call_filter.hpp"

namespace tools::program {
namespace {

// The program knows its processes and threads by other ids than the kernel does.
void translate_ids(const Call& call, int argument, const std::string& given) {
  if (!given.starts_with("/proc/")) return;
  std::filesystem::path real;
  for (const std::filesystem::path& part : std::filesystem::path{given}) {
    const std::string& text = part.native();
    pid_t shown = 0;
    const bool is_id = std::from_chars(text.data(), text.data() + text.size(), shown).ptr == text.data() + text.size();
    const Thread* const thread = is_id ? call.machine.threads.find_shown(shown) : nullptr;
    real /= thread != nullptr ? std::to_string(thread->id) : text;
  }
  if (real != given) call.argument(argument) = call.machine.clock.lend(argument, real.native());
}

void note_file(const Call& call, const std::string& path) {
  const VirtualClock& clock = call.machine.clock;
  call.machine.file_times.note(path, clock.now() - core::Instant{} + clock.start_of(CLOCK_REALTIME));
}

void note_with_folder(const Call& call, const std::string& path) {
  note_file(call, path);
  note_file(call, path.substr(0, path.rfind('/')));
}

bool changes_unwatched(const Call& call) {
  return !call.process().lookups_seen && call.machine.file_times.any_noted();
}

template <Named... Where>
Outcome change_names(const Call& call) {
  call.machine.file_times.apply();  // while the old names are there
  (note_with_folder(call, resolve(call, Where)), ...);
  return changes_unwatched(call) ? watch_lookups(call) : MakeCall{};
}

template <Named Where>
Outcome look_up(const Call& call) {
  translate_ids(call, Where.path, read_text(call.thread.id, call.argument(Where.path)));
  return MakeCall{};
}

template <Named Where>
Outcome read_link(const Call& call) {
  if (read_text(call.thread.id, call.argument(Where.path)) != "/proc/self") return look_up<Where>(call);
  const std::string id = std::to_string(call.process().shown_id).substr(0, call.argument(Where.path + 2));
  if (!write_memory(call.thread.id, call.argument(Where.path + 1), id.data(), id.size())) return Answer{-EFAULT};
  return Answer{static_cast<long>(id.size())};
}

template <Named Where>
Outcome open_file(const Call& call) {
  const int flags = call.number(Where.path + 1);
  if ((flags & (O_ACCMODE | O_CREAT | O_NOFOLLOW)) == 0) return look_up<Where>(call);
  const std::string path = resolve(call, Where);
  // Here Java looks for the processes of others, and shows its own state. It does without if it cannot.
  if (path.starts_with("/tmp/hsperfdata_")) return Answer{-EACCES};
  Machine& machine = call.machine;
  machine.file_times.apply();
  note_with_folder(call, path);
  if (changes_unwatched(call)) return watch_lookups(call);
  // It may be stderr under another name, which is a file that has to behave as a pipe does.
  if ((flags & O_TRUNC) != 0) machine.streams.read_log(machine.clock.now(), false);
  const bool shares = path.starts_with(SharedMemory::kFolder) && access(path.c_str(), F_OK) != 0;
  after_call(call, [&machine, &process = call.process(), shares](long opened) {
    const Descriptor file = copy_file(process, static_cast<int>(opened));
    struct stat about {};
    if (!file || fstat(file.get(), &about) != 0) return;
    if (shares) machine.shared_memory.add(about);
    if (machine.streams.is_log(about)) fcntl(file.get(), F_SETFL, O_APPEND);
  });
  return MakeCall{};
}

// The host cannot set all times of a file. Those that are still real read as the time of its last change.
void hide_real_times(struct stat& file) {
  for (timespec* time : {&file.st_atim, &file.st_ctim})
    if (FileTimes::is_real(time->tv_sec)) *time = file.st_mtim;
}

void hide_real_times(struct statx& file) {
  for (statx_timestamp* time : {&file.stx_atime, &file.stx_btime, &file.stx_ctime})
    if (FileTimes::is_real(time->tv_sec)) *time = file.stx_mtime;
}

template <Named Where, int Result, class Status = struct stat>
Outcome read_status(const Call& call) {
  FileTimes& times = call.machine.file_times;
  const std::string path = resolve(call, Where);
  if (!times.covers(path)) return MakeCall{};
  times.apply();
  note_file(call, path);  // it may have changed unseen, through shared memory
  times.apply();
  after_call(call, [id = call.thread.id, at = call.argument(Result)](long failed) {
    if (failed != 0) return;
    auto status = read_value<Status>(id, at);
    hide_real_times(status);
    write_value(id, at, status);
  });
  return MakeCall{};
}

template <int First, int Last = First>
Outcome close_between(const Call& call) {
  return close_files(call, static_cast<unsigned>(call.number(First)), static_cast<unsigned>(call.number(Last)));
}

// The folder does not outlive the run, so nothing has to reach the real disk.
Outcome sync_file(const Call& call) {
  if (call.machine.file_times.covers(resolve(call, kByDescriptor))) return Answer{};
  return MakeCall{};
}

}  // namespace

std::string proc_link(const Call& call, const std::string& name) {
  std::error_code error;  // the kernel will refuse the call
  return std::filesystem::read_symlink("/proc/" + std::to_string(call.thread.id) + "/" + name, error);
}

std::string whole_path(const Call& call, Named named, std::string path) {
  if (!path.starts_with('/')) {
    const int from = named.descriptor < 0 ? AT_FDCWD : call.number(named.descriptor);
    path = proc_link(call, from == AT_FDCWD ? "cwd" : "fd/" + std::to_string(from)) + "/" + path;
  }
  if (path.find("/.") != std::string::npos) path = std::filesystem::path{path}.lexically_normal();
  while (path.size() > 1 && path.back() == '/') path.pop_back();
  return path;
}

std::string resolve(const Call& call, Named named) {
  const std::string path = named.path < 0 ? "" : read_text(call.thread.id, call.argument(named.path));
  translate_ids(call, named.path, path);
  return whole_path(call, named, path);
}

Outcome change_file(const Call& call) {
  note_file(call, resolve(call, kByDescriptor));
  return MakeCall{};
}

bool must_watch_lookups(const Call& call) {
  if (call.process().lookups_seen) return false;
  if (!call.machine.layers.empty() || call.machine.streams.has_printed()) return true;
  if (call.thread.call.orig_rax != SYS_getpid) return false;
  // Every shell asks for its id, and version managers start dozens of them before the program.
  const std::filesystem::path program = std::filesystem::path{proc_link(call, "exe")}.filename();
  return program != "bash" && program != "dash";
}

Outcome watch_lookups(const Call& call) {
  constexpr Address kCallInstruction = 2;  // bytes
  std::vector<long> numbers;
  for (const CallHandler& one : lookup_calls()) numbers.push_back(one.number);
  const std::vector<sock_filter> filter = make_added_filter(numbers);
  const std::size_t size = filter.size() * sizeof(sock_filter);
  Thread& thread = call.thread;
  const Address at = push_text(thread.id, thread.call, std::string(sizeof(sock_fprog) + size, '\0'));
  write_value(thread.id, at, std::array<Address, 2>{filter.size(), at + sizeof(sock_fprog)});
  write_memory(thread.id, at + sizeof(sock_fprog), filter.data(), size);
  call.change_to(SYS_seccomp);
  call.argument(0) = SECCOMP_SET_MODE_FILTER, call.argument(1) = SECCOMP_FILTER_FLAG_TSYNC, call.argument(2) = at;
  call.process().lookups_seen = true;
  thread.on_return = [&thread](long /*result*/) {
    Registers again = thread.stopped;
    again.rax = again.orig_rax, again.rip -= kCallInstruction;
    write_registers(thread.id, again);
  };
  return MakeCall{};
}

std::span<const CallHandler> lookup_calls() {
  constexpr long kAccessWithFlags = 439;  // SYS_faccessat2, which older headers lack
  static constexpr std::array kCalls = {timeless(SYS_open, open_file<kByPath>),
                                        timeless(SYS_openat, open_file<kByBoth>),
                                        timeless(SYS_stat, read_status<kByPath, 1>),
                                        timeless(SYS_lstat, read_status<kByPath, 1>),
                                        timeless(SYS_fstat, read_status<kByDescriptor, 1>),
                                        timeless(SYS_newfstatat, read_status<kByBoth, 2>),
                                        timeless(SYS_statx, read_status<kByBoth, 4, struct statx>),
                                        timeless(SYS_access, look_up<kByPath>),
                                        timeless(SYS_faccessat, look_up<kByBoth>),
                                        timeless(kAccessWithFlags, look_up<kByBoth>),
                                        timeless(SYS_chdir, look_up<kByPath>),
                                        timeless(SYS_close, close_between<0>),
                                        timeless(SYS_close_range, close_between<0, 1>),
                                        timeless(SYS_dup2, close_between<1>),
                                        timeless(SYS_dup3, close_between<1>),
                                        timeless(SYS_readlink, read_link<kByPath>),
                                        timeless(SYS_readlinkat, read_link<kByBoth>)};
  return kCalls;
}

std::span<const CallHandler> path_calls() {
  static constexpr std::array kCalls = {timeless(SYS_pwrite64, change_file),
                                        timeless(SYS_pwritev, change_file),
                                        timeless(SYS_pwritev2, change_file),
                                        timeless(SYS_ftruncate, change_file),
                                        timeless(SYS_fallocate, change_file),
                                        timeless(SYS_fsync, sync_file),
                                        timeless(SYS_fdatasync, sync_file),
                                        timeless(SYS_creat, change_names<kByPath>),
                                        timeless(SYS_truncate, change_names<kByPath>),
                                        timeless(SYS_utimensat, change_names<kByBoth>),
                                        timeless(SYS_mkdir, change_names<kByPath>),
                                        timeless(SYS_mkdirat, change_names<kByBoth>),
                                        timeless(SYS_rmdir, change_names<kByPath>),
                                        timeless(SYS_unlink, change_names<kByPath>),
                                        timeless(SYS_unlinkat, change_names<kByBoth>),
                                        timeless(SYS_rename, change_names<kByPath, Named{-1, 1}>),
                                        timeless(SYS_renameat, change_names<kByBoth, Named{2, 3}>),
                                        timeless(SYS_renameat2, change_names<kByBoth, Named{2, 3}>)};
  return kCalls;
}

}  // namespace tools::program
