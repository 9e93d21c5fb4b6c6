#include "sim/kernel/files/descriptors.hpp"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>

#include "sim/kernel/files/paths.hpp"
#include "sim/kernel/files/plain_files.hpp"
#include "sim/kernel/files/stream_file.hpp"
#include "sim/kernel/tracee/open_files.hpp"

namespace tools::program {
namespace {

// A new descriptor has the lowest free number, so this leaves the host most of them.
bool can_spare(const Descriptor& file) {
  return static_cast<rlim_t>(file.get()) < allow_many_files().rlim_max / 8;
}

bool is_random(const struct stat& about) {
  return S_ISCHR(about.st_mode) && (about.st_rdev == makedev(1, 8) || about.st_rdev == makedev(1, 9));
}

std::shared_ptr<File> object_for(Machine& machine, const struct stat& about) {
  if (const auto own = machine.files.find(key_of(about)); own != machine.files.end()) return own->second;
  if (S_ISREG(about.st_mode) || S_ISDIR(about.st_mode)) return std::make_shared<RegularFile>();
  if (is_random(about)) return std::make_shared<RandomFile>();
  if (S_ISFIFO(about.st_mode)) return std::make_shared<Pipe>();
  if (S_ISSOCK(about.st_mode)) return std::make_shared<RealSocket>();
  return std::make_shared<EventFile>();
}

}  // namespace

SharedFile file_at(const Call& call, int number) {
  Process& process = call.process();
  if (const auto kept = process.files.find(number); kept != process.files.end()) return kept->second;
  const auto open = std::make_shared<OpenFile>(OpenFile{copy_file(process, number)});
  if (!open->file || fstat(open->file.get(), &open->about) != 0)
    return std::make_shared<OpenFile>(OpenFile{{}, {}, std::make_shared<ClosedFile>()});
  open->object = object_for(call.machine, open->about);
  const bool changes = S_ISREG(open->about.st_mode) || S_ISDIR(open->about.st_mode);
  if (process.lookups_seen && !changes && can_spare(open->file)) process.files[number] = open;
  return open;
}

const OpenFile& file_of(const Call& call) {
  if (!call.thread.file) call.thread.file = file_at(call, call.number(0));
  return *call.thread.file;
}

bool must_not_wait(const Call& call) {
  const OpenFile& open = file_of(call);
  if (S_ISSOCK(open.about.st_mode) && (call.number(Role::flags) & MSG_DONTWAIT) != 0) return true;
  return (fcntl(open.file.get(), F_GETFL) & O_NONBLOCK) != 0;
}

Outcome close_files(const Call& call, unsigned first, unsigned last) {
  std::erase_if(call.process().files, [&](const auto& kept) {
    return first <= static_cast<unsigned>(kept.first) && static_cast<unsigned>(kept.first) <= last;
  });
  call.machine.files_closed = true;
  return MakeCall{};
}

Process* process_of(const Call& call, const OpenFile& file) {
  if (S_ISDIR(file.about.st_mode)) {  // /proc/PID serves as a pidfd
    const std::string path = real_path(file);
    for (Process* const one : call.machine.threads.processes())
      if (path.ends_with("/proc/" + std::to_string(one->shown_id))) return one;
  }
  constexpr std::string_view kField = "\nPid:";
  const std::string about = read_proc(getpid(), "fdinfo/" + std::to_string(file.file.get()));
  const std::size_t at = about.find(kField);
  return at == std::string::npos ? nullptr
                                 : call.machine.threads.find_real_process(std::stoi(about.substr(at + kField.size())));
}

CopyEnds ends_of(const Call& call) {
  if (call.which() == SYS_sendfile) return {file_at(call, call.number(1)), file_at(call, call.number(0))};
  return {file_at(call, call.number(0)), file_at(call, call.number(call.which() == SYS_tee ? 1 : 2))};
}

}  // namespace tools::program
