#include "sim/kernel/files/fifo.hpp"

#include <fcntl.h>

#include <filesystem>

#include "sim/kernel/files/paths.hpp"

namespace tools::program {
namespace {

// The permissions of a link in /proc/PID/fd show how the file is open.
bool has_open(const Process& process, FileKey fifo, mode_t permission) {
  std::error_code ended;
  for (const auto& entry : std::filesystem::directory_iterator{"/proc/" + std::to_string(process.id) + "/fd", ended}) {
    struct stat file {};
    if (stat(entry.path().c_str(), &file) != 0 || key_of(file) != fifo) continue;
    if (lstat(entry.path().c_str(), &file) == 0 && (file.st_mode & permission) != 0) return true;
  }
  return false;
}

std::vector<Thread*> waiting_at_other_end(const Machine& machine, FileKey fifo, int mode) {
  std::vector<Thread*> found;
  for (Thread* const one : machine.threads.waiting()) {
    const auto* const wait = one->awaits<FifoWait>();
    if (wait != nullptr && wait->file == fifo && wait->mode != mode && !one->process->stopped) found.push_back(one);
  }
  return found;
}

}  // namespace

std::optional<Outcome> open_fifo(const Call& call) {
  const int flags = open_flags(call), mode = flags & O_ACCMODE;
  if (!call.machine.has_fifo || (flags & (O_PATH | O_EXCL | O_DIRECTORY)) != 0) return std::nullopt;
  const std::string path = resolve(call, first_named(call));
  struct stat about {};
  const bool of_descriptor = path.starts_with("/proc/") || path.starts_with("/dev/std") || path.starts_with("/dev/fd/");
  if (of_descriptor || stat(path.c_str(), &about) != 0 || !S_ISFIFO(about.st_mode)) return std::nullopt;

  const FileKey fifo = key_of(about);
  const std::vector<Thread*> others = waiting_at_other_end(call.machine, fifo, mode);
  if (call.thread.file || !others.empty()) {
    const Descriptor both_ends{open(path.c_str(), O_RDWR | O_CLOEXEC)};
    if (!both_ends) return MakeCall{};
    // Until they run, the host holds their ends open for them.
    for (Thread* const one : others)
      one->file = std::make_shared<OpenFile>(OpenFile{reopen(both_ends, one->awaits<FifoWait>()->mode)});
    make_now(call);
    return CallMade{};
  }
  const auto has_other_end = [&](const Process* one) {
    return !one->ended && has_open(*one, fifo, mode == O_RDONLY ? S_IWUSR : S_IRUSR);
  };
  if (mode == O_RDWR || (flags & O_NONBLOCK) != 0 ||
      std::ranges::any_of(call.machine.threads.processes(), has_other_end))
    return MakeCall{};
  return Wait{.what = FifoWait{fifo, mode}, .when_ready = Resume::handle_again};
}

}  // namespace tools::program
